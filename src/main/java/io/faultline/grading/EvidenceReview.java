package io.faultline.grading;

import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Past;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Withdraws the points of a verdict that the environment does not support, from scoring rules 4. It changes no
/// monitor, so steps stay complete and the points return when the learner restores the state.
final class EvidenceReview {
    private final StepSequence steps;
    private final Map<String, CachedEvaluation<Boolean>> conditions = new TreeMap<>();

    EvidenceReview(StepSequence steps) {
        this.steps = steps;
    }

    /// Returns the verdict of each check, in the order of the lab.
    ///
    /// @param asSubmitted whether to include the [LaterStepCredit]
    /// @param submitted the time of submission; null before
    List<Verdict> verdicts(Lab lab, Moment here, boolean asSubmitted, @Nullable SimTime submitted) {
        boolean reviewed = lab.scoring().rules().requiresEvidence() && lab.hasFabric();
        Map<String, Verdict> found = new TreeMap<>();
        if (asSubmitted && lab.scoring().rules().creditsLaterSteps()) {
            found.putAll(LaterStepCredit.find(steps, here));
        }
        for (StepWatch step : steps.all()) {
            for (Monitor monitor : step.monitors()) {
                Verdict verdict = found.computeIfAbsent(monitor.check().id(), _ -> monitor.verdict(here, step.past()));
                if (reviewed) {
                    found.put(verdict.checkId(), review(monitor, verdict, here, step.past(), submitted));
                }
            }
        }
        return lab.checks().stream()
                .map(check -> Objects.requireNonNull(found.get(check.id())))
                .toList();
    }

    private Verdict review(Monitor monitor, Verdict verdict, Moment here, Past past, @Nullable SimTime submitted) {
        Check check = monitor.check();
        if (monitor instanceof KeptMonitor) {
            return verdict;
        }
        if (verdict.state() == Verdict.State.OPEN
                && check.tense().isDeed()
                && steps.find(check.step()).filter(StepWatch::hasBegun).isEmpty()) {
            // Its own message would claim an observation that nobody has made.
            return new Ruling(Verdict.State.OPEN, "Not checked: an earlier step is not complete.", null, 0).of(check);
        }
        if (verdict.state() == Verdict.State.NOT_GRADABLE) {
            return new Ruling(
                            Verdict.State.FAILED,
                            "No points: something that this task refers to did not exist when it was graded.",
                            verdict.at(),
                            0)
                    .of(check);
        }
        return check.evidence()
                .lasting()
                .filter(_ -> verdict.state() == Verdict.State.PASSED)
                .filter(state -> state.until()
                        .flatMap(steps::find)
                        .filter(StepWatch::isReached)
                        .isEmpty())
                .filter(state -> !conditions
                        .computeIfAbsent(check.id(), _ -> new CachedEvaluation<>(state.condition()::isConfirmed))
                        .get(here, past))
                .map(state -> state.fail().orElse(check.fail()).about(here.here(past)))
                .map(message -> verdict.undone(message, submitted))
                .orElse(verdict);
    }
}
