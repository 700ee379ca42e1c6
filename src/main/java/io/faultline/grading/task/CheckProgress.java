package io.faultline.grading.task;

import io.faultline.grading.Answered;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Tense;
import java.util.List;
import java.util.Optional;

/// What a sheet says about one check.
///
/// @param state that of its verdict, but open while the check holds only because an earlier action is not done yet
/// @param answer empty unless it is a question
public record CheckProgress(
        Check check,
        Verdict.State state,
        boolean undone,
        boolean skipped,
        Optional<Answered> answer,
        boolean stepDone) {

    public static CheckProgress of(Lab lab, Check check, Sheet sheet) {
        CheckProgress graded = asGraded(check, sheet);
        boolean premature = graded.state == Verdict.State.PASSED
                && check.tense() instanceof Tense.Now
                && !graded.skipped
                && !graded.stepDone
                && !sheet.handedIn()
                && neededEarlier(lab, check).stream()
                        .anyMatch(needed -> !asGraded(needed, sheet).isOver());
        return premature ? new CheckProgress(check, Verdict.State.OPEN, false, false, Optional.empty(), false) : graded;
    }

    private static CheckProgress asGraded(Check check, Sheet sheet) {
        Optional<Verdict> verdict = sheet.verdict(check.id());
        return new CheckProgress(
                check,
                verdict.map(Verdict::state).orElse(Verdict.State.OPEN),
                verdict.filter(Verdict::wasUndone).isPresent(),
                sheet.skipped().contains(check.id()),
                sheet.answer(check.id()),
                sheet.done().contains(check.step()));
    }

    /// Returns the checks that one needs, from the earlier tasks of its step.
    private static List<Check> neededEarlier(Lab lab, Check check) {
        return lab.step(check.step()).stream()
                .flatMap(step -> step.allTasks().stream())
                .takeWhile(task -> !task.checks().contains(check.id()))
                .flatMap(task -> task.checks().stream())
                .filter(check.needs()::contains)
                .flatMap(id -> lab.check(id).stream())
                .toList();
    }

    public boolean isQuestion() {
        return check.question().isPresent();
    }

    /// Returns whether it asks for something to be done or answered, and does not only forbid or measure.
    boolean isWork() {
        return isQuestion() || check.tense().isDeed();
    }

    /// Returns whether it is neither decided nor skipped. An exam shows every check as undecided.
    public boolean isOpen() {
        return !skipped && state == Verdict.State.OPEN;
    }

    /// Returns whether it was skipped, and has not passed since.
    public boolean isStillSkipped() {
        return skipped && state != Verdict.State.PASSED;
    }

    /// Returns whether it is a question that has no answer and can still get one.
    public boolean isUnanswered() {
        return answer.filter(one -> !one.isGiven() && !one.isLocked()).isPresent();
    }

    /// Returns whether it is a question that waits for its first answer, or for a better one.
    ///
    /// @param graded whether the learner is told that an answer is wrong
    boolean awaitsAnswer(boolean graded) {
        return isOpen()
                && answer.filter(one -> !one.isLocked() && (!one.isGiven() || (graded && !check.isPrediction())))
                        .isPresent();
    }

    /// Returns whether nothing is left to do for it, whatever it earned.
    boolean isOver() {
        return skipped
                || answer.filter(one -> one.isLocked() || (check.isPrediction() && one.isGiven()))
                        .isPresent()
                || (state != Verdict.State.OPEN && !undone);
    }
}
