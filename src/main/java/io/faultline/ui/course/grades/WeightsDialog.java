package io.faultline.ui.course.grades;

import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.course.Assignments;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.grades.GradeMatrix;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.Told;
import io.faultline.ui.field.FigureField;
import io.faultline.ui.field.FormField;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Edits the weights of all assignments of a class.
final class WeightsDialog extends Dialog {

    private final Map<GradeMatrix.Column, FigureField> fields = new LinkedHashMap<>();
    private final Told told = new Told();

    WeightsDialog(Assignments assignments, CourseClass courseClass, List<GradeMatrix.Column> columns, Runnable saved) {
        addClassName("grades-dialog");
        setHeaderTitle("Weights");
        var list = new Div();
        list.addClassName("weight-fields");
        for (var column : columns) {
            var field = new FigureField(column.heading(), 0, 1_000).withDecimals(3);
            field.need("Enter a weight.");
            field.show(column.assignment().weight());
            fields.put(column, field);
            list.add(field);
        }
        var help = new Paragraph("Weights are relative: 2 counts twice as much as 1, whatever the maximum points."
                + " An assignment with weight 0 is left out of the total.");
        help.addClassNames("dim", "s");
        add(help, list, told);
        var cancel = new NativeButton("Cancel", _ -> close());
        cancel.addClassName("btn");
        var save = new NativeButton("Save weights", _ -> save(assignments, courseClass, saved));
        save.addClassNames("btn", "primary");
        getFooter().add(cancel, save);
    }

    private void save(Assignments assignments, CourseClass courseClass, Runnable saved) {
        var fault = FormField.faults(List.copyOf(fields.values()))
                .or(() -> assignments.changeWeights(courseClass.id(), changedWeights()));
        if (fault.isPresent()) {
            told.refuse("Nothing was changed.", fault.get());
            return;
        }
        close();
        Said.done("The weights were saved.");
        saved.run();
    }

    /// Unchanged weights are not sent, so that they cannot overwrite another instructor's change.
    private Map<AssignmentId, BigDecimal> changedWeights() {
        var changed = new LinkedHashMap<AssignmentId, BigDecimal>();
        fields.forEach((column, field) -> field.read()
                .filter(weight -> weight.compareTo(column.assignment().weight()) != 0)
                .ifPresent(weight -> changed.put(column.assignment().id(), weight)));
        return changed;
    }
}
