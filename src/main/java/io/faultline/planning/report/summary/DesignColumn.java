package io.faultline.planning.report.summary;

import io.faultline.advisor.Need;
import io.faultline.advisor.UnitPrices;
import io.faultline.planning.report.BillOfMaterials;
import io.faultline.planning.report.BillOfMaterialsText;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.TopicSummary;
import io.faultline.planning.result.VerdictConditions;
import io.faultline.planning.result.comparison.ComparisonCell;
import io.faultline.planning.result.comparison.ComparisonColumn;
import io.faultline.planning.result.comparison.ComparisonRow;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.result.diagram.FailureOutcome;
import io.faultline.planning.result.diagram.UntargetedRecovery;
import io.faultline.planning.result.failure.FailureImpact;
import io.faultline.planning.result.verdict.RecoveryEstimate;
import io.faultline.planning.result.verdict.RecoveryFigure;
import io.faultline.planning.result.verdict.RestoreTest;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.List;
import java.util.Optional;

/// A design in the table that compares the options.
public final class DesignColumn implements ComparisonColumn {
    private final DesignResult design;
    private final UnitPrices prices;
    private final VerdictConditions conditions;

    public DesignColumn(DesignResult design, UnitPrices prices) {
        this.design = design;
        this.prices = prices;
        conditions = VerdictConditions.of(design);
    }

    @Override
    public String name() {
        return design.name();
    }

    @Override
    public ComparisonCell cell(ComparisonRow row) {
        return switch (row) {
            case ComparisonRow.Requirement requirement ->
                requirement.resultOf(design).map(this::requirement).orElse(ComparisonCell.EMPTY);
            case ComparisonRow.Failure(FailedPart part) -> failure(part);
            case ComparisonRow.Topic.PROCESSORS -> topic(design.cpuSummary());
            case ComparisonRow.Topic.QUORUM -> topic(design.quorumSummary());
            case ComparisonRow.Topic.POLICY -> ComparisonCell.of(design.compliance());
            case ComparisonRow.Topic.PURCHASES ->
                ComparisonCell.unjudged(PurchaseSummary.of(design, true), PurchaseSummary.purpose(design));
            case ComparisonRow.Topic.COST -> cost();
        };
    }

    private ComparisonCell requirement(RequirementSummary result) {
        boolean holds = result.state().compareTo(VerdictState.MET_IF) <= 0;
        // The pool's capacity is in the diagram and on the bill.
        String figure =
                result.need() == Need.NO_EXTERNAL_SAN && holds && result.rpo().isEmpty()
                        ? "No downtime"
                        : result.qualifiedFigure();
        return holds
                ? ComparisonCell.of(result.state(), figure + result.coverage().qualifier(), basis(result))
                : ComparisonCell.of(result.state(), figure, result.problem());
    }

    /// Returns the main condition of a result that holds, or else its technology.
    private String basis(RequirementSummary result) {
        List<String> open = conditions.besidePurchases(result.verdicts());

        // Without a test restore, there is no RTO at all.
        Optional<RestoreTest> restore = result.verdicts().stream()
                .flatMap(verdict -> verdict.restoreTest().stream())
                .findFirst();
        if (restore.isPresent()) {
            return "Met if " + restore.get().clause() + ".";
        }
        return open.isEmpty()
                ? result.technology()
                        + (isManual(result) ? ", started manually" : "")
                        + (result.state() == VerdictState.MET ? "" : ", after the purchases")
                : "Condition" + (open.size() > 1 ? " (1 of " + open.size() + ")" : "") + ": " + open.getFirst();
    }

    private static boolean isManual(RequirementSummary result) {
        return result.verdicts().stream()
                .flatMap(verdict -> verdict.expected().stream())
                .anyMatch(RecoveryEstimate::isManual);
    }

    private ComparisonCell failure(FailedPart part) {
        FailureOutcome outcome = FailureOutcome.of(design, part);
        String figures = part.kind()
                .flatMap(design::impact)
                .filter(impact -> impact.stopped().stream().anyMatch(FailureImpact.StoppedVm::returns))
                .map(impact -> new UntargetedRecovery(design, impact))
                .map(worst -> "RPO " + describe(worst.rpo()) + ", RTO " + describe(worst.rto()))
                .orElse("");
        return outcome.failed()
                ? ComparisonCell.of(VerdictState.NOT_MET, outcome.text(), figures)
                : ComparisonCell.unjudged(outcome.text(), figures);
    }

    private static String describe(Optional<RecoveryFigure> figure) {
        return figure.map(RecoveryFigure::text).orElse("unknown");
    }

    private static ComparisonCell topic(TopicSummary summary) {
        return ComparisonCell.of(summary.state(), summary.text(), "");
    }

    private ComparisonCell cost() {
        BillOfMaterials bill = BillOfMaterials.of(design, prices);
        if (bill.items().isEmpty()) {
            return ComparisonCell.unjudged("None", "");
        }
        if (!bill.hasPrices()) {
            return ComparisonCell.unjudged("Not priced", "");
        }
        return PriceTotal.of(design, prices)
                .map(total -> ComparisonCell.unjudged(total.amount(), total.note()))
                .orElseGet(() -> ComparisonCell.unjudged("No total", BillOfMaterialsText.missing(bill)));
    }
}
