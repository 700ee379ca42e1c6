package io.faultline.workbench;

import io.faultline.grading.Answered;
import io.faultline.grading.HealthResult;
import io.faultline.grading.HintBought;
import io.faultline.grading.Score;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Guard;
import io.faultline.lab.Lab;
import io.faultline.lab.Question;
import io.faultline.lab.Sentence;
import io.faultline.lab.TaskEvidence;
import io.faultline.lab.Tense;
import java.util.List;
import java.util.Optional;

/// Copies of checks and results without answers, points and feedback. [Disclosure] decides when they are used.
final class ExamRedaction {
    private static final Sentence NO_FEEDBACK = Sentence.of("");
    private static final Tense.Never NO_CONDITION = new Tense.Never(List.of());

    private ExamRedaction() {}

    /// Keeps the ID and the possible points of a check, so that totals are the same as after the exam.
    ///
    /// @param hidden whether its task is hidden
    static Check check(Check check, boolean hidden) {
        Tense tense = check.question()
                .<Tense>map(asked -> new Tense.Answer(question(asked, hidden), new Tense.Judge.ByPerson(List.of())))
                .or(() -> check.tense() instanceof Tense.Acceptance tests && !hidden
                        ? Optional.of(tests.redacted())
                        : Optional.empty())
                .orElse(check.tense().isDeed() ? new Tense.Happened(List.of()) : NO_CONDITION);
        return new Check(
                check.id(),
                check.step(),
                check.points(),
                tense,
                NO_FEEDBACK,
                NO_FEEDBACK,
                "",
                "",
                check.isPrediction() ? check.ledger() : List.of(), // views hide their forecasts by these topics
                "",
                TaskEvidence.NONE,
                check.line());
    }

    private static Question question(Question asked, boolean hidden) {
        Optional<Question.Lock> lock = asked.lock().map(_ -> new Question.Lock("", List.of()));
        return hidden
                ? new Question(asked.kind(), "", "", List.of(), asked.least(), asked.tries(), lock)
                : new Question(
                        asked.kind(), asked.ask(), asked.unit(), asked.options(), asked.least(), asked.tries(), lock);
    }

    static Guard guard(Guard guard) {
        return new Guard(
                guard.id(),
                guard.rule(),
                NO_CONDITION,
                NO_FEEDBACK,
                guard.penalty(),
                guard.voids(),
                guard.outage(),
                guard.line());
    }

    /// Keeps the learner's answers and which steps are complete.
    static Sheet sheet(Lab lab, Sheet sheet) {
        return new Sheet(
                sheet.verdicts().stream()
                        .map(verdict -> verdict(verdict, isMissedPrediction(lab, sheet, verdict)))
                        .toList(),
                sheet.guards().stream().map(guard -> verdict(guard, false)).toList(),
                sheet.hints().stream().filter(HintBought::isWrongRepair).toList(),
                sheet.answers().stream().map(ExamRedaction::answer).toList(),
                sheet.open(),
                sheet.done(),
                List.of(),
                sheet.passable(),
                sheet.skipped(),
                sheet.handedIn(),
                score(sheet.score()),
                score(sheet.passing()),
                HealthResult.NONE);
    }

    /// Its message says only that the event has already happened.
    private static boolean isMissedPrediction(Lab lab, Sheet sheet, Verdict verdict) {
        return verdict.state() == Verdict.State.OPEN
                && !verdict.seen().isEmpty()
                && lab.check(verdict.checkId()).filter(Check::isPrediction).isPresent()
                && sheet.answer(verdict.checkId()).filter(Answered::isGiven).isEmpty();
    }

    private static Verdict verdict(Verdict verdict, boolean keepsMessage) {
        Verdict.State state = verdict.state().costsNothing() ? verdict.state() : Verdict.State.OPEN;
        return new Verdict(verdict.checkId(), state, keepsMessage ? verdict.seen() : "", null, 0, "", "");
    }

    static Answered answer(Answered answer) {
        return new Answered(
                answer.checkId(),
                answer.given(),
                answer.at(),
                answer.locked(),
                answer.triesLeft(),
                "",
                answer.carriedAt());
    }

    private static Score score(Score score) {
        return new Score(0, score.possible(), 0, 0, false);
    }
}
