package io.faultline.course.membership;

/// The result of a change to the roster that can be undone.
public sealed interface RosterChange {

    record Done(long undoId) implements RosterChange {}

    record Refused(String reason) implements RosterChange {}
}
