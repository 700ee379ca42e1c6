package io.faultline.planning.report;

import io.faultline.advisor.Sentence;
import io.faultline.planning.environment.migration.MigrationPlan;
import io.faultline.planning.environment.migration.VmReadiness;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.VerdictConditions;
import io.faultline.planning.result.comparison.ComparisonColumn;
import io.faultline.planning.result.comparison.ComparisonRow;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.VmCoverage;
import io.faultline.units.Units;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the title of the appendix, and its sections about people and single VMs.
record AppendixSections(SectionWriter out) {

    /// Returns the sections below the title and a list of contents.
    List<ReportSection> finish() {
        List<ReportSection> sections = out.finish();
        // The terminal format leaves out the scenario file.
        String contents = sections.stream()
                .filter(section -> section.level() == 2
                        && section.blocks().stream().noneMatch(ReportBlock.ScenarioFile.class::isInstance))
                .map(ReportSection::title)
                .collect(Collectors.joining("; ", "Contents: ", "."));
        return Stream.concat(
                        Stream.of(new ReportSection(2, "Appendix", List.of(new ReportBlock.Prose(contents)))),
                        sections.stream())
                .toList();
    }

    void participation(DecisionNotes notes) {
        out.section("Positions");
        out.table(
                List.of("Participant", "Position", "Reason"),
                notes.positions().stream()
                        .map(position -> TableRow.of(
                                position.participant(), Phrases.upperFirst(position.stance()), position.reason()))
                        .toList());
        out.section("Rehearsals");
        out.bullets(notes.rehearsals().stream()
                .filter(rehearsal -> !rehearsal.figures().isEmpty())
                .map(rehearsal -> rehearsal.procedure() + ", in one run: " + rehearsal.figures())
                .toList());
        out.section("Actions");
        out.table(
                List.of("Action", "Owner", "Due"),
                notes.actions().stream()
                        .map(action -> TableRow.of(
                                action.text(),
                                action.owner().isBlank() ? "Not assigned" : action.owner(),
                                action.due().map(DecisionReport::day).orElse("No date")))
                        .toList());
    }

    /// Gives the conditions in full where the signed part has a short form, and the steps and remarks that it omits.
    void conditions(DesignResult design, Optional<MigrationPlan> migration) {
        List<DesignCondition> remarks = VerdictConditions.of(design).remarks();
        out.section("Conditions in full");
        out.bullets(design.conditions().stream()
                .filter(condition -> condition.kind() != DesignCondition.Kind.LIMIT
                        && !remarks.contains(condition)
                        && !condition.detail().equals(condition.text()))
                .map(DesignCondition::detail)
                .toList());
        out.section("Setup and remarks");
        out.bullets(remarks.stream()
                .map(remark -> remark.detail()
                        + migration
                                .filter(_ -> remark.kind() == DesignCondition.Kind.CONVERSION)
                                .map(plan -> " " + plan.summary())
                                .orElse(""))
                .toList());
    }

    /// Gives the reasons for the Today column of the first page.
    void today(DesignResult design, ComparisonColumn today) {
        out.section("Availability today");
        out.table(
                List.of("Requirement", today.name(), "Basis"),
                ComparisonRow.of(List.of(design), Set.of()).stream()
                        .filter(row -> !today.cell(row).note().isEmpty())
                        .map(row -> TableRow.of(
                                row.title(),
                                today.cell(row).result(),
                                today.cell(row).note()))
                        .toList());
    }

    /// In the full appendix, lists every VM of which the signed part names the first few.
    void coverage(VmCoverage coverage, Function<Sentence, String> cite) {
        out.section("VMs to review");
        out.nestedBullets(coverage.entries().stream()
                .map(entry -> new ReportBlock.Bullet(cite.apply(entry.check()), names(entry.names())))
                .toList());
    }

    void leavingVmware(MigrationPlan plan) {
        out.section("Leaving VMware");

        out.nestedBullets(plan.work().stream()
                .map(task -> new ReportBlock.Bullet(task.title() + ". " + task.detail(), names(task.vms())))
                .toList());
        out.subsection("Guest readiness");
        out.prose(MigrationPlan.NOTICE);
        Map<List<String>, List<VmReadiness>> alike = plan.vms().stream()
                .collect(Collectors.groupingBy(
                        vm -> List.of(vm.operatingSystem(), vm.reason()), LinkedHashMap::new, Collectors.toList()));
        out.table(
                List.of("Operating system", "VMs", "On Hyper-V"),
                alike.values().stream().map(this::readiness).toList());
    }

    private List<String> names(List<String> vms) {
        return out.isFull() && !vms.isEmpty() ? List.of(String.join(", ", vms)) : List.of();
    }

    private TableRow readiness(List<VmReadiness> vms) {
        VmReadiness first = vms.getFirst();
        String names = vms.stream().map(VmReadiness::name).collect(Collectors.joining(", ", " VMs: ", "."));
        return new TableRow(
                List.of(
                        first.operatingSystem().isEmpty() ? DecisionReport.UNKNOWN : first.operatingSystem(),
                        Units.count(vms.size()),
                        first.support().title()),
                Optional.empty(),
                first.support() == VmReadiness.Support.SUPPORTED ? "" : first.reason() + (out.isFull() ? names : ""));
    }
}
