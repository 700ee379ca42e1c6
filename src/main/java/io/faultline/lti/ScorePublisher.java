package io.faultline.lti;

import io.faultline.course.ReleasedGrades;
import io.faultline.course.administration.ExternalClasses;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.lti.PlatformException.Kind;
import io.faultline.lti.grades.ColumnMaxima;
import io.faultline.lti.grades.QueuedScore;
import io.faultline.lti.grades.ScoreMessage;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.support.TransactionOperations;

/// Sends the queued scores to the platforms (LTI Assignment and Grade Services 2.0).
@Component
final class ScorePublisher {

    private static final Logger LOG = LoggerFactory.getLogger(ScorePublisher.class);
    /// The scores of one class in one round, after which the other classes have their turn.
    private static final int BATCH_SIZE = 100;

    private static final int MAX_ROUNDS = 50;

    private final PlatformRepository platforms;
    private final CourseLinkRepository links;
    private final ScoreReconciler reconciler;
    private final ScoreQueue queue;
    private final LineItems lineItems;
    private final ColumnSynchronizer columns;
    private final PlatformResults results;
    private final PlatformClient client;
    private final ReleasedGrades grades;
    private final ExternalClasses classes;
    private final TransactionOperations transactions;
    private final InstantSource clock;
    private volatile boolean stopped;

    ScorePublisher(
            PlatformRepository platforms,
            CourseLinkRepository links,
            ScoreReconciler reconciler,
            ScoreQueue queue,
            LineItems lineItems,
            ColumnSynchronizer columns,
            PlatformResults results,
            PlatformClient client,
            ReleasedGrades grades,
            ExternalClasses classes,
            TransactionOperations transactions,
            InstantSource clock) {
        this.platforms = platforms;
        this.links = links;
        this.reconciler = reconciler;
        this.queue = queue;
        this.lineItems = lineItems;
        this.columns = columns;
        this.results = results;
        this.client = client;
        this.grades = grades;
        this.classes = classes;
        this.transactions = transactions;
        this.clock = clock;
    }

    /// Queues what has changed and sends what is due.
    synchronized void publish() {
        // A platform that lists a column but does not find it would otherwise be asked in circles.
        var lostColumns = new HashSet<String>();
        boolean more = true;
        for (int round = 0; more && round < MAX_ROUNDS; round++) {
            more = false;
            for (Platform platform : platforms.findAll()) {
                for (CourseLink link : links.findByPlatform(platform.id())) {
                    more |= platform.enabled() && !stopped && publishSafely(platform, link, lostColumns);
                }
            }
        }
    }

    /// Ends [#publish] after the current request.
    void stop() {
        stopped = true;
    }

    private boolean publishSafely(Platform platform, CourseLink link, Set<String> lostColumns) {
        try {
            reconciler.reconcile(platform, link);
            if (!platforms.isThrottled(platform.id(), clock.instant())) {
                columns.synchronize(platform, link);
            }
            return sendBatch(platform, link, lostColumns);
        } catch (DataAccessResourceFailureException | CannotCreateTransactionException outage) {
            throw outage;
        } catch (RuntimeException failure) {
            LOG.error(
                    "The grades of class {} could not be sent and will be retried",
                    link.classId().value(),
                    failure);
            return false;
        }
    }

    /// Returns whether more scores may be due.
    private boolean sendBatch(Platform platform, CourseLink link, Set<String> lostColumns) {
        List<QueuedScore> due = queue.findDue(link, BATCH_SIZE);
        for (QueuedScore score : due) {
            if (stopped || platforms.isThrottled(platform.id(), clock.instant())) {
                return false;
            }
            if (!platforms.find(platform.id()).equals(Optional.of(platform))) {
                return true; // The next round has its new settings.
            }
            if (!grades.isReleased(score.assignment(), score.learner())) {
                withhold(link, score);
                continue;
            }
            Optional<String> column = lineItems.findCurrent(link, score.assignment());
            if (column.isEmpty()) {
                discoverColumn(platform, link, score.assignment());
                return true;
            }
            if (!send(platform, link, score, column.get(), lostColumns)) {
                return true;
            }
        }
        return due.size() == BATCH_SIZE;
    }

    /// The grade may have been released again and reconciled since the check, so the next round compares once more.
    private void withhold(CourseLink link, QueuedScore score) {
        transactions.executeWithoutResult(_ -> {
            links.setGradeRevision(link.id(), "");
            queue.withhold(score);
        });
    }

