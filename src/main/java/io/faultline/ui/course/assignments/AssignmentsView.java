package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import io.faultline.account.person.Role;
import io.faultline.course.Assignments;
import io.faultline.course.Attendance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.Turnout;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.DeskLayout;
import io.faultline.ui.course.Nothing;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.units.Plural;
import io.faultline.workbench.library.Labs;
import jakarta.annotation.security.RolesAllowed;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The assignments of a class: the current and upcoming ones by due date, then the closed ones, the latest first.
@Route(value = Desk.OF_CLASS + "/assignments", layout = DeskLayout.class)
@PageTitle("Assignments · Faultline")
@RolesAllowed(Role.INSTRUCTORS)
class AssignmentsView extends Div implements BeforeEnterObserver {

    private static final Turnout NOBODY = new Turnout(0, 0, 0);

    private final Desk desk;
    private final Assignments assignments;
    private final Attendance attendance;
    private final Labs labs;
    private final InstantSource clock;

    AssignmentsView(Desk desk, Assignments assignments, Attendance attendance, Labs labs, InstantSource clock) {
        this.labs = labs;
        this.desk = desk;
        this.assignments = assignments;
        this.attendance = attendance;
        this.clock = clock;
        addClassNames("page", "assignments");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        var one = desk.classAt(event);
        var given = assignments.of(one.id());
        boolean editable = desk.allows(one, ClassPermission.MANAGE);
        if (given.isEmpty()) {
            String none = "This class has no assignments yet.";
            add(editable ? new Nothing(none, actions(one, true)) : new Nothing(none));
            return;
        }
        var times = LocalTimes.ofBrowser();
        var now = clock.instant();
        var turnouts = attendance.turnouts(one.id());
        var zone = new Span("Times in " + times.zoneWords(now));
        zone.addClassNames("dim", "xs");
        var grow = new Span();
        grow.addClassName("grow");
        var tools = new Div(new H3(Plural.of(given.size(), "assignment", "assignments")), zone, grow);
        if (editable) {
            tools.add(actions(one, false));
        }
        tools.addClassName("desk-tools");
        var list = new UnorderedList();
        list.addClassName("givens");
        inListOrder(given, now)
                .forEach(assignment -> list.add(new ListItem(new AssignmentCard(
                        one,
                        assignment,
                        turnouts.getOrDefault(assignment.id(), NOBODY),
                        needsLabUpdate(assignment),
                        times,
                        now))));
        add(tools, list);
    }

    private boolean needsLabUpdate(Assignment assignment) {
        return (assignment.isFinalExam() ? assignments.partsOf(assignment.id()) : List.of(assignment))
                .stream()
                        .anyMatch(one ->
                                labs.isUnplayable(one.lab().id(), one.lab().hash()));
    }

    private static List<Assignment> inListOrder(List<Assignment> all, Instant now) {
        var current = all.stream()
                .filter(one -> !one.dates().isClosed(now))
                .sorted(Comparator.comparing(one -> one.dates().deadline().orElse(Instant.MAX)));
        var closed = all.reversed().stream().filter(one -> one.dates().isClosed(now));
        return Stream.concat(current, closed).toList();
    }

    private Div actions(CourseClass one, boolean empty) {
        var course = new Anchor(NewAssignmentView.coursePath(one), NewAssignmentView.courseAction(labs) + "…");
        course.addClassName("btn");
        var fresh = new Anchor(Desk.path(one, "assignments", "new"), "New assignment…");
        fresh.addClassName("btn");
        (empty && !labs.course().isEmpty() ? course : fresh).addClassName("primary");
        var actions = new Div(course, fresh);
        actions.addClassName("act");
        return actions;
    }
}
