package io.faultline.lti.grades;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.AssignmentId;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Stream;

/// A row of the table `lti_score`.
///
/// @param sentShare the part of the maximum that the platform last accepted from Faultline
/// @param version increases with every change, so that a sender notices that it has been overtaken
/// @param failures the number of failed attempts in a row
/// @param lastAttemptAt the timestamp of the last score that may have reached the platform
/// @param submittedAt when the attempt that counts was submitted; empty for a grade without one
/// @param reportedSubmittedAt the time of the latest submission that the grade column has been sent
public record QueuedScore(
        long id,
        AssignmentId assignment,
        PersonId learner,
        String subject,
        ScoreValue value,
        Optional<BigDecimal> sentShare,
        ScoreState state,
        long version,
        int failures,
        String reason,
        Instant nextAttemptAt,
        Optional<Instant> lastAttemptAt,
        Optional<Instant> submittedAt,
        Optional<Instant> reportedSubmittedAt) {

    /// Platforms round what they store.
    private static final BigDecimal TOLERANCE = new BigDecimal("0.00005");

    /// Returns whether the score may replace a grade that somebody entered in the platform. Only a new grade may: no
    /// zero for missing work, no clearing, and no repetition of a grade.
    public boolean overwrites() {
        return value.kind() == ScoreValue.Kind.GRADE
                && value.points().isPresent()
                && !value.share().equals(sentShare);
    }

    /// Returns whether a result in the platform, as a part of its maximum, is the one that Faultline sent or sends.
    public boolean explains(BigDecimal result) {
        return Stream.concat(sentShare.stream(), value.share().stream())
                .anyMatch(share -> share.subtract(result).abs().compareTo(TOLERANCE) <= 0);
    }

    /// Moodle compares whole seconds, and answers 409 to a score that is not later than the one that it has.
    public Instant nextTimestamp(Instant now) {
        Instant time = now.truncatedTo(ChronoUnit.MILLIS);
        return lastAttemptAt
                .map(last -> last.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1))
                .filter(time::isBefore)
                .orElse(time);
    }

    /// Returns whether the score reports a submission, and does not only set or correct a grade.
    public boolean isNewSubmission() {
        return submittedAt.filter(this::isUnreported).isPresent();
    }

    public boolean isUnreported(Instant submission) {
        return reportedSubmittedAt.map(submission::isAfter).orElse(true);
    }

    /// Returns the row as a claim leaves it.
    public QueuedScore claimed(Instant timestamp, Instant until) {
        return new QueuedScore(
                id,
                assignment,
                learner,
                subject,
                value,
                sentShare,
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
