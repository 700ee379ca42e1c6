package io.faultline.planning.report;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Finding;
import io.faultline.advisor.Line;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Sentence;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.planning.design.Origin;
import io.faultline.planning.environment.migration.MigrationPlan;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.report.text.AdviceText;
import io.faultline.planning.report.text.EvidenceText;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.planning.result.DesignAssumptions;
import io.faultline.planning.result.DesignFindings;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.TopicSummary;
import io.faultline.planning.result.VerdictConditions;
import io.faultline.planning.result.WeakPoints;
import io.faultline.planning.result.WorkloadFigures;
import io.faultline.planning.result.answer.RoughEstimates;
import io.faultline.planning.result.answer.ScenarioAnswer;
import io.faultline.planning.result.answer.TechnologyAnswer;
import io.faultline.planning.result.bill.PurchaseNote;
import io.faultline.planning.result.comparison.ComparisonColumn;
import io.faultline.planning.result.verdict.DesignFinding;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.Threshold;
import io.faultline.planning.result.verdict.TopicVerdict;
import io.faultline.planning.result.verdict.VerdictText;
import io.faultline.planning.simulation.DesignProof;
import io.faultline.planning.simulation.DesignValueRow;
import io.faultline.units.Units;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the record of a decision: a summary to sign, then an appendix. The appendix is written twice: as it is
/// printed, and in full with rule IDs, lists of VMs, sources and the scenario file, which reproduces the
/// recommendation.
public final class DecisionReport {

