package io.faultline.planning.report;

import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.report.price.PriceList;
import io.faultline.planning.report.summary.PriceTotal;
import io.faultline.planning.report.summary.PurchaseSummary;
import io.faultline.planning.report.text.EvidenceText;
import io.faultline.planning.report.text.Rejection;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.ConfirmedAlternative;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.planning.result.DesignAssumptions;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.DesignRisks;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.TopicSummary;
import io.faultline.planning.result.VerdictConditions;
import io.faultline.planning.result.answer.ScenarioAnswer;
import io.faultline.planning.result.answer.TechnologyAnswer;
import io.faultline.planning.result.compliance.ComplianceRow;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.Obstacle;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.result.verdict.VerdictText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the answer to a scenario for a terminal: the technologies first, and then whether the hardware suffices.
public final class AdviceSummary {

    private static final String DETAILS = "For details, use --format text.";

    private final DesignResult design;
    private final DecisionReasons reasons;
    private final PriceList prices;
    private final ScenarioAnswer answer;
    private final VerdictConditions conditions;
    private final List<Rejection> rejections;
    private final List<String> lines = new ArrayList<>();

    private AdviceSummary(Assessment assessment) {
        prices = PriceList.of(assessment);
        reasons = new DecisionReasons(new AssessmentSummary(prices.designs()), 0);
        design = reasons.chosen();
        answer = ScenarioAnswer.of(design, assessment.screening());
        conditions = VerdictConditions.of(design);
        // Where a requirement is not met, its obstacles say why the other designs fail.
        rejections = design.failed().isEmpty() || reasons.summary().isArchitectureNamed()
                ? Rejection.of(reasons, prices.prices(), reasons.considered())
                : List.of();
    }

    public static String write(Assessment assessment) {
        var summary = new AdviceSummary(assessment);
        summary.write();
        return String.join("\n", summary.lines) + "\n";
    }

    private void write() {
        answer.technologies().forEach(this::technology);
        if (design.meetsNothing()) {
            paragraph(
                    reasons.summary().isArchitectureNamed()
                            ? "The named architecture, " + design.name() + ", does not fit."
                            : "No design fits.");
        }
        list("Not met", answer.obstacles().stream().map(Obstacle::text));
        design.compliance().violation().filter(_ -> design.isBuilt()).ifPresent(this::paragraph);
        list("Exceptions", EvidenceText.exceptions(design).stream());
        if (design.meetsNothing()) {
            alternatives();
            paragraph(DETAILS);
        } else if (!answer.hardwareEntered() && !answer.technologies().isEmpty()) {
            if (answer.technologies().size() > 1) {
                paragraph("Together: " + design.name() + ".");
            }
            paragraph("Will it work with your hardware? To get your RPO and RTO and what to buy, add --inventory FILE,"
                    + " or state hosts, hostMemory, vmCount and vmMemory under 'have'.");
        } else {
            results();
            policy();
            terms();
            alternatives();
            String unchecked = EvidenceText.subjects(design.unchecked());
            paragraph((unchecked.isEmpty() ? "" : "Not checked: " + unchecked + ". ") + DETAILS);
        }
    }

    private void technology(TechnologyAnswer use) {
        paragraph(answer.hardwareEntered() ? use.line() : use.sentence());
        if (answer.technologies().size() == 1 && !answer.hardwareEntered()) {
            use.details().forEach((label, texts) -> list(label, texts.stream()));
        }
    }

