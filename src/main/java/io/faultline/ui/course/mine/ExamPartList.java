package io.faultline.ui.course.mine;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.assignments.MyAssignment;
import io.faultline.course.grades.ReportCard;
import io.faultline.ui.course.GivenWords;
import io.faultline.ui.course.Told;
import io.faultline.ui.shell.LocalTimes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The parts of a learner's final exam, each with its time limit, its last receipt and its button.
@NullMarked
final class ExamPartList extends OrderedList {

    /// Creates the list.
    ///
    /// @param primary whether the first button is the primary button of the page
    ExamPartList(
            MyAssignment exam,
            List<ReportCard.SubmittedAttempt> submissions,
            MineServices services,
            LocalTimes times,
            boolean primary,
            Told told) {
        addClassName("exam-part-list");
        getElement().setAttribute("aria-label", "Parts of " + exam.title());
        Instant now = services.clock().instant();
        boolean first = primary;
        for (MyAssignment part : exam.parts()) {
            var limit = new Span(part.exam()
                    .timeLimit()
                    .map(time -> "time limit " + GivenWords.exactTime(time))
                    .orElse(""));
            limit.addClassNames("dim", "s");
            var receipt = new Span();
            receipt.addClassNames("dim", "xs");
            boolean outstanding = MineState.isInSitting(exam, now) && isOutstanding(part, exam);
            Optional<ReportCard.SubmittedAttempt> submitted = submissions.stream()
                    .filter(_ -> !outstanding && part.open().isEmpty())
                    .filter(one ->
                            part.tried().stream().anyMatch(tried -> tried.id().equals(one.id())))
                    .reduce((_, later) -> later);
            submitted.ifPresent(attempt -> receipt.add(
                    new Anchor(
                            "/result/" + attempt.id(),
                            "Submitted " + times.words(attempt.receipt().at(), now)),
                    new Span(", receipt " + attempt.receipt().code())));
            var action = new Div();
            MineState state = MineState.of(part, times, now);
            if (state.act().isPresent()) {
                var start = new StartButton(part, outstanding ? state.withinSitting() : state, services, times, told);
                start.setClassName("primary", first);
                first = false;
                action.add(start);
            } else if (submitted.isEmpty()) {
                action.setText(state.why());
                action.addClassNames("dim", "s");
            }
            add(new ListItem(new Div(new Span(part.title() + " "), limit), receipt, action));
        }
    }

    /// A part that has been started has used one more sitting than those that have not.
    private static boolean isOutstanding(MyAssignment part, MyAssignment exam) {
        return exam.parts().stream().anyMatch(other -> other.used() > part.used());
    }
}
