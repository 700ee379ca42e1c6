package io.faultline.ui.course;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.course.exams.EndingAttempt;
import io.faultline.ui.exam.DurationText;
import io.faultline.units.Plural;
import java.util.List;

/// Names the running attempts that a change would end.
public final class EndingAttemptList extends Div {

    /// Creates the list, which is hidden if it is empty.
    public EndingAttemptList(List<EndingAttempt> attempts) {
        addClassName("ending-attempts");
        boolean several =
                attempts.stream().map(EndingAttempt::assignment).distinct().count() > 1;
        var list = new UnorderedList();
        list.getElement().setAttribute("tabindex", "0").setAttribute("aria-label", "Attempts in progress");
        attempts.forEach(attempt -> list.add(new ListItem(describe(attempt, several))));
        add(list);
        setVisible(!attempts.isEmpty());
    }

    /// Makes a change at once if it ends no attempt, and otherwise only after a confirmation.
    public static void confirm(List<EndingAttempt> attempts, Runnable change) {
        if (attempts.isEmpty()) {
            change.run();
            return;
        }
        var content = new Div(
                new Paragraph("An attempt that ends is submitted as it is, and cannot be reopened."),
                new EndingAttemptList(attempts));
        var question = new Question(
                "End " + Plural.of(attempts.size(), "attempt") + " in progress?",
                content,
                "Cancel",
                attempts.size() == 1 ? "Save and end attempt" : "Save and end attempts",
                change);
        question.addClassName("question");
        question.open();
    }

    private static String describe(EndingAttempt attempt, boolean withAssignment) {
        return attempt.learner()
                + (withAssignment ? ", “" + attempt.assignment() + "”" : "")
                + (attempt.after().isZero() ? ": ends now" : ": ends in " + DurationText.of(attempt.after()))
                + attempt.before()
                        .map(left -> " instead of in " + DurationText.of(left))
                        .orElse("");
    }
}
