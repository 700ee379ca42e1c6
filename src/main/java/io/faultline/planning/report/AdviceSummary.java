package io.faultline.planning.report;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.Times;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.report.price.PriceList;
import io.faultline.planning.report.summary.PurchaseSummary;
import io.faultline.planning.report.text.ArchitectureText;
import io.faultline.planning.report.text.ArchitectureText.Alternative;
import io.faultline.planning.report.text.EvidenceText;
import io.faultline.planning.result.ArchitectureChoice;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.ConfirmedAlternative;
import io.faultline.planning.result.DecidingReason;
import io.faultline.planning.result.DesignAssumptions;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.DesignRisks;
import io.faultline.planning.result.TopicSummary;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.result.verdict.VerdictText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the recommendation on one page of 40 lines for an ordinary scenario. It leaves out no change, condition,
/// warning or alternative; conditions and the reasons of alternatives get their short forms if they do not fit.
public final class AdviceSummary {
    private static final int MOST_LINES = 40;

    private final DesignResult design;
    private final Optional<ConfirmedAlternative> confirmed;
    private final PriceList prices;
    private final boolean named;
    private final boolean detailed;
    private final List<String> lines = new ArrayList<>();

    private AdviceSummary(Assessment assessment, boolean detailed) {
        this.detailed = detailed;
        design = assessment.recommended();
        confirmed = ConfirmedAlternative.of(assessment.designs());
        prices = PriceList.of(assessment);
        named = assessment
                .scenario()
                .target()
                .architecture()
                .filter(type -> type == design.architecture().type()
                        || design.choice().filter(ArchitectureChoice::isNamed).isPresent())
                .isPresent();
    }

    public static String write(Assessment assessment) {
        // The reasons for Not met already say why each architecture fails.
        List<Alternative> alternatives =
                assessment.designs().size() == 1 && assessment.recommended().finalState() == VerdictState.NOT_MET
                        ? List.of()
                        : ArchitectureText.alternatives(assessment.designs());
        int explained = alternatives.size();
        boolean detailed =
                new AdviceSummary(assessment, true).write(alternatives, 0).size() <= MOST_LINES;
        List<String> text = new AdviceSummary(assessment, detailed).write(alternatives, explained);
        while (text.size() > MOST_LINES && explained > 0) {
            explained--;
            text = new AdviceSummary(assessment, detailed).write(alternatives, explained);
        }
        return String.join("\n", text) + "\n";
    }