    private void results() {
        if (!design.isBuilt()) {
            paragraph(design.questions().isEmpty() ? design.recommendation() : "No recommendation yet.");
            return;
        }
        paragraph((reasons.summary().isArchitectureNamed()
                        ? "Named architecture: "
                        : design.failed().isEmpty() ? "Recommendation: " : "Closest design: ")
                + design.name()
                + design.configuration()
                        .map(hosts -> " (" + hosts.summary() + ")")
                        .orElse("") + "."
                + design.choice()
                        .filter(_ -> !design.isLoweredBySimulation())
                        .map(choice -> " " + choice.reason().text())
                        .orElse(""));
        ConfirmedAlternative.of(prices.designs())
                .map(ConfirmedAlternative::text)
                .ifPresent(this::paragraph);
        design.requirements().stream()
                .collect(Collectors.groupingBy(
                        verdict -> List.of(verdict.need(), result(verdict)), LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(this::requirement);

        list(
                "Not protected",
                design.coverage().unprotected().stream().map(vms -> vms.check().text()));
        list(
                "Questions from VM names",
                design.coverage().questions().stream()
                        .map(question -> question.check().text()));
        if (TopicSummary.isCpuRelevant(design)) {
            paragraph("CPU compatibility: " + TopicSummary.describeCpu(design));
        }
        if (design.isRelevant(design.quorum())) {
            paragraph("Quorum: " + TopicSummary.describeQuorum(design));
        }
    }

    private void policy() {
        if (design.isBuilt()) {
            list(
                    "Policy",
                    design.compliance().rows().stream()
                            .filter(row -> row.state() != ComplianceState.NOT_APPLICABLE)
                            .map(AdviceSummary::limit));
            list("Required by the policy", changesByPolicy());
        }
    }

    private static String limit(ComplianceRow row) {
        return row.state().title() + ": " + row.title() + " (" + (row.actual().isEmpty() ? "" : row.actual() + "; ")
                + "required: " + row.required() + ").";
    }

    /// Names each change once, with all limits that cause it.
    private Stream<String> changesByPolicy() {
        Map<String, List<String>> limits = new LinkedHashMap<>();
        for (ComplianceRow row : design.compliance().rows()) {
            row.changes()
                    .forEach(change -> limits.computeIfAbsent(change, _ -> new ArrayList<>())
                            .add(row.title()));
        }
        return limits.entrySet().stream()
                .map(entry -> entry.getKey() + " (" + String.join(", ", entry.getValue()) + ").");
    }

    /// Writes what the results require and rest on.
    private void terms() {
        list("Buy", PurchaseSummary.orders(design).stream());
        upgradeReasons().distinct().forEach(this::paragraph);
        list("Questions", design.questions().stream().map(Check::text));
        List<String> numbered = conditions.texts();
        if (!numbered.isEmpty()) {
            paragraph("Conditions:");
        }
        for (int index = 0; index < numbered.size(); index++) {
            lines.addAll(ReportText.wrap("  " + (index + 1) + ". ", "    ", numbered.get(index), ReportText.WIDTH));
        }
        list("Prerequisites", conditions.prerequisiteTexts().stream());
        list(
                "Setup and remarks",
                conditions.remarks().stream()
                        .map(DesignCondition::text)
                        .reduce((all, next) -> all + " " + next)
                        .stream());
        var risks = new DesignRisks(design);
        String single =
                risks.singlePoints().stream().map(DesignRisks.Risk::title).collect(Collectors.joining(". "));
        list(
                "Risks",
                Stream.concat(Stream.of(single + ".").filter(_ -> !single.isEmpty()), risks.longInitialReplications()));
        list(
                "Warnings",
                Stream.concat(
                        design.scenario().processorWarnings(),
                        Phrases.withoutRepeatedSentences(design.checks(CheckOutcome.WARNING).stream()
                                        .map(Check::text)
                                        .toList())
                                .stream()));
        var assumptions = new DesignAssumptions(design);
        list("Growth", Stream.of(assumptions.growthSums()).filter(text -> !text.isEmpty()));
        boolean timed =
                design.requirements().stream().anyMatch(verdict -> verdict.rto().isPresent());
        String basis = (assumptions.sentence().orElse("") + (timed ? " " + VerdictText.RTO_SCOPE : "")).strip();
        if (!basis.isEmpty()) {
            paragraph(basis);
        }
        if (prices.hasPrices() && design.isBuilt()) {
            paragraph(PriceTotal.of(design, prices.prices()).map(_ -> "Total: ").orElse("")
                    + PriceTotal.describe(design, prices.prices()));
        }
    }

    private void alternatives() {
        list("Alternatives", rejections.stream().map(Rejection::text));
    }

    /// An upgrade of something that the customer owns needs its reason, unless an alternative without it gives that.
    private Stream<String> upgradeReasons() {
        return design.changes().stream()
                .filter(change -> change.kind() == ChangeKind.LINK || change.kind() == ChangeKind.HOST_PARTS)
                .filter(change -> !change.reason().isEmpty())
                .filter(change -> rejections.stream()
                        .noneMatch(other -> change.causes().stream()
                                .anyMatch(cause -> other.reason().contains(cause.statement()))))
                .map(change -> "Without this purchase (" + change.piece().title() + "): " + change.reason());
    }

    /// Workloads with the same result share a line.
    private void requirement(List<RequirementVerdict> alike) {
        RequirementVerdict first = alike.getFirst();
        String workloads = alike.size() == design.groupCount()
                ? ""
                : " ("
                        + Phrases.shortList(
                                alike.stream().map(RequirementVerdict::workload).toList()) + ")";
        paragraph(ScenarioTerms.title(first.need()) + workloads + ": " + result(first));
    }

    private String result(RequirementVerdict verdict) {
        String provisional = verdict.finalState() == VerdictState.UNKNOWN ? "provisional " : "";
        Optional<String> figures = verdict.rpo()
                .map(rpo -> provisional + "RPO " + rpo.textWithTarget() + ", "
                        + verdict.rto()
                                .map(rto -> "RTO " + rto.textWithTarget())
                                .orElse(VerdictText.RTO_NOT_MEASURED))
                .or(() -> RequirementSummary.of(design, verdict).outcome().map(Phrases::lowerFirst));
        return conditions.describe(verdict) + figures.map(text -> "; " + text).orElse("") + ".";
    }

    private void list(String heading, Stream<String> entries) {
        List<String> items = entries.distinct().toList();
        String label = heading.endsWith("?") ? heading : heading + ":";
        if (items.size() == 1) {
            paragraph(label + " " + items.getFirst());
        } else if (!items.isEmpty()) {
            paragraph(label);
            items.forEach(item -> lines.addAll(ReportText.wrap("  - ", "    ", item, ReportText.WIDTH)));
        }
    }

    private void paragraph(String text) {
        lines.addAll(ReportText.wrap("", "    ", text, ReportText.WIDTH));
    }
}
