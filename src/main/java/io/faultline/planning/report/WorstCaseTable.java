package io.faultline.planning.report;

import io.faultline.advisor.Need;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.result.DesignAssumptions;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.result.verdict.VerdictText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the signed table of requirements, each with the worst of its calculated and simulated results.
record WorstCaseTable(DesignResult design, Optional<EnvironmentFindings> findings, SectionWriter out) {

    private record Outcome(Need need, TableRow results) {}

    /// Workloads whose rows would read the same share one.
    void write() {
        Map<Outcome, List<RequirementVerdict>> alike = design.requirements().stream()
                .sorted(Comparator.comparing(RequirementVerdict::need))
                .collect(Collectors.groupingBy(
                        verdict -> new Outcome(verdict.need(), results(verdict)),
                        LinkedHashMap::new,
                        Collectors.toList()));
        out.table(
                current().isPresent()
                        ? List.of("Requirement", "Target", "Today", "Worst case of this design", "Verdict")
                        : List.of("Requirement", "Target", "Worst case", "Verdict"),
                alike.entrySet().stream()
                        .map(entry -> row(entry.getValue(), entry.getKey().results()))
                        .toList());
        boolean vmware = findings.filter(found -> found.environment().source().isVmware())
                .isPresent();
        out.prose((origin()
                        + assumedTimes()
                        + (vmware && current().isPresent()
                                ? " “Today” shows the existing hosts under Hyper-V, not vSphere."
                                : "")
                        + findings.flatMap(found -> found.environment().capacityNotice())
                                .map(notice -> " " + notice)
                                .orElse("")
                        + (current().stream()
                                        .flatMap(today -> today.requirements().stream())
                                        .anyMatch(this::assumesNoReplication)
                                ? " Existing replication is unknown, so “Today” assumes none."
                                : ""))
                .strip());
        out.prose(provisos());
    }

    /// Says on what each Met if depends. Requirements that depend on the same share a sentence.
    private String provisos() {
        Map<String, List<String>> needs = new LinkedHashMap<>();
        design.requirements().stream()
                .filter(verdict -> verdict.finalState() == VerdictState.MET_IF)
                .collect(Collectors.groupingBy(RequirementVerdict::need, LinkedHashMap::new, Collectors.toList()))
                .forEach((need, verdicts) -> needs.computeIfAbsent(
                                DesignCondition.clause(verdicts, design.scenario()), _ -> new ArrayList<>())
                        .add(ScenarioTerms.title(need)));
        return needs.entrySet().stream()
                .map(entry -> String.join(", ", entry.getValue()) + ": Met if " + entry.getKey())
                .collect(Collectors.joining(" "));
    }

    private String origin() {
        List<RequirementVerdict> estimated = design.requirements().stream()
                .filter(verdict -> verdict.expected().isPresent())
                .toList();
        List<RequirementVerdict> calculated = estimated.stream()
                .filter(verdict -> !verdict.isSimulated() && verdict.swept().isEmpty())
                .toList();
        if (calculated.size() == estimated.size()) {
            return estimated.isEmpty() ? "" : "The figures are calculated, not simulated.";
        }
        return "Each figure is the worse of calculation and simulation."
                + (calculated.isEmpty()
                        ? ""
                        : calculated.stream()
                                .map(verdict -> estimated.stream()
                                                .filter(other -> other.need() == verdict.need())
                                                .allMatch(calculated::contains)
                                        ? ScenarioTerms.title(verdict.need())
                                        : VerdictText.requirement(verdict))
                                .distinct()
                                .collect(Collectors.joining("; ", " Calculated only: ", ".")));
    }

    private String assumedTimes() {
        String assumed = String.join(", ", new DesignAssumptions(design).recoveryTimes());
        return assumed.isEmpty() ? "" : " The RTO includes assumed times: " + assumed + ".";
    }

    private boolean assumesNoReplication(RequirementVerdict today) {
        return findings.orElseThrow().environment().assumesNoReplication(today);
    }

    private Optional<DesignResult> current() {
        return findings.flatMap(EnvironmentFindings::current);
    }

    private TableRow row(List<RequirementVerdict> group, TableRow results) {
        String need = ScenarioTerms.title(group.getFirst().need());
        String title = group.size() == 1
                ? VerdictText.requirement(group.getFirst())
                : group.size() == design.groupCount()
                        ? need + " (" + group.size() + " workloads)"
                        : group.stream()
                                .map(RequirementVerdict::workload)
                                .collect(Collectors.joining(", ", need + ": ", ""));
        return new TableRow(
                Stream.concat(Stream.of(title), results.cells().stream()).toList(), results.verdict(), results.note());
    }

    private TableRow results(RequirementVerdict verdict) {

        List<String> cells = new ArrayList<>(List.of(VerdictText.target(verdict)));
        current()
                .ifPresent(today -> cells.add(today.requirements().stream()
                        .filter(same ->
                                same.need() == verdict.need() && same.workload().equals(verdict.workload()))
                        .map(same -> same.finalVerdict() + (assumesNoReplication(same) ? " (assumed)" : ""))
                        .findFirst()
                        .orElse("Not assessed")));
        boolean open = verdict.finalState() == VerdictState.UNKNOWN
                && verdict.expected().isPresent();
        cells.add(VerdictText.worstCase(verdict) + (open ? " (provisional)" : ""));
        cells.add(verdict.finalVerdict());
        return new TableRow(
                cells,
                Optional.of(verdict.finalState()),
                verdict.isMissedInSweep() ? RequirementRows.MISSED_IN_SWEEP : "");
    }
}
