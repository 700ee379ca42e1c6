package io.faultline.planning.report;

import io.faultline.advisor.ScenarioField;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.migration.MigrationPlan;
import io.faultline.planning.environment.migration.VmReadiness;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.planning.result.DesignAssumptions;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.VerdictConditions;
import io.faultline.planning.result.WeakPoints;
import io.faultline.planning.result.comparison.ComparisonColumn;
import io.faultline.planning.result.diagram.DesignDiagram;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.units.Plural;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the part of a record that is signed: the decision, and then its terms. It is never shortened, and has no
/// page break of its own, which could leave a page nearly blank.
record SummaryPages(
        DecisionReasons reasons,
        WeakPoints.Ranking risks,
        BillOfMaterials bill,
        Optional<EnvironmentFindings> findings,
        Optional<? extends ComparisonColumn> today,
        DecisionNotes notes) {

    /// Returns the sections.
    ///
    /// @param subject identifies the record beside the signatures, which are on another page than the title
    List<ReportSection> write(String subject) {
        DesignResult design = reasons.chosen();
        VerdictConditions conditions = VerdictConditions.of(design);
        var out = new SectionWriter();
        decision(design, conditions, out);
        out.section("Results");
        new ResultTable(design, bill.prices(), today).write(out);
        notes.rehearsals().forEach(rehearsal -> out.prose(rehearsal.outcome()));
        new ChoiceSections(reasons, bill.prices(), notes).write(out);

        new PurchaseSections(bill, out).lines();
        out.section("Open questions");
        out.bullets(Stream.concat(
                        design.questions().stream(),
                        design.coverage().questions().stream().map(question -> question.check()))
                .map(Check::text)
                .toList());
        out.section("Conditions");
        out.numbered(conditions.texts());
        out.section("Prerequisites");
        out.bullets(conditions.prerequisiteTexts());
        out.section("Risks");
        out.bullets(risks.signed());
        out.prose(risks.further().isEmpty() ? "" : "The appendix has further risks.");
        new BasisSection(design, findings).write(out);
        out.section("Approval");
        out.prose(subject);
        out.add(new ReportBlock.Signatures(List.of("Approved for the customer", "Prepared by")));
        return out.finish();
    }

    private void decision(DesignResult design, VerdictConditions conditions, SectionWriter out) {
        boolean built = design.isBuilt();
        out.section("Decision");
        out.prose(((built ? outcome(design, conditions) : design.recommendation())
                        + design.compliance()
                                .violation()
                                .map(text -> " " + text)
                                .orElse("")
                        + findings.map(SummaryPages::scope).orElse("") + conversion(design) + " "
                        + (built ? new DesignAssumptions(design).growthSentence() : ""))
                .strip());
        if (built || !bill.items().isEmpty()) {
            new PurchaseSections(bill, out).total();
        }
        // Marking finds the rationale and the names by these paragraphs.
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

    private static String outcome(DesignResult design, VerdictConditions conditions) {
        int all = design.byNeed().size();
        String every = all == 1 ? "the requirement" : all == 2 ? "both requirements" : "all " + all + " requirements";
        return switch (design.finalState()) {
            case MET, MET_IF ->
                "This design meets " + every + design.coverage().qualifier()
                        + (!conditions.items().isEmpty()
                                ? ", under the conditions below."
                                : !conditions.prerequisites().isEmpty()
                                        ? ", with the prerequisites below."
                                        : design.bill().lines().isEmpty() ? "." : ", with the purchases below.");
            case UNKNOWN ->
                "Whether this design meets " + every + " depends on "
                        + Plural.of(design.questions().size(), "open question") + ".";
            case NOT_MET ->
                "This design does not meet "
                        + (all == 1 ? every : design.failed().size() + " of " + all + " requirements") + ".";
        };
    }

    /// The diagram may have fewer hosts than the scope.
    private static String conversion(DesignResult design) {
        String reused = design.changes().stream()
                .filter(change -> change.kind() == ChangeKind.HOST_MODEL
                        && change.values().has(ScenarioField.HOSTS))
                .map(change -> " " + change.text() + ".")
                .collect(Collectors.joining());
        return design.conditions().stream().anyMatch(one -> one.kind() == DesignCondition.Kind.CONVERSION)
                ? " The VMs move from VMware." + reused
                : "";
    }

    private static String scope(EnvironmentFindings found) {
        Environment environment = found.environment();
        int clusters = found.clusters().rows().size();
        return " Scope: " + environment.title()
                + (clusters > 1 ? " (one of " + clusters + " in the inventory)" : "") + ", with "
                + InventoryText.size(environment) + " today" + InventoryText.outOfScope(environment) + "."
                + InventoryText.omitted(environment)
                + InventoryText.secondSite(environment);
    }

    static Optional<String> unsupportedGuests(MigrationPlan plan) {
        long count = plan.vms().stream()
                .filter(vm -> vm.support() == VmReadiness.Support.NOT_SUPPORTED)
                .count();
        return count == 0
                ? Optional.empty()
                : Optional.of("Microsoft does not support " + Plural.grouped(count, "guest") + " on Windows Server "
                        + plan.windows() + ".");
    }
}
