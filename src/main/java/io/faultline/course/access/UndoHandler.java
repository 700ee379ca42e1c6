package io.faultline.course.access;

import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.UndoableAction;
import java.util.Optional;

/// Undoes or completes one kind of the actions in the [UndoLog]. Both methods run in a transaction that holds the
/// lock of the course, and the action has been removed from the log by then.
public interface UndoHandler {

    /// Returns the kind under which the actions are recorded; it is stored, so it must not change.
    String kind();

    /// Returns what it takes to see and undo such an action.
    ClassPermission permission();

    /// Undoes the action, and appends an entry to the audit log.
    ///
    /// @return why it cannot be undone, in which case the transaction is rolled back; empty on success
    Optional<String> undo(CourseClass courseClass, UndoableAction action);

    /// Makes the action final once it has expired. Nobody is signed in.
    default void expire(CourseClass courseClass, UndoableAction action) {}
}
