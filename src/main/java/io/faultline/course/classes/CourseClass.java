package io.faultline.course.classes;

import io.faultline.account.person.NameScope;
import java.time.Instant;
import java.util.Optional;

/// The people who take a course together. Closed, it takes nobody new; whoever is in may still come back and read.
///
/// @param rosterOnly whether joining with the class code is refused
/// @param archivedAt since when it is read-only; an archived class is also closed
public record CourseClass(
        ClassId id,
        CourseId course,
        String name,
        JoinCode code,
        Instant createdAt,
        Optional<Instant> closedAt,
        boolean rosterOnly,
        Optional<Instant> archivedAt) {

    /// So many learners fit: a limit on everything, and a leaked code cannot fill the database.
    public static final int MOST_MEMBERS = 1_000;

    public boolean isOpen() {
        return closedAt.isEmpty();
    }

    public boolean isArchived() {
        return archivedAt.isPresent();
    }

    /// Names are unique within a class.
    public NameScope scope() {
        return NameScope.of("class", id.value());
    }
}
