package io.faultline.workbench.live;

import io.faultline.grading.Answered;
import io.faultline.grading.Sheet;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Question;
import io.faultline.lab.reader.SubmittedRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Decides which drafts become answers when an attempt is submitted automatically.
final class DraftAnswers {

    private DraftAnswers() {}

    /// Returns the texts of the journal lines, in the order of the lab.
    ///
    /// @param drafts by check
    static List<String> select(Lab lab, Sheet sheet, Map<String, String> drafts) {
        List<String> lines = new ArrayList<>();
        for (Check check : lab.checks()) {
            String draft = drafts.getOrDefault(check.id(), "").strip();
            String saved = sheet.answer(check.id()).map(Answered::given).orElse("");
            if (!draft.isEmpty()
                    && check.question()
                            .filter(asked -> counts(asked, draft, saved))
                            .isPresent()) {
                lines.add(check.id() + "=" + draft);
            }
        }
        return lines;
    }

    /// Returns whether a draft at this check can take the place of a saved answer.
    static boolean canReplaceAnswer(Lab lab, String check) {
        return lab.check(check)
                .flatMap(Check::question)
                .filter(question -> question.kind() == Question.Kind.TEXT)
                .isPresent();
    }

    /// A changed number or choice can cost points, so only the learner may confirm it.
    private static boolean counts(Question question, String draft, String saved) {
        return switch (question.kind()) {
            case TEXT -> !draft.equals(saved) && SubmittedRecord.ownLength(draft) >= question.least();
            case NUMBER, CHOICE -> saved.isEmpty();
        };
    }
}
