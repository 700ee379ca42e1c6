package io.faultline.course.assignments;

/// What the removal of an assignment would hide.
///
/// @param begun all attempts, submitted or not
/// @param graded submitted attempts in which no answer waits for a score
/// @param overridden learners whose final grade was set by hand
public record RemovalCounts(int begun, int submitted, int graded, int overridden, boolean released) {}
