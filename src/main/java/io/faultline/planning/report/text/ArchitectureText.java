package io.faultline.planning.report.text;

import io.faultline.planning.result.DesignAim;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.Phrases;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The wording of the choice of architecture, shared by the pages, the summary and the decision record.
public final class ArchitectureText {
    private ArchitectureText() {}

    /// An architecture or a size that is not the recommendation, and why.
    public record Alternative(String name, Check reason) {
        public String text() {
            return name + ": " + Phrases.cite(reason);
        }
    }

    /// Returns a short name that tells the designs of one assessment apart, such as `Cluster with Replica`.
    public static String label(DesignResult design) {
        return design.label();
    }

    /// Returns the further designs, and then the architectures without a design. Those with the same reason share an
    /// entry.
    ///
    /// @param designs the recommendation first
    public static List<Alternative> alternatives(List<DesignResult> designs) {
        Map<String, Alternative> byReason = new LinkedHashMap<>();
        Stream.concat(
                        designs.stream()
                                .skip(1)
                                .flatMap(design -> design.choice().stream())
                                .map(choice -> new Alternative(choice.label(), choice.reason())),
                        designs.getFirst().choice().stream()
                                .flatMap(choice -> choice.others().stream())
                                .map(other -> new Alternative(other.name().text(), other.reason())))
                .forEach(next -> byReason.merge(
                        next.reason().text(),
                        next,
                        (first, same) -> new Alternative(first.name() + " or " + same.name(), first.reason())));
        return List.copyOf(byReason.values());
    }

    /// Returns `Least cost, least change`.
    public static String aims(DesignResult design) {
        String aims = design.aims().stream().map(DesignAim::title).collect(Collectors.joining(", "));
        return aims.isEmpty()
                ? (design.choice().isEmpty() ? design.label() : "–")
                : aims.charAt(0) + aims.substring(1).toLowerCase(Locale.ROOT);
    }

    /// Explains "Least cost" where a design that covers less may be cheaper.
    public static String leastCostNote(DesignResult design) {
        boolean qualified =
                design.aims().contains(DesignAim.LEAST_COST) && design.cost().grade() > 1;
        return qualified ? " (among designs that cover the most requirements)" : "";
    }
}
