package io.faultline.ui.course;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H4;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.account.person.Person;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.grades.FinalExamResult;
import io.faultline.course.grades.GradeCell;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// One learner's result in a final exam, with links to the score sheets of the parts.
@NullMarked
public final class FinalExamPane extends Section {

    public FinalExamPane(CourseClass courseClass, FinalExamResult result) {
        addClassName("sheet-pane");
        Person learner = result.learner().person();
        getElement().setAttribute("aria-label", "Result of " + learner.name());
        var close =
                new Anchor(Desk.path(courseClass, "assignments", result.exam().id()), "Close");
        close.addClassNames("btn", "small");
        close.setAriaLabel("Close result");
        var space = new Span();
        space.addClassName("grow");
        var head = new Div(new H4(learner.name()), space, close);
        head.addClassName("sheet-head");
        add(
                head,
                new FinalExamSummary(
                        result,
                        part -> Optional.of(Desk.path(
                                        courseClass,
                                        "assignments",
                                        part.assignment().id(),
                                        learner.id().value()))
                                .filter(_ -> part.cell().status() != GradeCell.Status.WITHDRAWN)));
    }
}