    private List<String> write(List<Alternative> alternatives, int explained) {
        boolean built = design.isBuilt();
        paragraph(
                built
                        ? (named ? "Named architecture: " : "Recommendation: ") + ArchitectureText.label(design)
                                + (ArchitectureText.label(design)
                                                .equals(design.architecture().text())
                                        ? ". "
                                        : ". Without it: ")
                                + design.title() + "."
                        : design.recommendation());
        design.choice()
                .filter(_ -> !design.requirements().isEmpty())
                .ifPresent(choice -> paragraph("Why: "
                        + DecidingReason.of(design)
                                .map(clause -> Phrases.upperFirst(clause) + ". ")
                                .orElse("") + choice.reason().text()));
        confirmed.map(ConfirmedAlternative::text).ifPresent(this::paragraph);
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
        if (built && TopicSummary.isCpuRelevant(design)) {
            paragraph("CPU compatibility: " + TopicSummary.describeCpu(design));
        }
        if (built && design.isRelevant(design.quorum())) {
            paragraph("Quorum: " + TopicSummary.describeQuorum(design));
        }
        list(
                "Not met because",
                design.requirements().stream()
                        .flatMap(verdict -> verdict.reasons().stream())
                        .map(Check::text));
        list("Buy", Stream.concat(PurchaseSummary.orders(design).stream(), upgradeReasons()));
        list(
                "Changes",
                design.changes().stream()
                        .filter(change -> !change.isPurchase())
                        .map(change ->
                                change.text() + "." + DesignCondition.remarkIfOptional(change, design.requirements())));
        list("Questions", design.questions().stream().map(Check::text));
        list(
                "Conditions",
                Stream.concat(
                        design.conditions().stream()
                                // These are listed under Buy and Changes.
                                .filter(condition -> condition.kind() != DesignCondition.Kind.CHANGE)
                                .map(condition -> detailed && condition.kind() != DesignCondition.Kind.LIMIT
                                        ? condition.detail()
                                        : condition.text()),
                        new DesignAssumptions(design).sentence().stream()));
        String risks = new DesignRisks(design)
                .singlePoints().stream().map(DesignRisks.Risk::title).collect(Collectors.joining(". "));
        list(
                "Risks",
                Stream.concat(
                        Stream.of(risks + ".").filter(_ -> !risks.isEmpty()),
                        new DesignRisks(design).longInitialReplications()));
        list("Growth", Stream.of(new DesignAssumptions(design).growthSums()).filter(text -> !text.isEmpty()));
        list("Exceptions", EvidenceText.exceptions(design).stream());
        list(
                "Warnings",
                Stream.concat(
                        design.scenario().processorWarnings(),
                        design.checks(CheckOutcome.WARNING).stream().map(Check::text)));
        Stream<String> brief = alternatives.stream()
                .skip(explained)
                .collect(Collectors.groupingBy(
                        other -> other.reason().summary(),
                        LinkedHashMap::new,
                        Collectors.mapping(Alternative::name, Collectors.joining(" or "))))
                .entrySet()
                .stream()
                .map(entry -> entry.getValue() + ": " + entry.getKey());
        list(
                "Alternatives",
                Stream.concat(
                        alternatives.stream()
                                .limit(explained)
                                .map(other ->
                                        other.name() + ": " + other.reason().text()),
                        brief));
        if (prices.hasPrices()) {
            list("Totals", prices.totals().entrySet().stream().map(total -> total.getKey() + ": " + total.getValue()));
            prices.cheaperThan(prices.designs().getFirst()).ifPresent(cheaper -> paragraph(cheaper.sentence()));
        }
        String unchecked = EvidenceText.subjects(design.unchecked());
        paragraph((unchecked.isEmpty() ? "" : "Not checked: " + unchecked + ". ") + "For details, use --format text.");
        return lines;
    }

    /// An upgrade of something that the customer owns needs its reason.
    private Stream<String> upgradeReasons() {
        return design.changes().stream()
                .filter(change -> change.kind() == ChangeKind.LINK || change.kind() == ChangeKind.HOST_PARTS)
                .filter(change -> !change.reason().isEmpty())
                .map(change -> "Reason for the " + change.piece().title() + ": " + change.reason());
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
        Demand demand = verdict.demand();
        VerdictState state = verdict.finalState();
        return verdict.finalVerdict() + (state == VerdictState.MET_IF ? " " + VerdictText.proviso(verdict) : "") + ". "
                + verdict.expected()
                        .map(expected -> expected.phases().isEmpty()
                                ? (state == VerdictState.UNKNOWN
                                        ? "See the questions below."
                                        : "No interruption"
                                                + (verdict.need() == Need.NO_EXTERNAL_SAN
                                                        ? " when a drive fails."
                                                        : "."))
                                : against("RPO " + Times.words(expected.rpo()), demand.rpo()) + ", "
                                        + against(
                                                expected.knownRto()
                                                        .map(rto -> "RTO " + Times.words(rto))
                                                        .orElse(VerdictText.RTO_NOT_MEASURED),
                                                demand.rto())
                                        + (expected.isManual() ? ", manual." : "."))
                        .orElse(
                                demand.rpo().isKnown() || demand.rto().isKnown()
                                        ? "Target: " + VerdictText.target(verdict) + "."
                                        : "")
                + (verdict.isSimulated() ? " Simulated: " + VerdictText.simulated(verdict) + "." : "");
    }

    private static String against(String figure, Answer<Duration> target) {
        return figure
                + target.optional()
                        .map(time -> " (target " + Times.words(time) + ")")
                        .orElse("");
    }

    private void list(String heading, Stream<String> entries) {
        List<String> items = entries.distinct().toList();
        if (items.size() == 1) {
            paragraph(heading + ": " + items.getFirst());
        } else if (!items.isEmpty()) {
            paragraph(heading + ":");
            items.forEach(item -> lines.addAll(ReportText.wrap("  - ", "    ", item, ReportText.WIDTH)));
        }
    }

    private void paragraph(String text) {
        lines.addAll(ReportText.wrap("", "    ", text, ReportText.WIDTH));
    }
}
