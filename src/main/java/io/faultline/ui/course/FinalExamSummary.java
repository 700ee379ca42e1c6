package io.faultline.ui.course;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.course.grades.FinalExamResult;
import io.faultline.course.grades.GradeCell;
import io.faultline.ui.fabric.Glyph;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// A learner's result in a final exam: the points, the outcome, the parts and the subjects.
@NullMarked
public final class FinalExamSummary extends Div {

    /// Creates the summary.
    ///
    /// @param linkOf returns the address of the details of a part, if it has any
    public FinalExamSummary(FinalExamResult result, Function<FinalExamResult.Part, Optional<String>> linkOf) {
        addClassName("final-exam-summary");
        GradeCell cell = result.cell();
        var total = new Div();
        total.addClassName("sheet-figure");
        cell.points().or(cell::countedPoints).ifPresent(points -> {
            var figure = new Span(Count.points(points));
            figure.addClassName("count");
            total.add(figure, new Span("of " + result.exam().lab().possible() + " points"));
        });
        var style = StatusStyle.of(cell.status(), cell.outcome());
        var outcome =
                new Span(new Glyph(style.mark()), new Span(result.outcome().label()));
        outcome.setClassName("st " + style.tone());
        total.add(outcome);
        add(total);
        result.unscaledPoints().ifPresent(unscaled -> {
            var reason = new Paragraph("By their shares, the parts give " + Count.points(unscaled)
                    + " points. The build is essential, so they are scaled to stay below the pass mark.");
            reason.addClassNames("dim", "s");
            add(reason);
        });
        var parts = new UnorderedList();
        for (FinalExamResult.Part part : result.parts()) {
            String title = part.assignment().title();
            String points = part.cell()
                    .points()
                    .map(earned ->
                            Count.pointsOf(earned, part.assignment().lab().possible()))
                    .orElse(part.cell().status().label());
            parts.add(new ListItem(
                    linkOf.apply(part)
                            .<Component>map(path -> new Anchor(path, title))
                            .orElseGet(() -> new Span(title)),
                    new Span(": " + points + (part.cell().status() == GradeCell.Status.TO_GRADE ? " so far" : "")
                            + (part.overridden() ? ", set by the instructor" : ""))));
        }
        add(parts, new SubjectTable(result));
    }
}
