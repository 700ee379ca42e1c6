package io.faultline.ui.lab;

import io.faultline.grading.Answered;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import io.faultline.ui.verdict.Asking;
import io.faultline.ui.verdict.TaskWords;
import java.util.List;

/// What is left undone when somebody wants to hand in.
///
/// @param steps     titles of steps that are not done
/// @param questions that nobody has answered, as they are asked
/// @param undone    tasks that no longer hold; the sheet of an exam does not show them
record OpenWork(List<String> steps, List<String> questions, List<String> undone) {

    static OpenWork of(Lab lab, Sheet sheet) {
        return new OpenWork(
                lab.steps().stream()
                        .filter(step -> !sheet.done().contains(step.id()))
                        .map(Step::title)
                        .toList(),
                lab.checks().stream()
                        .filter(check -> !TaskWords.isHidden(lab, check))
                        .filter(check -> sheet.answer(check.id())
                                .filter(answered -> !isOver(answered))
                                .isPresent())
                        .flatMap(check -> check.question().stream()
                                .map(question -> Asking.where(lab, check.id()) + question.ask()))
                        .toList(),
                lab.checks().stream()
                        .filter(check -> sheet.verdict(check.id())
                                .filter(Verdict::wasUndone)
                                .isPresent())
                        .map(check -> TaskWords.plain(TaskWords.html(lab, check)))
                        .distinct()
                        .toList());
    }

    private static boolean isOver(Answered answered) {
        return answered.isGiven() || answered.isLocked();
    }

    boolean isNothing() {
        return steps.isEmpty() && questions.isEmpty() && undone.isEmpty();
    }
}
