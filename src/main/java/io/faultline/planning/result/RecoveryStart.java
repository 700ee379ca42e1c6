package io.faultline.planning.result;

import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Times;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.RecoveryEstimate;
import io.faultline.planning.result.verdict.RecoveryFigure;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.ScenarioTerms;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Words the condition that someone starts a manual recovery in time.
@NullMarked
final class RecoveryStart {

    private RecoveryStart() {}

    /// Returns whether a verdict rests on it. A design that shortens the decision has that change as its condition.
    static boolean appliesTo(RequirementVerdict verdict) {
        return verdict.expected().filter(RecoveryEstimate::isManual).isPresent()
                && verdict.conditions().stream()
                        .noneMatch(change -> change.values().has(ScenarioField.DECISION));
    }

    /// Returns the sentence for such verdicts of one need; empty if there are none, or none has a limit.
    static Optional<String> condition(DesignResult design, Need need, List<RequirementVerdict> manual) {
        if (manual.isEmpty()) {
            return Optional.empty();
        }
        Duration planned = design.design().get(ScenarioField.DECISION);
        boolean assumed = new DesignAssumptions(design).assumes(ScenarioField.DECISION);
        boolean timed = manual.stream().anyMatch(verdict -> verdict.rto().isPresent());
        return manual.stream()
                .flatMap(verdict -> assumed ? slack(verdict).map(planned::plus).stream() : Stream.of(planned))
                .min(Comparator.naturalOrder())
                .map(time -> "Someone starts the recovery from a " + Phrases.lowerFirst(ScenarioTerms.title(need))
                        + " within " + Times.words(time) + ", at any hour"
                        + (timed && !time.equals(planned) ? "; the RTO shown assumes " + Times.words(planned) : "")
                        + ".");
    }

    /// Returns what the RTO leaves, in whole quarters of an hour. Nobody has to commit to a shorter, assumed time.
    private static Optional<Duration> slack(RequirementVerdict verdict) {
        Duration outage = verdict.rto()
                .map(RecoveryFigure::rounded)
                .orElse(verdict.expected().orElseThrow().rto());
        return verdict.demand()
                .rto()
                .optional()
                .map(target ->
                        Duration.ofMinutes(Math.max(0, target.minus(outage).toMinutes() / 15 * 15)));
    }
}
