package io.faultline.course.staff;

/// The result of removing a member of the staff.
public sealed interface RemovalResult {

    record Removed(long undoId) implements RemovalResult {}

    record Refused(String reason) implements RemovalResult {}
}
