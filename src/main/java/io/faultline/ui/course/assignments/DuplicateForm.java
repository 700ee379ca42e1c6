package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H4;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.course.Assignments;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.assignments.Dates;
import io.faultline.course.classes.CourseClass;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.Told;
import io.faultline.ui.field.FormField;
import io.faultline.ui.shell.LocalTimes;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.UnaryOperator;

/// Asks for the title and dates of a copy of an assignment.
final class DuplicateForm extends Section {

    private static final String NOT_CREATED = "The copy was not created.";
    private static final String SUFFIX = " (copy)";

    private final Assignments assignments;
    private final CourseClass courseClass;
    private final Assignment source;
    private final TextField title = new TextField("Title of the copy");
    private final DateFields dates;
    private final Told told = new Told();

    DuplicateForm(Assignments assignments, CourseClass courseClass, Assignment source, Instant now) {
        this.assignments = assignments;
        this.courseClass = courseClass;
        this.source = source;
        addClassNames("terms-pane", "duplicate-form");
        LocalTimes times = LocalTimes.ofBrowser();
        title.setMaxLength(Assignments.LONGEST_TITLE);
        boolean fits = source.title().length() + SUFFIX.length() <= Assignments.LONGEST_TITLE;
        title.setValue(source.title() + (fits ? SUFFIX : ""));
        dates = new DateFields(times, now);
        dates.late(source.late());
        dates.set(proposedDates(source.dates(), times, now));
        var explanation = new Paragraph(
                "The copy has the same lab revision, settings, weight and rubrics, but no exceptions or attempts.");
        explanation.addClassNames("dim", "s");
        var create = new NativeButton("Create copy", _ -> create());
        create.addClassNames("btn", "primary");
        var cancel = new NativeButton("Cancel", _ -> removeFromParent());
        cancel.addClassName("btn");
        var acts = new Div(create, cancel);
        acts.addClassName("act");
        add(new H4("Duplicate assignment"), explanation, title, dates, told, acts);
        title.focus();
    }

    /// Shifts the dates by whole weeks into the future, so that learners cannot start the copy before it is
    /// checked.
    static Dates proposedDates(Dates dates, LocalTimes times, Instant now) {
        long weeks = 1 + Math.max(0, ChronoUnit.WEEKS.between(times.local(dates.opensAt()), times.local(now)));
        UnaryOperator<Instant> shift = time -> times.instant(times.local(time).plusWeeks(weeks));
        return new Dates(
                shift.apply(dates.opensAt()),
                dates.dueAt().map(shift),
                dates.closesAt().map(shift));
    }

    private void create() {
        FormField.faults(dates.fields())
                .or(() -> dates.dates().flatMap(Dates::fault))
                .or(() -> dates.past().refusal(source.late()))
                .ifPresentOrElse(
                        why -> told.refuse(NOT_CREATED, why),
                        () -> dates.dates().ifPresent(this::create));
    }

    private void create(Dates chosen) {
        switch (assignments.duplicate(source.id(), title.getValue(), chosen)) {
            case AssignmentResult.Done(var copy) -> {
                Said.done("“" + copy.title() + "” was created.");
                Desk.go(Desk.path(courseClass, "assignments", copy.id()));
            }
            case AssignmentResult.Refused(var why) -> told.refuse(NOT_CREATED, why);
        }
    }
}
