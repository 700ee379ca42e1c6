package io.faultline.workbench;

import io.faultline.grading.Answered;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Sentence;
import io.faultline.lab.Tense;
import io.faultline.workbench.model.CheckStanding;
import java.util.List;

/// Copies of questions and results without the correct answers. They keep all points, and the feedback on answers
/// that were correct. [Disclosure] decides when they are used.
public final class AnswerRedaction {
    private static final String HIDDEN = "The correct answer is hidden while you have a graded attempt left.";
    private static final Sentence NO_FEEDBACK = Sentence.of("");

    private AnswerRedaction() {}

    /// Returns the stored feedback of a check, or an empty text if it could name the correct answer.
    ///
    /// @param answer what the learner answered; empty for a task
    public static String storedFeedback(Verdict.State state, String answer, String feedback) {
        return answer.isEmpty() || state == Verdict.State.PASSED || state.costsNothing() ? feedback : "";
    }

    static Check check(Check check) {
        if (!Disclosure.isGradedQuestion(check)) {
            return check;
        }
        var withoutKey = new Tense.Answer(check.question().orElseThrow(), new Tense.Judge.ByPerson(List.of()));
        return new Check(
                check.id(),
                check.step(),
                check.points(),
                withoutKey,
                NO_FEEDBACK,
                NO_FEEDBACK,
                "",
                check.read(),
                check.ledger(),
                check.timing(),
                check.evidence(),
                check.line());
    }

    static Sheet sheet(Lab lab, Sheet sheet) {
        return new Sheet(
                sheet.verdicts().stream()
                        .map(verdict -> verdict(lab, sheet, verdict))
                        .toList(),
                sheet.guards(),
                sheet.hints(),
                sheet.answers().stream()
                        .map(answer -> isCorrect(sheet, answer) ? answer : ExamRedaction.answer(answer))
                        .toList(),
                sheet.open(),
                sheet.done(),
                sheet.hinting(),
                sheet.passable(),
                sheet.skipped(),
                sheet.handedIn(),
                sheet.score(),
                sheet.passing(),
                sheet.health());
    }

    /// A correct answer at a later try earns only a part of the points.
    private static boolean isCorrect(Sheet sheet, Answered answer) {
        return answer.isGiven()
                && (answer.given().equals(answer.truth())
                        || sheet.verdict(answer.checkId())
                                .filter(verdict -> verdict.state() == Verdict.State.PASSED)
                                .isPresent());
    }

    private static Verdict verdict(Lab lab, Sheet sheet, Verdict verdict) {
        Check check = lab.check(verdict.checkId())
                .filter(Disclosure::isGradedQuestion)
                .orElse(null);
        Answered answer = sheet.answer(verdict.checkId()).orElse(null);
        if (check == null || answer == null) {
            return verdict;
        }
        boolean correct = isCorrect(sheet, answer);
        return new Verdict(
                verdict.checkId(),
                verdict.state(),
                correct || !answer.isGiven() ? verdict.seen() : feedback(check, verdict),
                verdict.at(),
                verdict.points(),
                correct ? check.why() : "",
                verdict.read());
    }

    private static String feedback(Check check, Verdict verdict) {
        return switch (verdict.state()) {
            case PASSED, WAITING, NOT_GRADABLE, NOT_MODELLED, LAPSED -> verdict.seen();
            // The author wrote this feedback as help for the next try.
            case OPEN -> check.isPrediction() || !check.failRevealsAnswer() ? verdict.seen() : "Incorrect.";
            case PARTLY -> "Partial credit. " + HIDDEN;
            case FAILED -> "Incorrect. " + HIDDEN;
        };
    }

    static CheckStanding standing(CheckStanding check) {
        return new CheckStanding(
                check.attempt(),
                check.check(),
                check.state(),
                check.points(),
                check.possible(),
                check.at(),
                storedFeedback(check.state(), check.answer(), check.seen()),
                check.answer());
    }
}
