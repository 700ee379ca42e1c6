package io.faultline.grading;

import io.faultline.lab.Check;
import io.faultline.lab.Expression;
import io.faultline.lab.Past;
import io.faultline.lab.Scene;
import io.faultline.lab.Tense;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Credits, at submission, the states of steps that never began because an earlier task stayed open.
///
/// The `now` tasks of a step earn their points if all its required actions hold and there is evidence of work: a task
/// of this step, or of a credited step before it, held neither at the lab's start nor when the open step began. A
/// repair therefore earns nothing if its failure was skipped.
@NullMarked
final class LaterStepCredit {
    private final StepSequence steps;
    private final Moment end;
    private final Map<String, Progress> completed = new TreeMap<>();
    private final Map<String, Verdict> credited = new TreeMap<>();

    /// The step whose early history applies, and whether any work was found since that history began.
    private record Progress(StepWatch origin, boolean worked) {}

    private LaterStepCredit(StepSequence steps, Moment end) {
        this.steps = steps;
        this.end = end;
    }

    /// Returns the verdicts of the credited tasks by check ID. It changes no monitor.
    static Map<String, Verdict> find(StepSequence steps, Moment end) {
        var credit = new LaterStepCredit(steps, end);
        for (StepWatch step : steps.all()) {
            if (!step.hasBegun()) {
                credit.progressBefore(step).ifPresent(before -> credit.review(step, before));
            }
        }
        return credit.credited;
    }

    private Optional<Progress> progressBefore(StepWatch step) {
        List<String> pending = step.step.needs().stream()
                .filter(id -> steps.find(id).filter(StepWatch::hasBegun).isEmpty())
                .toList();
        List<Progress> before = completed.keySet().containsAll(pending)
                ? pending.stream()
                        .map(id -> Objects.requireNonNull(completed.get(id)))
                        .toList()
                : List.of();
        boolean worked = before.stream().anyMatch(Progress::worked);
        return (step.isNext()
                        ? Optional.of(step)
                        : before.stream().map(Progress::origin).findFirst())
                .map(origin -> new Progress(origin, worked));
    }

    private void review(StepWatch step, Progress before) {
        Scene scene = end.here(before.origin().past());
        List<Check> holding = new ArrayList<>();
        boolean worked = before.worked();

        for (Monitor monitor : step.monitors()) {
            Check check = monitor.check();
            if (!check.tense().isDeed()) {
                continue;
            }
            if (monitor.isSettled()) {
                worked |= monitor.ruling().state() == Verdict.State.PASSED;
            } else if (check.tense() instanceof Tense.Now(Expression condition) && condition.isConfirmed(scene)) {
                // A condition such as "no missed cycle for five minutes" proves nothing about a step that was not
                // watched.
                if (!condition.measuresThePast() || !condition.isConfirmed(end.here(Past.NOTHING))) {
                    holding.add(check);
                    worked |= !before.origin().heldWhenNext(condition) && !steps.heldAtStart(condition);
                }
            } else {
                return;
            }
        }
        if (worked) {
            holding.forEach(check -> credited.put(
                    check.id(),
                    Ruling.passed(check, check.pass().about(scene), end.at()).of(check)));
        }
        completed.put(step.step.id(), new Progress(before.origin(), worked));
    }
}
