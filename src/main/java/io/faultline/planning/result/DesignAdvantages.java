package io.faultline.planning.result;

import io.faultline.planning.design.DesignHost;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.RecoveryFigure;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds what one design does better than another. It compares their results and decides no verdict.
record DesignAdvantages(DesignResult design, DesignResult other) {

    /// A recovery figure counts as better if it is at most this share of the other one.
    private static final double CLEARLY_SHORTER = 0.75;

    /// The kinds whose noun is singular.
    private static final Set<PurchaseKind> COUNTED =
            EnumSet.of(PurchaseKind.HOST, PurchaseKind.CAPACITY_DRIVE, PurchaseKind.CACHE_DRIVE);

    /// Returns the results of the other design that are unknown or not met, where this design does better.
    List<RequirementSummary> shortfallsOfOther() {
        return other.byNeed().stream()
                .filter(theirs -> !isMet(theirs)
                        && design.requirement(theirs.need())
                                .filter(ours -> ours.state().compareTo(theirs.state()) < 0)
                                .isPresent())
                .toList();
    }

    /// Returns predicates such as `needs no purchases`, those about requirements first.
    List<String> predicates() {
        List<String> found = new ArrayList<>();
        List<String> met = shortfallsOfOther().stream()
                .filter(theirs -> design.requirement(theirs.need())
                        .filter(DesignAdvantages::isMet)
                        .isPresent())
                .map(theirs -> Phrases.lowerFirst(ScenarioTerms.title(theirs.need())))
                .toList();
        if (!met.isEmpty()) {
            found.add("meets the " + Phrases.list(met) + (met.size() == 1 ? " requirement" : " requirements")
                    + (other.failed().isEmpty() ? " without open questions" : ""));
        }
        for (RequirementSummary ours : design.byNeed()) {
            other.requirement(ours.need())
                    .filter(theirs -> ours.state() != VerdictState.NOT_MET && theirs.state() != VerdictState.NOT_MET)
                    .ifPresent(theirs -> compare(ours, theirs, found));
        }
        if (design.bill().lines().isEmpty() && !other.bill().lines().isEmpty()) {
            found.add("needs no purchases");
        }
        if (design.design().hosts().size() == other.design().hosts().size()
                && design.technologies().equals(other.technologies())
                && memory(design) > memory(other)) {
            found.add("leaves more memory free");
        }
        int hosts = design.design().hosts().size();
        int otherHosts = other.design().hosts().size();
        if (design.configuration().isPresent() && other.configuration().isPresent() && hosts < otherHosts) {
            found.add("needs fewer hosts (" + hosts + " instead of " + otherHosts + ")");
        }
        design.aims().stream()
                .filter(aim -> !other.aims().contains(aim))
                .flatMap(aim -> predicate(aim).stream())
                .forEach(found::add);
        return found;
    }

    /// Names what some purchases have more of than the bill of the chosen design; empty if there is nothing.
    static Optional<String> furtherPurchases(List<BillLine> purchases, DesignResult chosen) {
        List<String> nouns = purchases.stream()
                .map(BillLine::kind)
                .filter(kind ->
                        quantity(purchases, kind) > quantity(chosen.bill().lines(), kind))
                .filter(kind -> kind == PurchaseKind.HOST || !kind.noun().isEmpty())
                .map(kind -> (quantity(chosen.bill().lines(), kind) > 0 ? "more " : "")
                        + (COUNTED.contains(kind) ? kind.noun() + "s" : kind.noun()))
                .distinct()
                .toList();
        return Optional.of("Further purchases: " + String.join(", ", nouns) + ".")
                .filter(_ -> !nouns.isEmpty());
    }

    /// Counts the items that a summary gives one name, such as the licenses of both editions.
    private static long quantity(List<BillLine> purchases, PurchaseKind kind) {
        return purchases.stream()
                .filter(line -> line.kind().noun().equals(kind.noun()))
                .mapToLong(line -> Math.max(1, line.quantity()))
                .sum();
    }

    /// Beside an Unknown verdict, the figures are provisional, but they still speak for a design.
    private static void compare(RequirementSummary ours, RequirementSummary theirs, List<String> found) {
        String need = Phrases.lowerFirst(ScenarioTerms.title(ours.need()));
        boolean known = isMet(ours) && isMet(theirs);
        if (known && unprotected(ours) < unprotected(theirs)) {
            found.add("meets the " + need + " requirement for more VMs");
        }
        String basis = known ? " (" : " (provisional ";
        shorter(ours.rpo(), theirs.rpo())
                .ifPresent(figures -> found.add(
                        (known ? "loses" : "may lose") + " less data in a " + need + basis + "RPO " + figures + ")"));
        shorter(ours.rto(), theirs.rto())
                .ifPresent(figures -> found.add(
                        (known ? "has" : "may have") + " less downtime in a " + need + basis + "RTO " + figures + ")"));
    }

    private static Optional<String> shorter(Optional<RecoveryFigure> ours, Optional<RecoveryFigure> theirs) {
        return ours.flatMap(own -> theirs.filter(longer -> longer.value().isPositive()
                        && own.value().toMillis()
                                <= CLEARLY_SHORTER * longer.value().toMillis())
                .filter(longer -> !longer.text().equals(own.text()))
                .map(longer -> own.text() + " instead of " + longer.text()));
    }

    /// The aim of least cost rests on cost classes, which entered prices can contradict.
    private static Optional<String> predicate(DesignAim aim) {
        return switch (aim) {
            case SMALLER_HOSTS, SMALLEST_HOSTS -> Optional.of("uses smaller hosts");
            case MATCHING_HOSTS -> Optional.of("adds hosts that match the existing ones");
            case LEAST_COST, LEAST_CHANGE, FEWEST_HOSTS, BEST_RECOVERY, OTHER_STORAGE, AS_SPECIFIED -> Optional.empty();
        };
    }

    private static int unprotected(RequirementSummary result) {
        return result.coverage().vms() - result.coverage().coveredVms();
    }

    private static boolean isMet(RequirementSummary result) {
        return result.state() == VerdictState.MET || result.state() == VerdictState.MET_IF;
    }

    private static long memory(DesignResult result) {
        return result.design().hosts().stream()
                .mapToLong(DesignHost::memoryBytes)
                .sum();
    }
}
