package io.faultline.planning.report.text;

import io.faultline.advisor.UnitPrices;
import io.faultline.planning.report.price.CheaperDesign;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.planning.result.DecisionReasons.RejectedOption;
import io.faultline.planning.result.DesignResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Why options were not chosen: how they differ from the chosen design, also in price.
///
/// @param options the names of all options with this reason
public record Rejection(String options, String reason) {

    public static List<Rejection> of(DecisionReasons reasons, UnitPrices prices) {
        return merge(reasons.rejected(), reasons.chosen(), prices);
    }

    /// Returns the reasons against some of the designs. It leaves out the architectures that have none.
    public static List<Rejection> of(DecisionReasons reasons, UnitPrices prices, List<DesignResult> designs) {
        return merge(
                reasons.rejected().stream()
                        .filter(option -> option.design()
                                .filter(design -> designs.stream().anyMatch(design::isSameDesign))
                                .isPresent())
                        .toList(),
                reasons.chosen(),
                prices);
    }

    private static List<Rejection> merge(List<RejectedOption> options, DesignResult chosen, UnitPrices prices) {
        Map<String, List<RejectedOption>> byReason = options.stream()
                .collect(Collectors.groupingBy(
                        option -> option.reason()
                                .orElseGet(() -> option.design()
                                                .flatMap(other -> CheaperDesign.of(chosen, other, prices))
                                                .isPresent()
                                        ? ""
                                        : DecisionReasons.NO_ADVANTAGE),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return byReason.entrySet().stream()
                .map(entry -> new Rejection(
                        entry.getValue().stream()
                                .map(option -> option.name() + (option.recommended() ? " (recommended)" : ""))
                                .collect(Collectors.joining("; ")),
                        (entry.getKey() + costs(entry.getValue(), chosen, prices)).strip()))
                .toList();
    }

    /// The reader must also see that a rejected design is cheaper, unless it misses a requirement.
    private static String costs(List<RejectedOption> alike, DesignResult chosen, UnitPrices prices) {
        return alike.stream()
                .flatMap(option -> option.design().stream())
                .filter(other -> other.failed().isEmpty())
                .flatMap(other -> CheaperDesign.of(other, chosen, prices)
                        .or(() -> CheaperDesign.of(chosen, other, prices).map(CheaperDesign::reversed))
                        .map(pair -> " " + (alike.size() == 1 ? "This alternative" : other.name()) + " " + pair.costs())
                        .stream())
                .collect(Collectors.joining());
    }

    public String text() {
        return options + ": " + reason;
    }
}
