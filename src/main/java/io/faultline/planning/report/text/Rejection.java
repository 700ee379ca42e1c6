package io.faultline.planning.report.text;

import io.faultline.advisor.UnitPrices;
import io.faultline.planning.report.price.CheaperDesign;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.planning.result.DesignResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Why options were not chosen: how they differ from the chosen design, also in price.
///
/// @param options the names of all options with this reason
public record Rejection(String options, String reason) {

    public static List<Rejection> of(DecisionReasons reasons, UnitPrices prices) {
        return merge(reasons.rejected(), reasons.chosen(), prices);
    }

    /// Leaves out the architectures that have no design.
    public static List<Rejection> ofDesigns(DecisionReasons reasons, UnitPrices prices) {
        return merge(
                reasons.rejected().stream()
                        .filter(option -> option.design().isPresent())
                        .toList(),
                reasons.chosen(),
                prices);
    }

    private static List<Rejection> merge(
            List<DecisionReasons.RejectedOption> options, DesignResult chosen, UnitPrices prices) {
        Map<String, String> byReason = new LinkedHashMap<>();
        for (DecisionReasons.RejectedOption option : options) {
            byReason.merge(
                    reason(option, chosen, prices),
                    option.name() + (option.recommended() ? " (recommended)" : ""),
                    (first, next) -> first + "; " + next);
        }
        return byReason.entrySet().stream()
                .map(entry -> new Rejection(entry.getValue(), entry.getKey()))
                .toList();
    }

    /// The reader must also see that a rejected design is cheaper.
    private static String reason(DecisionReasons.RejectedOption option, DesignResult chosen, UnitPrices prices) {
        Optional<CheaperDesign> cheaper = option.design().flatMap(other -> CheaperDesign.of(other, chosen, prices));
        Optional<CheaperDesign> dearer = option.design().flatMap(other -> CheaperDesign.of(chosen, other, prices));
        return Stream.of(
                        option.reason()
                                .or(() -> Optional.of(DecisionReasons.NO_ADVANTAGE)
                                        .filter(_ -> dearer.isEmpty())),
                        cheaper.map(saving -> "It " + saving.costs())
                                .or(() -> dearer.map(saving -> "The chosen design " + saving.costs())))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(" "));
    }

    public String text() {
        return options + ": " + reason;
    }
}
