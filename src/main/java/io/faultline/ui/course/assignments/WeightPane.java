package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H4;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.Assignments;
import io.faultline.course.assignments.Assignment;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.Told;
import io.faultline.ui.field.FigureField;
import io.faultline.ui.field.FormField;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;

/// Shows and edits the weight of an assignment in the class total.
final class WeightPane extends Section {

    private final Assignments assignments;
    private final Assignment given;
    private final boolean editable;

    WeightPane(Assignments assignments, Assignment given, boolean editable) {
        this.assignments = assignments;
        this.given = given;
        this.editable = editable;
        addClassName("terms-pane");
        show();
    }

    /// Returns the field for a weight, as both a new and an existing assignment have it.
    static FigureField field(BigDecimal weight) {
        var field = new FigureField("Weight", 0, 1_000).withDecimals(3);
        field.setHelperText("Relative to the other assignments; 0: does not count toward the total");
        field.need("Enter a weight, such as 1.");
        field.addClassName("weight-field");
        field.show(weight);
        return field;
    }

    private void show() {
        removeAll();
        var summary = new Span(summary());
        summary.addClassName("s");
        var head = new Div(new H4("Weight"), summary);
        head.addClassName("group-head");
        if (editable) {
            var edit = new NativeButton("Edit weight…", _ -> edit());
            edit.addClassNames("btn", "small");
            head.add(edit);
        }
        add(head);
    }

    private String summary() {
        BigDecimal total = assignments.of(given.classId()).stream()
                .map(Assignment::weight)
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        if (given.weight().signum() == 0 || total.signum() == 0) {
            return "0 · does not count toward the total";
        }
        BigDecimal percent = given.weight().movePointRight(2).divide(total, 1, RoundingMode.HALF_UP);
        return Count.points(given.weight()) + " · " + Count.points(percent) + "% of all weights in this class";
    }

    private void edit() {
        removeAll();
        FigureField weight = field(given.weight());
        var told = new Told();
        var save = new NativeButton(
                "Save weight",
                _ -> FormField.faults(weight)
                        .or(() -> assignments.changeWeights(
                                given.classId(),
                                Map.of(given.id(), weight.read().orElseThrow())))
                        .ifPresentOrElse(why -> told.refuse("Nothing was changed.", why), () -> {
                            Said.done("The weight was saved.");
                            Desk.again();
                        }));
        save.addClassNames("btn", "primary");
        var cancel = new NativeButton("Cancel", _ -> show());
        cancel.addClassName("btn");
        var acts = new Div(save, cancel);
        acts.addClassName("act");
        add(weight, told, acts);
        weight.focus();
    }
}
