package io.faultline.ui.course.live;

import com.vaadin.flow.component.html.Span;
import io.faultline.course.AttemptReports;
import io.faultline.course.Attendance;
import io.faultline.course.CourseRoom;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.Presence;
import io.faultline.course.incidents.IncidentResults;
import io.faultline.course.live.ClassActivity;
import io.faultline.testing.Screens;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Renders the cards of Live without a server.
public final class LiveTexts {

    private LiveTexts() {}

    /// Returns the points on each learner's card, in the order of their names.
    public static List<String> points(CourseRoom room, Assignment assignment) {
        return seats(room, assignment).stream()
                .map(seat ->
                        Screens.all(new SeatCard(seat), Span.class).getLast().getText())
                .toList();
    }

    /// Returns the status on each learner's card, in the order of their names.
    public static List<String> statuses(CourseRoom room, Assignment assignment) {
        return seats(room, assignment).stream().map(Seat::says).toList();
    }

    private static List<Seat> seats(CourseRoom room, Assignment assignment) {
        Instant now = room.accounts.clock.instant();
        var presences = room.get(Attendance.class).at(assignment.id());
        var incidents = room.get(IncidentResults.class)
                .findForStaff(presences.stream().map(Presence::attempt).toList(), _ -> true);
        var activity = new ClassActivity(Set.of(), Map.of(), Map.of(), List.of(), incidents);
        var seats = Room.of(room.courses.roster(assignment.classId()), presences, activity, _ -> 0, Room.BY_NAME, now);
        return new LiveGrades(room.get(AttemptReports.class))
                .applyTo(seats, assignment.classId(), Optional.of(assignment.id()), now)
                .seats();
    }

    /// Returns the text of each learner's card, in the order of their names.
    public static List<String> cards(CourseRoom room, Assignment assignment) {
        return seats(room, assignment).stream()
                .map(seat -> Screens.text(new SeatCard(seat)))
                .toList();
    }
}
