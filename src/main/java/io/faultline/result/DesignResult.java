package io.faultline.result;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Cost;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.design.InfrastructureDesign;
import io.faultline.result.hardware.ArchitectureName;
import io.faultline.result.hardware.HostConfiguration;
import io.faultline.result.verdict.Change;
import io.faultline.result.verdict.ChangeKind;
import io.faultline.result.verdict.Check;
import io.faultline.result.verdict.DesignFinding;
import io.faultline.result.verdict.RequirementVerdict;
import io.faultline.result.verdict.SimulatedResult;
import io.faultline.result.verdict.TopicVerdict;
import io.faultline.result.verdict.VerdictAdvice;
import io.faultline.result.verdict.VerdictState;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A design with its required changes and a verdict on every requirement.
///
/// @param aims   for which no other design is better; may be empty
/// @param findings everything that the scenario rules found about it
/// @param facts  the figures that the design rules judged
/// @param advice what the rules say about the design's technologies once it is built
/// @param choice why it is among the designs; empty for the current state and the design without purchases
/// @param configuration the hardware and its utilization, if the design was sized for a target
public record DesignResult(
        List<DesignAim> aims,
        InfrastructureDesign design,
        List<Change> changes,
        List<RequirementVerdict> requirements,
        TopicVerdict cpuCompatibility,
        TopicVerdict quorum,
        List<DesignFinding> findings,
        List<DesignFact> facts,
        Cost cost,
        Advice advice,
        Optional<ArchitectureChoice> choice,
        Optional<HostConfiguration> configuration) {

    /// Returns the technologies that cover at least one requirement.
    public Set<Technology> technologies() {
        Set<Technology> used = EnumSet.noneOf(Technology.class);
        requirements.stream()
                .filter(verdict -> verdict.state() != VerdictState.NOT_MET)
                .forEach(verdict -> verdict.technology().ifPresent(used::add));
        return used;
    }

    /// Returns the design's name, such as `Failover Clustering and Live Migration`. The wording may change.
    public String title() {
        return DesignTitle.of(design)
                + configuration.map(hosts -> " (" + hosts.summary() + ")").orElse("");
    }

    /// Returns the worst verdict.
    public VerdictState state() {
        return requirements.stream()
                .map(RequirementVerdict::state)
                .max(Comparator.naturalOrder())
                .orElse(VerdictState.MET);
    }

    public long count(VerdictState state) {
        return requirements.stream().filter(verdict -> verdict.state() == state).count();
    }

    public List<Check> questions() {
        return Check.select(requirements.stream().flatMap(verdict -> verdict.questions().stream()), CheckOutcome.OPEN);
    }

    /// Returns the limits on missing figures under which the verdicts hold.
    public List<Check> limits() {
        return Check.select(requirements.stream().flatMap(verdict -> verdict.limits().stream()), CheckOutcome.PASSED);
    }

    /// Returns the checks of all requirements that ended in one way, by topic.
    public List<Check> checks(CheckOutcome outcome) {
        Stream<Check> untyped =
                outcome == CheckOutcome.NOT_CHECKED ? new UntypedVms(design).notChecked().stream() : Stream.empty();
        return Check.select(
                        Stream.concat(requirements.stream().flatMap(verdict -> verdict.trace().stream()), untyped),
                        outcome)
                .stream()
                .sorted(Comparator.comparing(Check::topic))
                .toList();
    }

    /// Returns the capacity checks that passed.
    public List<Check> sizing() {
        Set<DesignTopic> topics = EnumSet.of(
                DesignTopic.CPU_CAPACITY,
                DesignTopic.MEMORY,
                DesignTopic.STORAGE,
                DesignTopic.LIVE_MIGRATION,
                DesignTopic.REPLICATION,
                DesignTopic.BACKUP);
        return checks(CheckOutcome.PASSED).stream()
                .filter(check -> topics.contains(check.topic()))
                .toList();
    }

    /// Returns the recommendation in one sentence.
    public String recommendation() {
        return DesignTitle.recommendation(this);
    }

    /// Returns the design with the results of its simulation, one for each requirement in order.
    public DesignResult withSimulation(List<SimulatedResult> results) {
        List<RequirementVerdict> verdicts = IntStream.range(0, requirements.size())
                .mapToObj(index -> requirements.get(index).with(results.get(index)))
                .toList();
        return new DesignResult(
                aims,
                design,
                changes,
                verdicts,
                cpuCompatibility,
                quorum,
                findings,
                facts,
                cost,
                VerdictAdvice.about(advice, verdicts),
                choice,
                configuration);
    }

    /// Returns whether a value was set after the ranking. Such changes come last, and no check asked for the first.
    public boolean isSetAfterRanking(ScenarioField<?> field) {
        return changes.stream()
                .dropWhile(change -> !change.causes().isEmpty()
                        || (change.kind() != ChangeKind.WITNESS && change.kind() != ChangeKind.HOST_MODEL))
                .anyMatch(change -> change.values().has(field));
    }

    public ArchitectureName architecture() {
        return ArchitectureName.of(design);
    }

    /// Returns a short name. It promises no purchases only if there are hosts to keep.
    public String label() {
        return choice.map(ArchitectureChoice::label)
                .orElse(design.values().isStated(ScenarioField.HOSTS) ? "No purchases" : "Existing hosts, if any");
    }
}
