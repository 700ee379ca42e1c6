package io.faultline.ui.lab;

import io.faultline.grading.Answered;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import io.faultline.ui.verdict.Asking;
import io.faultline.ui.verdict.TaskWords;
import io.faultline.ui.verdict.Telling;
import java.util.List;

/// What is left undone when somebody wants to hand in.
///
/// @param steps     titles of steps that are not done
/// @param questions that nobody has answered, as they are asked
record OpenWork(List<String> steps, List<String> questions) {

    static OpenWork of(Lab lab, Sheet sheet) {
        return new OpenWork(
                lab.steps().stream()
                        .filter(step -> !sheet.done().contains(step.id()))
                        .filter(step -> lab.checksOf(step).stream().noneMatch(Check::isAcceptance))
                        .map(Step::title)
                        .toList(),
                lab.checks().stream()
                        .filter(check -> !TaskWords.isHidden(lab, check))
                        .filter(check -> sheet.answer(check.id())
                                .filter(answered -> !isOver(answered))
                                .isPresent())
                        .flatMap(check -> check.question().stream()
                                .map(question -> Asking.where(lab, check.id()) + question.ask()))
                        .toList());
    }

    /// Returns the tasks that no longer hold. The sheet of an exam shows none.
    static List<String> undoneTasks(Lab lab, Sheet sheet, Telling telling) {
        return lab.checks().stream()
                .flatMap(check -> sheet
                        .verdict(check.id())
                        .filter(Verdict::wasUndone)
                        .map(verdict -> TaskWords.plain(TaskWords.html(lab, check))
                                + (telling.seen() ? " Now: " + verdict.undoneReason() : ""))
                        .stream())
                .distinct()
                .toList();
    }

    private static boolean isOver(Answered answered) {
        return answered.isGiven() || answered.isLocked();
    }

    boolean isNothing() {
        return steps.isEmpty() && questions.isEmpty();
    }
}
