package io.faultline.ui.course.live;

import io.faultline.course.AttemptReports;
import io.faultline.course.classes.ClassId;
import io.faultline.course.grades.GradeRow;
import io.faultline.workbench.model.AttemptId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Caches the grades of submitted work for Live, which refreshes every second. A new submission is read at once,
/// and any other change within five seconds.
final class SubmittedGrades {

    private static final Duration MAX_AGE = Duration.ofSeconds(5);

    private final AttemptReports reports;
    private final Set<AttemptId> requested = new HashSet<>();
    private final Map<AttemptId, GradeRow> rows = new HashMap<>();
    private Instant clearedAt = Instant.EPOCH;

    SubmittedGrades(AttemptReports reports) {
        this.reports = reports;
    }

    /// Returns the room with the gradebook's grade in place of the automatic points of each submitted assignment.
    Room applyTo(Room room, ClassId id, Instant now) {
        if (Duration.between(clearedAt, now).abs().compareTo(MAX_AGE) >= 0) {
            requested.clear();
            rows.clear();
            clearedAt = now;
        }
        Set<AttemptId> missing = room.seats().stream()
                .flatMap(seat -> submitted(seat).stream())
                .filter(attempt -> !requested.contains(attempt))
                .collect(Collectors.toSet());
        if (!missing.isEmpty()) {
            rows.putAll(reports.findRows(id, missing));
            requested.addAll(missing);
        }
        var seats = room.seats().stream()
                .map(seat -> submitted(seat).map(rows::get).map(seat::withGrade).orElse(seat))
                .toList();
        return new Room(seats, room.joined(), room.here(), room.stuck(), room.handedIn());
    }

    private static Optional<AttemptId> submitted(Seat seat) {
        return seat.attempt().filter(_ -> seat.state() == Seat.State.HANDED_IN);
    }
}
