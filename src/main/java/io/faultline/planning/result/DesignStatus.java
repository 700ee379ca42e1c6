package io.faultline.planning.result;

import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.units.Plural;
import java.util.List;

/// Sums up the verdicts of a design in a few words.
record DesignStatus(DesignResult assessed) {

    String text() {
        List<RequirementSummary> results = assessed.byNeed();
        VerdictState worst = assessed.finalState();
        long affected =
                results.stream().filter(result -> result.state() == worst).count();
        String all = Plural.of(results.size(), "requirement");
        String some = affected == results.size() ? all : affected + " of " + all;
        return switch (worst) {
            case MET ->
                results.isEmpty()
                        ? "No requirements"
                        : all + " met" + assessed.coverage().qualifier();
            case MET_IF ->
                (affected == results.size() ? all : "All " + results.size()) + " met"
                        + assessed.coverage().qualifier()
                        + (affected == results.size() ? "" : ", " + affected) + " with "
                        + (dependsOnlyOnPurchases() ? "purchases" : "conditions");
            case UNKNOWN -> some + " unknown";
            case NOT_MET -> some + " not met";
        };
    }

    private boolean dependsOnlyOnPurchases() {
        return assessed.limits().isEmpty()
                && assessed.changes().stream()
                        .allMatch(change -> DesignCondition.of(change).isEmpty());
    }
}
