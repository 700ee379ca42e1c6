package io.faultline.ui.course.live;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.DetachEvent;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.shared.Registration;
import io.faultline.account.person.Role;
import io.faultline.course.Assignments;
import io.faultline.course.AttemptReports;
import io.faultline.course.Attendance;
import io.faultline.course.administration.Courses;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.Presence;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.exams.MakeUpExams;
import io.faultline.course.live.Announcements;
import io.faultline.course.live.ClassActivities;
import io.faultline.course.live.HelpRequests;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.DeskLayout;
import io.faultline.ui.course.Nothing;
import jakarta.annotation.security.RolesAllowed;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Who of a class is here, how far, and who is stuck. The browser asks once a second; an answer carries only
/// what changed.
@Route(value = Desk.TEACH + "/:" + Desk.CLASS + "?" + Desk.NUMBER, layout = DeskLayout.class)
@PageTitle("Live · Faultline")
@RolesAllowed(Role.INSTRUCTORS)
@StyleSheet("live-class.css")
class LiveView extends Div implements BeforeEnterObserver {

    private static final int EACH_SECOND = 1_000;

    private final Desk desk;
    private final Courses courses;
    private final Assignments assignments;
    private final Attendance attendance;
    private final LiveGrades grades;
    private final LabMinutes minutes;
    private final MakeUpExams makeUps;
    private final ClassActivities activities;
    private final Announcements announcements;
    private final HelpRequests requests;
    private final InstantSource clock;
    private @Nullable LivePane shown;
    private @Nullable Registration polling;

    LiveView(
            Desk desk,
            Courses courses,
            Assignments assignments,
            Attendance attendance,
            AttemptReports reports,
            LabMinutes minutes,
            MakeUpExams makeUps,
            ClassActivities activities,
            Announcements announcements,
            HelpRequests requests,
            InstantSource clock) {
        this.desk = desk;
        this.courses = courses;
        this.assignments = assignments;
        this.attendance = attendance;
        this.grades = new LiveGrades(reports);
        this.minutes = minutes;
        this.makeUps = makeUps;
        this.activities = activities;
        this.announcements = announcements;
        this.requests = requests;
        this.clock = clock;
        addClassName("live");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        shown = null;
        desk.find(event)
                .ifPresentOrElse(
                        one -> show(one, LiveChoice.read(event.getLocation().getQueryParameters())),
                        () -> add(
                                new Nothing(
                                        "You have no classes yet. Select New class, then share the class code with your learners.")));
    }

    private void show(CourseClass one, LiveChoice choice) {
        var messages = new MessagesPane(one, courses, announcements, requests);
        shown = new LivePane(one, assignments.withParts(one.id()), choice, messages, this::refresh);
        add(shown);
        refresh();
    }

    private void refresh() {
        var pane = shown;
        if (pane == null) {
            return;
        }
        pane.linkExams(clock.instant(), makeUps.activeExams(pane.shownClass().id()));
        var waiting = pane.refreshMessages();
        var choice = pane.choice();
        var presences = pane.watched()
                .map(assignment -> attendance.at(assignment.id()))
                .orElseGet(() -> attendance.of(pane.shownClass().id()));
        var activity = activities.find(
                pane.shownClass().id(),
                presences.stream().map(Presence::attempt).collect(Collectors.toSet()));
        var attempts = new ArrayList<>(presences);
        if (pane.watched().isEmpty()) {
            attempts.addAll(activity.otherExamAttempts());
        }
        var room = Room.of(
                courses.roster(pane.shownClass().id()),
                attempts,
                activity,
                minutes::of,
                choice.order() == LiveChoice.Order.BY_NAME ? Room.BY_NAME : Room.STUCK_FIRST,
                clock.instant());
        pane.show(grades.applyTo(
                room.withHelpRequests(waiting, choice.order() != LiveChoice.Order.BY_NAME),
                pane.shownClass().id(),
                pane.watched().map(Assignment::id),
                clock.instant()));
    }

    @Override
    protected void onAttach(AttachEvent event) {
        event.getUI().setPollInterval(EACH_SECOND);
        polling = event.getUI().addPollListener(_ -> refresh());
    }

    @Override
    protected void onDetach(DetachEvent event) {
        event.getUI().setPollInterval(-1);
        if (polling != null) {
            polling.remove();
            polling = null;
        }
    }
}
