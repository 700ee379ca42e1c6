package io.faultline.privacy;

/// How much is stored about one learner or all learners of a class.
///
/// @param attempts including practice attempts, retries and sandboxes
/// @param manualGrades scores, overrides and final grades that staff entered
/// @param messages personal announcements and help requests
public record DataCounts(
        long learners,
        long attempts,
        long commands,
        long manualGrades,
        long exceptions,
        long workshops,
        long externalIdentities,
        long auditEntries,
        long messages) {}
