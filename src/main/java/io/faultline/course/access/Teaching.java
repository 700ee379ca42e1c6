package io.faultline.course.access;

import io.faultline.account.CurrentPerson;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.ClassAccess;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.ClassPermissionException;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.CourseId;
import io.faultline.course.store.AssignedAttempts;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.CourseTables;
import io.faultline.workbench.model.AttemptId;
import java.util.Optional;
import org.springframework.security.access.AccessDeniedException;

/// Checks the caller's role in a class. A class that the caller does not teach is refused as if it did not exist.
public final class Teaching {

    private final CourseTables tables;
    private final AssignmentTables assignments;
    private final AssignedAttempts attempts;
    private final CurrentPerson current;

    Teaching(CourseTables tables, AssignmentTables assignments, AssignedAttempts attempts, CurrentPerson current) {
        this.tables = tables;
        this.assignments = assignments;
        this.attempts = attempts;
        this.current = current;
    }

    /// An assignment and the course that it belongs to.
    public record Own(CourseId course, Assignment assignment) {}

    /// An attempt at an assignment, and the course that it belongs to.
    public record OwnAttempt(CourseId course, Assignment assignment, AssignedAttempt attempt) {}

    /// Returns a class that the caller teaches, with the caller's role.
    public ClassAccess access(ClassId id) {
        return tables.findAccess(id, current.require().id()).orElseThrow(() -> noSuch("class"));
    }

    /// Returns a class in which the caller has the permission.
    public CourseClass own(ClassId id, ClassPermission permission) {
        return require(access(id), permission);
    }

    /// Returns an assignment that has a lab, of a class in which the caller has the permission. A final exam has none.
    public Own own(AssignmentId id, ClassPermission permission) {
        Own own = ownPartOrWhole(id, permission);
        if (own.assignment().isFinalExam()) {
            throw noSuch("assignment");
        }
        return own;
    }

    /// Returns what the dates, terms, exceptions and release of an assignment belong to: for a part, its final exam.
    public Own ownWhole(AssignmentId id, ClassPermission permission) {
        Own own = ownPartOrWhole(id, permission);
        return new Own(own.course(), assignments.wholeOf(own.assignment()));
    }

    /// Returns any assignment of a class in which the caller has the permission.
    public Own ownPartOrWhole(AssignmentId id, ClassPermission permission) {
        var assignment = assignments.find(id).orElseThrow(() -> noSuch("assignment"));
        var access =
                tables.findAccess(assignment.classId(), current.require().id()).orElseThrow(() -> noSuch("assignment"));
        return new Own(require(access, permission).course(), assignment);
    }

    /// Returns an attempt at an assignment of a class in which the caller has the permission.
    public OwnAttempt own(AttemptId id, ClassPermission permission) {
        var attempt = attempts.find(id).orElseThrow(() -> noSuch("attempt"));
        var own = own(attempt.assignment(), permission);
        return new OwnAttempt(own.course(), own.assignment(), attempt);
    }

    private static CourseClass require(ClassAccess access, ClassPermission permission) {
        if (!access.allows(permission)) {
            throw new ClassPermissionException(access, permission);
        }
        return access.courseClass();
    }

    /// Where an attempt belongs, whoever asks.
    public OwnAttempt of(AssignedAttempt attempt) {
        var assignment = assignments.find(attempt.assignment()).orElseThrow(() -> noSuch("assignment"));
        return new OwnAttempt(tables.courseOf(assignment.classId()), assignment, attempt);
    }

    /// Returns a class, whoever asks, also while it waits to be erased.
    public Optional<CourseClass> findEvenIfDeleted(ClassId id) {
        return tables.findClassEvenIfDeleted(id);
    }

    public static AccessDeniedException noSuch(String what) {
        return new AccessDeniedException("The " + what + " was not found, or you do not have access to it.");
    }
}
