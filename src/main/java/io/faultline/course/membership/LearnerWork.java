package io.faultline.course.membership;

/// Counts of what a learner has done.
///
/// @param unfinished the assignment attempts that are not handed in
/// @param practiceAttempts all other attempts, including sandboxes; the retries of an attempt count as one
public record LearnerWork(int assignmentAttempts, int unfinished, int practiceAttempts, int workshops) {}
