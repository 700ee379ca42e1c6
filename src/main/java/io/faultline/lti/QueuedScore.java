package io.faultline.lti;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.AssignmentId;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;

/// A row of the table `lti_score`.
///
/// @param points empty to clear the grade in the platform
/// @param version increases with every change, so that a sender notices that it has been overtaken
/// @param failures the number of failed attempts in a row
/// @param lastAttemptAt the timestamp of the last score that may have reached the platform
/// @param submittedAt when the attempt that counts was submitted; empty for a grade without one
/// @param reportedSubmittedAt the time of the latest submission that the grade column has been sent
record QueuedScore(
        long id,
        AssignmentId assignment,
        PersonId learner,
        String subject,
        Optional<BigDecimal> points,
        int possible,
        ScoreState state,
        long version,
        int failures,
        String reason,
        Instant nextAttemptAt,
        Optional<Instant> lastAttemptAt,
        Optional<Instant> submittedAt,
        Optional<Instant> reportedSubmittedAt) {

    /// Returns whether the score reports a submission, and does not only set or correct a grade.
    boolean isNewSubmission() {
        return submittedAt.filter(this::isUnreported).isPresent();
    }

    boolean isUnreported(Instant submission) {
        return reportedSubmittedAt.map(submission::isAfter).orElse(true);
    }

    /// Returns the row as a claim leaves it.
    QueuedScore claimed(Instant timestamp, Instant until) {
        return new QueuedScore(
                id,
                assignment,
                learner,
                subject,
                points,
                possible,
                state,
                version + 1,
                failures,
                reason,
                until,
                Optional.of(timestamp),
                submittedAt,
                reportedSubmittedAt);
    }
}