    static final String UNKNOWN = "Unknown";

    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.UK);

    private final Scenario scenario;
    private final DecisionReasons reasons;
    private final DesignResult design;
    private final Advice advice;
    private final List<DesignValueRow> values;
    private final SectionWriter out;
    private final Set<String> sources = new LinkedHashSet<>();

    private record Evidence(
            List<DesignResult> designs,
            BillOfMaterials bill,
            Optional<DesignProof> proof,
            long seed,
            WeakPoints weakPoints,
            List<String> furtherRisks,
            Optional<EnvironmentFindings> findings,
            Optional<? extends ComparisonColumn> today,
            Optional<MigrationPlan> migration) {}

    private DecisionReport(Scenario scenario, DecisionReasons reasons, boolean full) {
        this.scenario = scenario;
        this.reasons = reasons;
        this.design = reasons.chosen();
        this.out = new SectionWriter(full);
        this.advice = design.advice();
        this.values = DesignValueRow.of(design);
    }

    /// Writes the record.
    ///
    /// @param selected   index into `designs`
    /// @param proof      the simulation of the selected design; without it the verdicts are marked as calculated
    /// @param thresholds of the selected design
    /// @param today      empty if no environment is described
    /// @param seed       with which `proof` was simulated
    public static Report write(
            Scenario scenario,
            List<DesignResult> designs,
            int selected,
            Optional<DesignProof> proof,
            List<Threshold> thresholds,
            Optional<EnvironmentFindings> findings,
            Optional<? extends ComparisonColumn> today,
            DecisionNotes notes,
            long seed) {
        List<DesignResult> options = new ArrayList<>(designs);
        proof.ifPresent(finished -> options.set(selected, finished.design()));
        AssessmentSummary screens = AssessmentSummary.of(
                options,
                index -> findings.filter(_ -> index == selected)
                        .map(EnvironmentFindings::designFailures)
                        .orElse(designs.get(index).failures()));
        DesignResult design = screens.designs().get(selected);
        WeakPoints weakPoints = new WeakPoints(design, thresholds);
        var reasons = new DecisionReasons(screens, selected);
        BillOfMaterials bill = BillOfMaterials.of(design, scenario.prices());
        Optional<MigrationPlan> migration =
                findings.flatMap(found -> MigrationPlan.of(found.environment(), design.design()));
        WeakPoints.Ranking risks = weakPoints.rank(
                migration.flatMap(SummaryPages::unsupportedGuests).stream().toList());
        var evidence =
                new Evidence(designs, bill, proof, seed, weakPoints, risks.further(), findings, today, migration);
        String name = notes.title().isBlank() ? scenario.name() : notes.title();
        String subject = (name.isBlank() ? "" : name.strip() + " · ") + "Decision record, "
                + (notes.version() > 0 ? "version " + notes.version() : "unversioned")
                + notes.date().map(date -> " · " + day(date)).orElse("");
        return new Report(
                screens.recordTitle(selected),
                subject,
                "",
                new SummaryPages(reasons, risks, bill, findings, today, notes).write(subject + " · " + design.name()),
                new DecisionReport(scenario, reasons, false).appendix(evidence, notes),
                new DecisionReport(scenario, reasons, true).appendix(evidence, notes),
                findings.map(found -> VmTableBuilder.build(found, migration)),
                Optional.of(bill));
    }

    /// Returns `3 December 2026`.
    public static String day(LocalDate day) {
        return DAY.format(day);
    }

    private List<ReportSection> appendix(Evidence evidence, DecisionNotes notes) {
        var appendix = new AppendixSections(out);
        appendix.participation(notes);
        design();
        appendix.conditions(design, evidence.migration());
        new PurchaseSections(evidence.bill(), out).notes(design.bill().notes(PurchaseNote.Kind.QUOTE));
        requirements(evidence.proof(), evidence.seed());
        appendix.coverage(design.coverage(), this::cite);
        ComplianceSections.record(evidence.findings().map(EnvironmentFindings::compliance), design.compliance(), out);
        evidence.today().ifPresent(today -> appendix.today(design, today));
        evidence.findings().ifPresent(found -> {
            EnvironmentSections.write(found, design, out);
            FailureSections.write(found, out);
        });
        evidence.migration().ifPresent(plan -> {
            appendix.leavingVmware(plan);
            sources.addAll(plan.sources());
        });
        sizing(evidence.designs());
        assumptions(evidence.proof().isPresent() || out.isFull());
        weakestPoints(evidence);
        new OptionSections(out, this::cite).write(reasons);
        if (out.isFull()) {
            new RuleTrace(design, out, this::cite).write();
            references();
        }
        return appendix.finish();
    }

    private void reasons() {
        out.subsection("Reasons");
        List<TechnologyAnswer> uses = ScenarioAnswer.of(design, advice).technologies();
        out.bullets(uses.stream()
                .map(use ->
                        use.line() + use.reason().map(line -> " " + cite(line)).orElse(""))
                .toList());
        List<Line> stated = uses.stream().flatMap(use -> use.reason().stream()).toList();
        lines(
                "Trade-offs",
                advice.design().despite().stream()
                        .filter(line -> !stated.contains(line))
                        .toList());
    }

    private List<String> topics() {
        return List.of(
                "CPU compatibility: " + describe(design.cpuCompatibility()) + ". "
                        + design.cpuCompatibility().text(),
                "Quorum: " + describe(design.quorum()) + ". " + design.quorum().text());
    }

    private static String describe(TopicVerdict topic) {
        return topic.finalState().map(ResultTable::describe).orElseGet(() -> VerdictText.topic(topic));
    }

    private void design() {
        out.section("Design");
        out.prose(
                design.isBuilt()
                        ? "Names of hosts and storage that are not from an inventory, such as DR01 or SAN1, are placeholders."
                        : "");
        out.bullets(
                topics().stream().skip(TopicSummary.isCpuUnused(design) ? 1 : 0).toList());
        reasons();
        out.subsection("Workloads");
        out.table(
                List.of("Workload", "Type", "VMs", "Memory", "Peak writes"),
                WorkloadFigures.of(design).stream()
                        .map(group -> TableRow.of(
                                group.name(),
                                ScenarioTerms.kind(group.kind()),
                                group.vms().map(Units::count).orElse(UNKNOWN),
                                group.memory().map(Units::size).orElse(UNKNOWN),
                                group.peakWrites().map(Units::byteRate).orElse(UNKNOWN)))
                        .toList());
    }

    private void requirements(Optional<DesignProof> proof, long seed) {
        out.section("Requirements and results");
        out.prose(proof.map(finished -> finished.problem().isEmpty()
                        ? (out.isFull()
                                ? "The simulation is repeatable: the failures were drawn with the random seed " + seed
                                        + "."
                                : "")
                        : "Not simulated: " + finished.problem())
                .orElse("No random failures were simulated for this record."));
        var conditions = VerdictConditions.of(design);
        RequirementRows.write(design, proof.isPresent(), conditions, this::recoveryPhases, out);
        if (design.technologies().contains(Technology.HYPER_V_REPLICA)) {
            out.prose(
                    "Expected RPO of Hyper-V Replica: "
                            + (design.replaysMeasuredWrites()
                                    ? "the oldest replica when the measured writes are replayed. The simulation writes at their average."
                                    : "the calculated worst case of one replication cycle plus its transfer time, which is assumed unless the link and the write rate are specified. A simulated loss depends on the moment of the failure."));
        }
    }

    private List<String> recoveryPhases(RequirementVerdict verdict) {
        String phases = VerdictText.phases(verdict);
        return phases.isEmpty() ? List.of() : List.of("Expected RTO: " + phases + ".");
    }

    private void sizing(List<DesignResult> designs) {
        out.section("Sizing");
        if (!design.changes().isEmpty()) {
            out.prose("This section describes the design after the required changes, not what exists today.");
        }
        out.prose(design.isBuilt() ? new DesignAssumptions(design).allowances() : "");
        out.bullets(design.sizing().stream()
                .filter(check -> !check.isLimit())
                .map(this::cite)
                .toList());
        ConfigurationTable.write(out, designs, design);
        CapacityTables.write(out, design);
        out.subsection("Design values");

        out.table(
                List.of("Value", "In this design", "Origin"),
                values.stream()
                        .filter(row -> row.origin() != Origin.ASSUMED && !ConfigurationTable.shows(design, row))
                        .map(row -> TableRow.of(row.label(), row.value(), DesignValueRow.title(row.origin())))
                        .toList());
        ruleFindings("Processors", advice.findings(Finding.About.PROCESSORS));
        out.bullets(advice.crossings().stream()
                .map(one -> one.from().words() + " to " + one.to().words() + ": " + cite(one.finding()))
                .toList());
        ruleFindings("Quorum votes", DesignFindings.quorumFindings(design));
        ruleFindings("Pool capacity", DesignFindings.poolFindings(design));
        ruleFindings(
                "Other findings",
                DesignFindings.otherFindings(design).stream()
                        .filter(DesignFinding::applies)
                        .map(DesignFinding::finding)
                        // The assumed times are listed under Assumptions.
                        .filter(finding ->
                                finding.weight() != Finding.Weight.UNKNOWN || finding.about() != Finding.About.TIMES)
                        .filter(finding -> !RoughEstimates.isOne(finding))
                        .toList());
        Stream.concat(design.limits().stream(), design.checks(CheckOutcome.WARNING).stream())
                .forEach(check -> sources.add(check.source()));
    }

    private void assumptions(boolean withSimulation) {
        out.section("Assumptions");
        out.subsection("Not checked");
        out.bullets(
                design.checks(CheckOutcome.NOT_CHECKED).stream().map(this::cite).toList());

        out.subsection("Values not specified");
        out.prose(
                out.isFull()
                        ? EvidenceText.missingValues(design)
                                .map(field -> field.label() + " (" + field.key() + ")")
                                .collect(Collectors.joining("; "))
                        : "");
        out.subsection("Assumed values");
        out.bullets(values.stream()
                .filter(row -> row.origin() == Origin.ASSUMED)
                .map(row -> row.label() + ": " + row.value())
                .toList());

        if (new DesignAssumptions(design).assumes(ScenarioField.WINDOWS)) {
            out.prose(
                    "An option that needs a minimum Windows Server version on the existing hosts stays open, because their version is not known.");
        }
        if (new DesignAssumptions(design).hasUnevenVolumes()) {
            out.prose(
                    "The volumes differ in size because of assumed VM disks. Divide their total to suit the real VMs.");
        }

        out.subsection("Warnings");
        out.bullets(scenario.warnings());
        ruleFindings("Contradictory inputs", advice.findings(Finding.About.CONTRADICTION));
        out.subsection("Not simulated");
        out.bullets(values.stream()
                .filter(row -> withSimulation && !row.omittedBecause().isEmpty())
                .collect(Collectors.groupingBy(
                        DesignValueRow::omittedBecause,
                        LinkedHashMap::new,
                        Collectors.mapping(row -> row.label() + " (" + row.value() + ")", Collectors.joining("; "))))
                .entrySet()
                .stream()
                .map(entry -> entry.getValue() + ": " + entry.getKey())
                .toList());
        // The signed part names the exceptions by the titles of their rules.
        if (out.isFull()) {
            exceptions();
        }
    }

    private void exceptions() {
        out.subsection("Disabled rules");

        out.bullets(advice.silenced().stream()
                .map(rule -> rule.rule() + ": " + AdviceText.disabled(rule))
                .toList());
        out.subsection("Exceptions");
        out.bullets(EvidenceText.exceptions(design));
    }

    private void weakestPoints(Evidence evidence) {
        WeakPoints weakPoints = evidence.weakPoints();
        out.section("Weakest points");
        out.subsection("Further risks");
        out.bullets(evidence.furtherRisks());
        out.subsection("Limits of this design");
        out.table(
                List.of("Value", "Limit", "Needs a change beyond it"),
                weakPoints
                        .inputs()
                        .filter(_ -> out.isFull())
                        .map(threshold -> new TableRow(
                                List.of(threshold.qualifiedLabel(), threshold.limit(), threshold.lostRequirements()),
                                Optional.empty(),
                                weakPoints.cause(threshold)))
                        .toList());
        lines("Does not protect against", advice.design().doesNotProtect());
    }

    private void references() {
        out.section("Sources");
        sources.remove("");
        List<String> internal = sources.stream()
                .filter(source -> !source.startsWith("https://"))
                .toList();
        internal.forEach(sources::remove);
        out.bullets(internal);
        if (!sources.isEmpty()) {
            out.add(new ReportBlock.Links(List.copyOf(sources)));
        }
        out.section("Scenario file");
        out.add(new ReportBlock.ScenarioFile(ScenarioText.of(scenario)));
    }

    private void ruleFindings(String title, List<Finding> found) {
        out.subsection(title);
        out.bullets(found.stream()
                .map(finding -> AdviceText.weight(finding.weight()) + ": " + cite(finding))
                .toList());
    }

    private void lines(String title, List<Line> lines) {
        out.subsection(title);
        out.bullets(lines.stream()
                .filter(line -> !RoughEstimates.isOne(line))
                .map(this::cite)
                .toList());
    }

    /// Returns the sentence as the writer cites it, and adds its source to the list of sources.
    private String cite(Sentence sentence) {
        sources.add(sentence.source());
        return out.cite(sentence);
    }
}
