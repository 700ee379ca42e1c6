package io.faultline.lti;

import io.faultline.course.assignments.AssignmentId;
import io.faultline.lti.LineItems.LineItem;
import io.faultline.lti.grades.ListedColumns;
import io.faultline.lti.grades.QueuedScore;
import io.faultline.lti.grades.ScoreMessage;
import io.faultline.lti.grades.ScoreValue;
import java.math.BigDecimal;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.JsonNode;

/// Removes the grades of Faultline from columns that it no longer uses, because they would still count in the
/// platform's total. Grades that somebody entered there stay. A column without an activity and without such grades is
/// deleted. All methods throw [PlatformException].
@NullMarked
@Component
final class UnusedColumns {

    private final CourseLinkRepository links;
    private final LineItems lineItems;
    private final ScoreQueue queue;
    private final PlatformResults results;
    private final PlatformClient client;
    private final TransactionOperations transactions;
    private final InstantSource clock;

    UnusedColumns(
            CourseLinkRepository links,
            LineItems lineItems,
            ScoreQueue queue,
            PlatformResults results,
            PlatformClient client,
            TransactionOperations transactions,
            InstantSource clock) {
        this.links = links;
        this.lineItems = lineItems;
        this.queue = queue;
        this.results = results;
        this.client = client;
        this.transactions = transactions;
        this.clock = clock;
    }

    /// Clears the columns of an assignment that is removed, has no weight or is a part of a final exam.
    void clearAll(Platform platform, CourseLink link, AssignmentId assignment, List<JsonNode> listed) {
        List<LineItem> items = findUncleared(link, assignment);
        if (items.isEmpty()) {
            return;
        }
        List<LineItem> deleted = items.stream()
                .filter(item -> clear(platform, link, item, listed))
                .toList();
        // Its scores are queued again if the assignment counts later.
        transactions.executeWithoutResult(_ -> {
            if (links.lock(link.id())) {
                items.forEach(item -> record(link, item, deleted.contains(item)));
                queue.delete(link, assignment);
                links.setGradeRevision(link.id(), "");
            }
        });
    }

    /// Clears the columns that an assignment had before its current one.
    void clearOthers(Platform platform, CourseLink link, LineItem current, List<JsonNode> listed) {
        for (LineItem item : findUncleared(link, current.assignment())) {
            if (!ListedColumns.isSame(item.url(), current.url())) {
                record(link, item, clear(platform, link, item, listed));
            }
        }
    }

    private List<LineItem> findUncleared(CourseLink link, AssignmentId assignment) {
        return lineItems.findAll(link).stream()
                .filter(item -> item.assignment().equals(assignment) && !lineItems.isCleared(link, item))
                .toList();
    }

    private void record(CourseLink link, LineItem item, boolean deleted) {
        if (deleted) {
            lineItems.delete(link, item);
        } else {
            lineItems.setCleared(link, item, true);
        }
    }

    /// Returns whether the column no longer exists.
    private boolean clear(Platform platform, CourseLink link, LineItem item, List<JsonNode> listed) {
        List<QueuedScore> scores = queue.findAll(link).stream()
                .filter(score -> score.assignment().equals(item.assignment())
                        && score.lastAttemptAt().isPresent())
                .toList();
        try {
            if (link.course().allowsReadingResults()) {
                Map<String, BigDecimal> found = results.findAll(platform, item.url());
                scores = scores.stream()
                        .filter(score -> Optional.ofNullable(found.get(score.subject()))
                                .filter(score::explains)
                                .isPresent())
                        .toList();
                if (scores.size() == found.size()
                        && link.course().allowsChangingColumns()
                        && ListedColumns.isWithoutActivity(listed, item.url())) {
                    client.delete(platform, LineItems.ITEM, item.url());
                    return true;
                }
            }
            scores.forEach(score -> clear(platform, item, score));
            return false;
        } catch (PlatformException failure) {
            if (failure.kind() != PlatformException.Kind.NOT_FOUND) {
                throw failure;
            }
            return true;
        }
    }

    private void clear(Platform platform, LineItem item, QueuedScore score) {
        ScoreValue none = ScoreValue.cleared(score.value().possible());
        try {
            client.post(
                    platform,
                    PlatformClient.SCORES,
                    PlatformUrls.appendPath(item.url(), "scores"),
                    ScoreMessage.of(score, none, score.nextTimestamp(clock.instant()), false),
                    () -> {});
        } catch (PlatformException failure) {
            // The platform rejects a score for somebody who has left the course, and has no total for them either.
            if (failure.kind() != PlatformException.Kind.PERMANENT) {
                throw failure;
            }
        }
    }
}