    private void discoverColumn(Platform platform, CourseLink link, AssignmentId id) {
        try {
            List<Assignment> all = classes.assignmentsWithPartsOf(link.classId());
            ColumnMaxima.of(link.weighted(), all)
                    .of(id)
                    .ifPresent(maximum -> all.stream()
                            .filter(assignment -> assignment.id().equals(id))
                            .forEach(assignment -> lineItems.discover(platform, link, assignment, maximum)));
        } catch (PlatformException failure) {
            failDue(
                    link,
                    failure,
                    score -> failure.kind() == Kind.UNAVAILABLE
                            || score.assignment().equals(id));
        }
    }

    /// Returns whether the rest of the batch is still current.
    private boolean send(Platform platform, CourseLink link, QueuedScore due, String column, Set<String> lostColumns) {
        Instant timestamp = due.nextTimestamp(clock.instant());
        Optional<QueuedScore> claimed = queue.claim(due, timestamp);
        if (claimed.isEmpty()) {
            return true;
        }
        QueuedScore score = claimed.get();
        try {
            PlatformClient.requireOwnUrl(platform, column);
            if (isEnteredInPlatform(platform, link, score, column)) {
                if (!queue.markKept(score)) {
                    queue.release(score, false);
                }
                return true;
            }
            String url = PlatformUrls.appendPath(column, "scores");
            post(platform, url, score, timestamp);
            if (!queue.markSent(score)) {
                queue.release(score, true);
            }
            return true;
        } catch (PlatformException failure) {
            if (failure.kind() == Kind.NOT_FOUND && score.failures() == 0 && lostColumns.add(column)) {
                lineItems.forget(link, score.assignment(), column);
                queue.release(score, false);
                return false;
            }
            if (!fail(score, failure)) {
                queue.release(score, failure.kind() == Kind.UNAVAILABLE);
            }
            if (failure.kind() == Kind.UNAVAILABLE) {
                failDue(link, failure, _ -> true);
                return false;
            }
            return true;
        }
    }

    private boolean isEnteredInPlatform(Platform platform, CourseLink link, QueuedScore score, String column) {
        return !score.overwrites()
                && link.course().allowsReadingResults()
                && results.find(platform, column, score.subject())
                        .filter(result -> !score.explains(result))
                        .isPresent();
    }

    /// If Canvas allows no further attempt, it still accepts the grade for the submission that it has.
    private void post(Platform platform, String url, QueuedScore score, Instant timestamp) {
        Runnable precondition = () -> requireCurrent(score);
        try {
            client.post(
                    platform,
                    PlatformClient.SCORES,
                    url,
                    ScoreMessage.of(score, score.value(), timestamp, score.isNewSubmission()),
                    precondition);
        } catch (PlatformException failure) {
            if (!score.isNewSubmission() || !failure.isOutOfAttempts()) {
                throw failure;
            }
            client.post(
                    platform,
                    PlatformClient.SCORES,
                    url,
                    ScoreMessage.of(score, score.value(), timestamp, false),
                    precondition);
        }
    }

    /// Obtaining a token takes time, in which the score may change or another server may take it over.
    private void requireCurrent(QueuedScore score) {
        if (!queue.isCurrent(score)) {
            throw new PlatformException(Kind.TEMPORARY, "The grade changed before it was sent.");
        }
    }

    /// Records a failure for the scores that would meet it too, without sending them.
    private void failDue(CourseLink link, PlatformException failure, Predicate<QueuedScore> affected) {
        if (failure.retryAfter().isPositive()) {
            platforms.setRetryAfter(link.course().platformId(), clock.instant().plus(failure.retryAfter()));
        }
        transactions.executeWithoutResult(_ -> {
            if (links.lock(link.id())) {
                queue.findDue(link, Integer.MAX_VALUE).stream().filter(affected).forEach(score -> fail(score, failure));
            }
        });
    }

    private boolean fail(QueuedScore score, PlatformException failure) {
        return switch (failure.kind()) {
            case UNAVAILABLE, TEMPORARY -> queue.postpone(score, failure.getMessage(), failure.retryAfter());
            case NOT_FOUND, PERMANENT -> queue.markFailed(score, failure.getMessage());
        };
    }
}
