package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H4;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.Assignments;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.assignments.Dates;
import io.faultline.ui.course.DateLine;
import io.faultline.ui.course.DatePicture;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.GivenWords;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.Told;
import io.faultline.ui.field.FormField;
import io.faultline.ui.shell.LocalTimes;
import java.time.Instant;

/// The dates of an assignment, and the way to other ones.
final class DatesPane extends Section {

    private static final String UNCHANGED = "Nothing was changed.";

    private final Assignments assignments;
    private final Assignment given;
    private final LocalTimes times;
    private final Instant now;
    private final boolean editable;
    private final Div content = new Div();

    DatesPane(Assignments assignments, Assignment given, LocalTimes times, Instant now, boolean editable) {
        this.assignments = assignments;
        this.given = given;
        this.editable = editable;
        this.times = times;
        this.now = now;
        addClassName("dates-pane");
        add(content);
        show();
    }

    private void show() {
        content.removeAll();
        var due = new Span(GivenWords.due(given.dates(), given.late(), now));
        due.addClassNames("s", "due");
        var zone = new Span("Times in "
                + times.zoneWords(given.dates().dueAt().orElse(given.dates().opensAt())));
        zone.addClassNames("dim", "xs");
        var change = new NativeButton("Edit dates…", _ -> edit());
        change.addClassNames("btn", "small");
        change.setVisible(editable);
        var head = new Div(new H4("Dates"), due, zone, change);
        head.addClassName("group-head");
        content.add(head, new DatePicture(DateLine.of(given.dates(), given.late(), times, now)));
    }

    private void edit() {
        content.removeAll();
        var fields = new DateFields(times, now);
        fields.late(given.late());
        fields.set(given.dates());
        var told = new Told();
        var keep = new NativeButton("Save dates", _ -> keep(fields, told));
        keep.addClassNames("btn", "primary");
        var leave = new NativeButton("Cancel", _ -> show());
        leave.addClassName("btn");
        var hint = new Span(
                "Late penalties are recalculated for all learners, including those who have already submitted.");
        hint.addClassNames("dim", "s");
        var acts = new Div(keep, leave, hint);
        acts.addClassName("act");
        content.add(new H4("Dates"), fields, told, acts);
    }

    private void keep(DateFields fields, Told told) {
        FormField.faults(fields.fields())
                .ifPresentOrElse(
                        why -> told.refuse(UNCHANGED, why), () -> fields.dates().ifPresent(dates -> keep(dates, told)));
    }

    private void keep(Dates dates, Told told) {
        switch (assignments.changeDates(given.id(), dates)) {
            case AssignmentResult.Done _ -> {
                Said.done("The dates were saved.");
                Desk.again();
            }
            case AssignmentResult.Refused(var why) -> told.refuse(UNCHANGED, why);
        }
    }
}
