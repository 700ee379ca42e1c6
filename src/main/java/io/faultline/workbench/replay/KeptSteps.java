package io.faultline.workbench.replay;

import io.faultline.grading.Grader;
import io.faultline.grading.Verdict;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The earlier steps whose actions survive the retry of a step. A step that needs no other is open from the start of
/// its lab, but a learner starts it when the steps above it are finished.
@NullMarked
record KeptSteps(List<String> ids) {

    /// Finds the steps above `step` that were finished before it had its first result.
    ///
    /// @param grader of a new run
    /// @param replayUntil replays the journal on that run until a condition holds, or to its end
    static KeptSteps find(Lab lab, String step, Grader grader, Consumer<BooleanSupplier> replayUntil) {
        var above = new KeptSteps(lab.steps().stream()
                .takeWhile(other -> !other.id().equals(step))
                .filter(other -> lab.checksOf(other).stream().anyMatch(KeptSteps::isAction))
                .map(Step::id)
                .toList());
        replayUntil.accept(() -> grader.hasBegun(step));
        List<Verdict> atFirst = grader.sheet().verdicts();
        replayUntil.accept(() -> above.areFinished(grader));
        Optional<SimTime> firstResult = grader.sheet().verdicts().stream()
                .filter(verdict -> verdict.state() != Verdict.State.OPEN && !atFirst.contains(verdict))
                .filter(verdict -> lab.check(verdict.checkId())
                        .filter(check -> check.step().equals(step) && isAction(check))
                        .isPresent())
                .flatMap(verdict -> Stream.ofNullable(verdict.at()))
                .min(Comparator.naturalOrder());
        return new KeptSteps(above.ids.stream()
                .filter(id -> grader.actionsFinishedAt(id)
                        .filter(finished -> firstResult
                                .map(first -> first.isAfter(finished))
                                .orElse(true))
                        .isPresent())
                .toList());
    }

    private static boolean isAction(Check check) {
        return check.tense().isDeed() && !check.isAcceptance();
    }

    boolean areFinished(Grader grader) {
        return ids.stream().allMatch(id -> grader.actionsFinishedAt(id).isPresent());
    }
}
