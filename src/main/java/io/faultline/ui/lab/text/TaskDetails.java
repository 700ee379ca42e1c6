package io.faultline.ui.lab.text;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.ui.verdict.CheckState;
import io.faultline.ui.verdict.ReadMore;
import io.faultline.ui.verdict.Telling;
import java.util.List;

/// What the checks of a task observed, their points and why they matter, as far as the mode reveals it.
final class TaskDetails extends NativeDetails {
    private final Div content = new Div();
    private final Lab lab;
    private final String title;

    /// Creates closed details.
    ///
    /// @param title the plain wording of the task
    TaskDetails(Lab lab, String title) {
        this.lab = lab;
        this.title = title;
        addClassName("task-details");
        content.addClassName("task-seen");
        setSummaryText("Status and points");
        setContent(content);
    }

    void showTests(List<String> results) {
        content.removeAll();
        results.forEach(text -> content.add(new Paragraph(text)));
    }

    void show(List<Verdict> verdicts, Telling telling) {
        content.removeAll();
        if (telling.ticks()) {
            verdicts.forEach(verdict -> add(lab.check(verdict.checkId()).orElseThrow(), verdict, telling));
        } else {
            content.add(new Paragraph("The result appears after you submit the lab."));
        }
    }

    private void add(Check check, Verdict verdict, Telling telling) {
        Span worth =
                new Span(check.points() == 0 ? "No points" : verdict.points() + " of " + check.points() + " points");
        worth.addClassNames("num", "faint");
        if (verdict.seen().isEmpty() && check.isAcceptance()) {
            content.add(new Paragraph(new Span("Tested at submission. "), worth));
            return;
        }
        Paragraph state = new Paragraph(CheckState.of(verdict.state()).sign(), new Span(" "), worth);
        if (!telling.seen()) {
            content.add(state);
            return;
        }
        Paragraph reason = new Paragraph(feedback(check, verdict));
        reason.addClassName("task-reason");
        content.add(reason, state);

        String why = telling.why(check, verdict);
        if (!why.isEmpty()) {
            content.add(new Paragraph(why));
        }
        if (!verdict.read().isEmpty()) {
            content.add(new Paragraph(new ReadMore(verdict.read(), title)));
        }
    }

    private static String feedback(Check check, Verdict verdict) {
        if (verdict.seen().isEmpty()) {
            return check.isPrediction()
                    ? "Not graded yet."
                    : check.isSkippable() || check.question().isPresent()
                            ? "Not done yet."
                            : "Met so far. This is graded when the step is complete.";
        }
        return verdict.seen();
    }
}
