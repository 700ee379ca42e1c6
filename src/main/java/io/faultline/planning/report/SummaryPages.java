package io.faultline.planning.report;

import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.migration.MigrationPlan;
import io.faultline.planning.environment.migration.VmReadiness;
import io.faultline.planning.report.price.PriceList;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.planning.result.DesignAssumptions;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.WeakPoints;
import io.faultline.planning.result.bill.PurchaseNote;
import io.faultline.planning.result.diagram.DesignDiagram;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.units.Plural;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Writes the part of a record that is signed. It is never shortened: a larger design takes more pages.
record SummaryPages(
        DecisionReasons reasons,
        DesignResult design,
        WeakPoints weakPoints,
        BillOfMaterials bill,
        Optional<EnvironmentFindings> findings,
        Optional<MigrationPlan> migration,
        DecisionNotes notes) {

    /// Returns the sections.
    ///
    /// @param subject identifies the record beside the signatures, which are on another page than the title
    List<ReportSection> write(String subject) {
        var out = new SectionWriter();
        decision(out);
        new ChoiceSections(reasons, bill.prices(), notes).write(out);
        out.section("Results");
        new WorstCaseTable(design, findings, out).write();
        out.bullets(design.coverage().notes());
        out.section("Rehearsals");
        out.bullets(notes.rehearsals());
        out.section("Open questions");
        out.bullets(design.questions().stream().map(Check::text).toList());
        out.section("Conditions");
        out.bullets(conditions());
        if (design.finalState() == VerdictState.MET_IF
                && conditions().isEmpty()
                && !bill.items().isEmpty()) {
            out.prose("The only condition of “Met if” is that the purchases below are made.");
        }
        out.section("Risks");
        out.bullets(Stream.concat(
                        weakPoints.ofDesign().stream(), migration.flatMap(SummaryPages::unsupportedGuests).stream())
                .toList());
        new PurchaseSections(bill, out).lines(design.bill().notes(PurchaseNote.Kind.QUOTE));
        new BasisSection(design, findings).write(out);
        out.section("Approval");
        out.prose(subject + ": " + design.title());
        out.add(new ReportBlock.Signatures(List.of("Approved for the customer", "Prepared by")));
        return out.finish();
    }

    /// The total precedes the user's reason, so that a long reason cannot push it off page 1.
    private void decision(SectionWriter out) {
        boolean built = design.isBuilt();
        out.section("Decision");
        out.prose((built ? outcome() : design.recommendation())
                + findings.map(SummaryPages::scope).orElse(""));
        if (built || !bill.items().isEmpty()) {
            new PurchaseSections(bill, out).total();
            new PriceList(reasons.summary().designs(), bill.prices())
                    .cheaperThan(design)
                    .ifPresent(cheaper -> out.prose(cheaper.sentence()));
            out.prose(new DesignAssumptions(design).allowances());
        }
        out.prose(notes.reason().isBlank() ? "" : "Rationale:");
        out.quote(notes.reason());
        if (!notes.decidedBy().isBlank()) {
            out.prose("Decided by " + notes.decidedBy().strip()
                    + notes.date()
                            .map(date -> " on " + DecisionReport.day(date))
                            .orElse("") + ".");
        }
        notes.review().ifPresent(date -> out.prose("Review on " + DecisionReport.day(date) + "."));
        if (built) {
            out.add(ReportBlock.Diagram.of(DesignDiagram.of(design)));
        }
    }

    private String outcome() {
        long all = needs(_ -> true);
        String every = all == 1 ? "the requirement" : all == 2 ? "both requirements" : "all " + all + " requirements";
        List<String> terms = Stream.of(
                        bill.items().isEmpty() ? "" : "purchases", conditions().isEmpty() ? "" : "conditions")
                .filter(term -> !term.isEmpty())
                .toList();

        long failed = needs(verdict -> verdict.finalState() == VerdictState.NOT_MET);
        return switch (design.finalState()) {
            case MET, MET_IF ->
                "This design meets " + every + design.coverage().qualifier()
                        + (terms.isEmpty() ? "." : ", with the " + Phrases.list(terms) + " below.");
            case UNKNOWN ->
                "Whether this design meets " + every + " depends on "
                        + Plural.of(design.questions().size(), "open question") + ".";
            case NOT_MET ->
                "This design does not meet " + (all == 1 ? every : failed + " of " + all + " requirements") + ".";
        };
    }

    /// A requirement that several workloads have counts once.
    private long needs(Predicate<RequirementVerdict> selected) {
        return design.requirements().stream()
                .filter(selected)
                .map(RequirementVerdict::need)
                .distinct()
                .count();
    }

    private List<String> conditions() {
        return design.conditions().stream()
                .map(condition -> condition.detail()
                        + migration
                                .filter(_ -> condition.kind() == DesignCondition.Kind.CONVERSION)
                                .map(plan -> " " + plan.summary())
                                .orElse(""))
                .toList();
    }

    private static String scope(EnvironmentFindings found) {
        Environment environment = found.environment();
        int clusters = found.clusters().rows().size();
        return " Scope: " + environment.title()
                + (clusters > 1 ? " (one of " + clusters + " in the inventory)" : "") + ", with "
                + InventoryText.size(environment) + " today." + InventoryText.omitted(environment)
                + InventoryText.secondSite(environment);
    }

    private static Optional<String> unsupportedGuests(MigrationPlan plan) {
        long count = plan.vms().stream()
                .filter(vm -> vm.support() == VmReadiness.Support.NOT_SUPPORTED)
                .count();
        return count == 0
                ? Optional.empty()
                : Optional.of("Unsupported guests: Microsoft does not list " + Plural.grouped(count, "guest")
                        + " for Windows Server " + plan.windows()
                        + ". Upgrade, reconfigure or retire each before the conversion.");
    }
}
