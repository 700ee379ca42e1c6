package io.faultline.planning.search;

import io.faultline.advisor.Piece;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.planning.assessment.check.RemediableCheck;
import io.faultline.planning.assessment.check.RequiredEvidence;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.TopicVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides the verdict on CPU compatibility or on quorum from the checks of a design.
final class TopicVerdicts {

    private TopicVerdicts() {}

    /// Returns the verdict on quorum, whose trace ends with the advice on witnesses that the plan does not follow.
    static TopicVerdict ofQuorum(DesignPlan plan, List<RequirementVerdict> verdicts) {
        TopicVerdict votes = of(DesignTopic.QUORUM, plan, verdicts);
        Stream<Check> advice = plan.checks().stream()
                .filter(check -> check.piece() == Piece.WITNESS)
                .map(RemediableCheck::check)
                .filter(Check::advisesWitness);
        return new TopicVerdict(
                votes.state(),
                votes.text(),
                Stream.concat(votes.trace().stream(), advice).toList());
    }

    static TopicVerdict of(DesignTopic topic, DesignPlan plan, List<RequirementVerdict> verdicts) {
        List<Check> blocking = verdicts.stream()
                .flatMap(verdict -> verdict.reasons().stream())
                .filter(check -> check.topic() == topic)
                .distinct()
                .toList();
        if (!blocking.isEmpty()) {
            return new TopicVerdict(
                    Optional.of(VerdictState.NOT_MET), blocking.getFirst().text(), blocking);
        }
        if (topic == DesignTopic.QUORUM && !plan.design().topology().clustered()) {
            return new TopicVerdict(
                    Optional.empty(), "No requirement that the design meets uses a failover cluster.", List.of());
        }
        List<RemediableCheck> checks =
                plan.checks().stream().filter(check -> check.topic() == topic).toList();
        List<Change> changes = plan.changes().stream()
                .filter(change -> change.causes().stream().anyMatch(cause -> cause.topic() == topic))
                .toList();
        List<Check> trace = Stream.concat(
                        changes.stream().flatMap(change -> change.causes().stream()),
                        checks.stream().map(RemediableCheck::check))
                .toList();
        Optional<RemediableCheck> worst =
                checks.stream().filter(RemediableCheck::isUnresolved).max(Comparator.comparing(TopicVerdicts::stateOf));
        if (worst.isPresent()) {
            return unresolved(worst.get(), verdicts, trace);
        }
        if (checks.stream().noneMatch(check -> check.is(CheckOutcome.PASSED))) {
            return new TopicVerdict(
                    Optional.of(VerdictState.UNKNOWN),
                    RequiredEvidence.question(topic).text(),
                    trace);
        }
        String text = Stream.concat(
                        changes.stream()
                                .filter(change -> change.kind() != ChangeKind.PROCESSOR_COMPATIBILITY)
                                .map(change -> change.text() + "."),
                        checks.stream()
                                .map(RemediableCheck::check)
                                .filter(check -> topic == DesignTopic.QUORUM || !check.isLimit())
                                .map(Check::text))
                .collect(Collectors.joining(" "));
        return new TopicVerdict(
                Optional.of(
                        changes.isEmpty() && trace.stream().noneMatch(Check::isLimit)
                                ? VerdictState.MET
                                : VerdictState.MET_IF),
                text,
                trace);
    }

    /// The planner leaves a check unresolved if it is a question, or if no requirement depends on it.
    private static TopicVerdict unresolved(
            RemediableCheck worst, List<RequirementVerdict> verdicts, List<Check> trace) {
        boolean needed = verdicts.stream().anyMatch(verdict -> verdict.trace().contains(worst.check()));
        String text = worst.check().text() + (needed ? "" : " No requirement that the design meets depends on it.");
        VerdictState state = stateOf(worst);
        return new TopicVerdict(
                Optional.of(state),
                (state == VerdictState.MET_IF ? worst.remedies().getFirst().text() + ". " : "") + text,
                trace);
    }

    private static VerdictState stateOf(RemediableCheck check) {
        boolean bySetting = check.is(CheckOutcome.FAILED)
                && check.remedies().stream()
                        .limit(1)
                        .anyMatch(change -> change.piece().isFree());
        return bySetting ? VerdictState.MET_IF : VerdictState.of(check.outcome());
    }
}
