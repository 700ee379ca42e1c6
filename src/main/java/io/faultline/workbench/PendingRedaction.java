package io.faultline.workbench;

import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Copies results without the feedback that would answer an open question. [DisclosedAttempt] decides when.
@NullMarked
final class PendingRedaction {

    private static final String WRONG_ANSWER = "Incorrect.";

    private PendingRedaction() {}

    /// Keeps all states and points.
    ///
    /// @param lab the complete lab
    /// @param readable the same lab up to its [ReadingLimit]
    static Sheet sheet(Lab lab, Lab readable, Sheet sheet) {
        List<Verdict> verdicts = sheet.verdicts().stream()
                .map(verdict -> lab.check(verdict.checkId())
                        .map(check -> redact(check, verdict, readable))
                        .orElse(verdict))
                .toList();
        return verdicts.equals(sheet.verdicts()) ? sheet : sheet.withVerdicts(verdicts);
    }

    private static Verdict redact(Check check, Verdict verdict, Lab readable) {
        if (readable.step(check.step()).orElseThrow().withholds(check.id())) {
            return withFeedback(verdict, "");
        }
        if (verdict.state() != Verdict.State.OPEN || !Disclosure.isGradedQuestion(check)) {
            return verdict;
        }
        boolean reveals = !check.isPrediction()
                && check.failRevealsAnswer()
                && !verdict.seen().isEmpty();
        return withFeedback(verdict, reveals ? WRONG_ANSWER : verdict.seen());
    }

    private static Verdict withFeedback(Verdict verdict, String seen) {
        return new Verdict(
                verdict.checkId(),
                verdict.state(),
                seen,
                verdict.at(),
                verdict.points(),
                "",
                "",
                verdict.wasUndone() ? "" : null);
    }
}
