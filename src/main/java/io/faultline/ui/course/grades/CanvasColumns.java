package io.faultline.ui.course.grades;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.course.Assignments;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.classes.CourseClass;

/// Which column of Canvas each assignment goes to. Without a number Canvas makes a new column.
final class CanvasColumns extends Div {

    CanvasColumns(Assignments assignments, CourseClass one, Runnable changed) {
        addClassName("canvas-columns");
        var says = new Paragraph("Canvas matches columns by assignment ID, the last number in the assignment's URL. "
                + "Without an ID, it creates a new column.");
        says.addClassNames("dim", "s");
        add(says);
        assignments.of(one.id()).forEach(given -> add(field(assignments, given, changed)));
    }

    private static TextField field(Assignments assignments, Assignment given, Runnable changed) {
        var number = new TextField(given.title());
        number.setValue(given.canvasId());
        number.setPlaceholder("Canvas ID");
        number.setManualValidation(true);
        number.addValueChangeListener(event -> {
            switch (assignments.linkCanvas(given.id(), event.getValue())) {
                case AssignmentResult.Done _ -> number.setInvalid(false);
                case AssignmentResult.Refused(var why) -> {
                    number.setErrorMessage(why);
                    number.setInvalid(true);
                }
            }
            changed.run();
        });
        return number;
    }
}
