package io.faultline.course.access;

import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.ClassId;
import java.util.Map;

/// Copies what a feature stores for a class or its assignments, in the transaction that copies them.
public interface ClassCopier {

    /// Copies what belongs to the class as a whole.
    default void copyClass(ClassId source, ClassId copy) {}

    /// Copies what belongs to assignments, given the ID of the copy of each.
    default void copyAssignments(Map<AssignmentId, AssignmentId> copies) {}
}
