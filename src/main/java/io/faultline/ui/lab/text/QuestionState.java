package io.faultline.ui.lab.text;

import io.faultline.grading.Answered;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import io.faultline.lab.MarkingRules;
import io.faultline.lab.Question;
import io.faultline.ui.lab.words.Moments;
import io.faultline.ui.verdict.Telling;
import java.time.LocalTime;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// How a question stands for whoever is asked.
///
/// @param answered what was said so far
/// @param judged   what came of it may be told
/// @param note     what to know about it now; may be empty
/// @param lockedAt time of day from which it could not be changed; empty while it can
record QuestionState(Phase phase, Answered answered, boolean judged, String note, String lockedAt) {

    /// Replaces feedback that may not be shown yet.
    private static final String WRONG_ANSWER = "Incorrect.";

    /// What can be done about it.
    enum Phase {
        /// Its step has not begun.
        WAITS,
        ASKS,
        /// Answered, and it can be changed.
        KEPT,
        /// Answered, and it was not right: there are tries left.
        AGAIN,
        /// Nothing any more.
        OVER;

        boolean takesAnswers() {
            return this == ASKS || this == KEPT || this == AGAIN;
        }
    }

    static QuestionState of(
            Check check,
            Question question,
            MarkingRules rules,
            Sheet sheet,
            Telling telling,
            Optional<LocalTime> startsAt) {
        Answered answered =
                sheet.answer(check.id()).orElse(new Answered(check.id(), "", null, null, question.tries(), ""));
        Verdict verdict = sheet.verdict(check.id()).orElse(null);
        boolean judged = telling.ticks() && verdict != null && verdict.state() != Verdict.State.OPEN;
        String locked = time(answered.locked(), startsAt);
        String seen = verdict == null ? "" : verdict.seen();
        boolean costless = verdict != null && verdict.state().costsNothing();
        if (costless || answered.isLocked() || sheet.handedIn()) {
            String told = judged && (telling.seen() || costless) ? seen : "";
            boolean comes = telling.ticks() && !judged && !sheet.handedIn() && question.isPrediction();
            String unanswered = sheet.skipped().contains(check.id())
                    ? "Skipped."
                    : "Not answered" + (locked.isEmpty() ? "." : " before the event happened.");
            String pending = sheet.done().contains(check.step())
                    ? "This is graded if you do the skipped task."
                    : "It is compared with the outcome at the end of this step.";
            String note = answered.isGiven() || costless ? (comes && told.isEmpty() ? pending : told) : unanswered;
            return new QuestionState(Phase.OVER, answered, judged, note, locked);
        }
        Phase phase = phase(check, question, rules, answered, sheet);
        String note = switch (phase) {
            case WAITS -> "You can answer when this step starts.";
            case ASKS ->
                question.isPrediction() && !seen.isEmpty()
                        ? seen
                        : check.isPrediction() && rules.hasFinalPredictions()
                                ? finalPrediction(check)
                                : before(check, question, answered.triesLeft(), telling);
            case KEPT ->
                (answered.isCarried(answered.at())
                                ? "Saved in an earlier try. "
                                : "Saved" + at(time(answered.at(), startsAt)) + ". ")
                        + until(question);
            case AGAIN -> again(check, question, answered, telling, seen);
            case OVER -> "";
        };
        return new QuestionState(phase, answered, judged, note, locked);
    }

    /// Returns the label beside the lock; empty while the answer can be changed.
    String lockLabel() {
        if (answered.isCarried(answered.locked())) {
            return "from an earlier try";
        }
        return lockedAt.isEmpty() ? "" : "locked " + lockedAt;
    }

    private static Phase phase(Check check, Question question, MarkingRules rules, Answered answered, Sheet sheet) {
        boolean started = sheet.open().contains(check.step()) || sheet.done().contains(check.step());
        if (!started && !rules.acceptsEarlyAnswer(check)) {
            return Phase.WAITS;
        }
        if (!answered.isGiven()) {
            return Phase.ASKS;
        }
        return question.isPrediction() || question.kind() == Question.Kind.TEXT ? Phase.KEPT : Phase.AGAIN;
    }

    private static String finalPrediction(Check check) {
        return "A saved prediction is final." + (check.points() == 0 ? " This one carries no points." : "");
    }

    private static String before(Check check, Question question, int tries, Telling telling) {
        if (question.isPrediction() || question.kind() == Question.Kind.TEXT) {
            return until(question);
        }
        if (tries == 1) {
            return "You have one try.";
        }
        String worth = IntStream.iterate(tries, left -> left > 0, left -> left - 1)
                .mapToObj(left -> Integer.toString(worth(check, question, left)))
                .collect(Collectors.joining(", "));
        return "You have " + tries + " tries. "
                + (telling.ticks() ? "Points per try: " + worth + "." : "Each try is worth fewer points.");
    }

    static String until(Question question) {
        return question.kind() == Question.Kind.TEXT
                ? "In an assignment, your instructor grades this answer. You can change it until you submit the lab."
                : "You can change your prediction until the event happens.";
    }

    private static String again(Check check, Question question, Answered answered, Telling telling, String seen) {
        int left = answered.triesLeft();
        if (!telling.ticks()) {
            return "Saved. You can change your answer for fewer points.";
        }
        String said = telling.seen() && !seen.isEmpty() ? seen : WRONG_ANSWER;
        String next = ", worth at most " + worth(check, question, left) + " of " + check.points() + " points.";
        return said + " " + (left == 1 ? "One try is left" : left + " tries are left")
                + (left == 1 ? next : next.replace(", worth", ", the next worth"));
    }

    /// What the next try can still earn.
    private static int worth(Check check, Question question, int left) {
        return Math.round((float) left / question.tries() * check.points());
    }

    private static String at(String time) {
        return time.isEmpty() ? "" : " at " + time;
    }

    /// Empty where no time passes.
    private static String time(@Nullable SimTime at, Optional<LocalTime> startsAt) {
        return at == null
                ? ""
                : startsAt.map(from -> Moments.timeOfDay(at, from)).orElse("");
    }
}
