package io.faultline.lti;

import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.lti.PlatformException.Kind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.JsonNode;

/// Finds the platform's grade column, which LTI calls a line item, for an assignment. A launch names the column of
/// its activity. Without one, the column is looked up in the platform by its resource ID, or created there.
@Component
final class LineItems {

    private static final Logger LOG = LoggerFactory.getLogger(LineItems.class);
    private static final String CONTAINER_TYPE = "application/vnd.ims.lis.v2.lineitemcontainer+json";
    static final PlatformClient.Service ITEM =
            new PlatformClient.Service(LtiNames.LINE_ITEM_SCOPE, "application/vnd.ims.lis.v2.lineitem+json");

    private static final String ROW = " where link_id = :link and assignment_id = :assignment and url = :url";

    /// A row of the table `lti_line_item`.
    record LineItem(AssignmentId assignment, String url) {}

    private final JdbcClient sql;
    private final CourseLinkRepository links;
    private final ScoreQueue queue;
    private final AssignmentCopies copies;
    private final PlatformClient client;
    private final TransactionOperations transactions;

    LineItems(
            JdbcClient sql,
            CourseLinkRepository links,
            ScoreQueue queue,
            AssignmentCopies copies,
            PlatformClient client,
            TransactionOperations transactions) {
        this.sql = sql;
        this.links = links;
        this.queue = queue;
        this.copies = copies;
        this.client = client;
        this.transactions = transactions;
    }

    /// Returns the known columns of a course, the oldest first.
    List<LineItem> findAll(CourseLink link) {
        return sql.sql("select assignment_id, url from lti_line_item where link_id = ? order by id")
                .param(link.id())
                .query((row, _) -> new LineItem(new AssignmentId(row.getLong("assignment_id")), row.getString("url")))
                .list();
    }

    /// Returns the column that the scores of an assignment go to.
    Optional<String> findCurrent(CourseLink link, AssignmentId assignment) {
        return findAll(link).reversed().stream()
                .filter(item -> item.assignment().equals(assignment))
                .map(LineItem::url)
                .findFirst();
    }

    /// Stores a column. If it is new, it becomes the current one, and the assignment's scores are sent to it.
    void remember(CourseLink link, AssignmentId assignment, String url) {
        transactions.executeWithoutResult(_ -> {
            if (links.lock(link.id()) && !findAll(link).contains(new LineItem(assignment, url))) {
                sql.sql("insert into lti_line_item (link_id, assignment_id, url) values (?, ?, ?)")
                        .params(link.id(), assignment.value(), url)
                        .update();
                queue.resend(link, assignment, true);
                links.setColumnRevision(link.id(), "");
            }
        });
    }

    /// Drops a column that the platform no longer has, and queues the scores for the next one.
    void forget(CourseLink link, AssignmentId assignment, String url) {
        transactions.executeWithoutResult(_ -> {
            if (links.lock(link.id())) {
                delete(link, new LineItem(assignment, url));
                queue.resend(link, assignment, true);
                links.setColumnRevision(link.id(), "");
            }
        });
    }

    void delete(CourseLink link, LineItem item) {
        statement("delete from lti_line_item" + ROW, link, item).update();
    }

    /// Returns whether a column is unused, and the grades of Faultline have been removed from it.
    boolean isCleared(CourseLink link, LineItem item) {
        return statement("select cleared from lti_line_item" + ROW, link, item)
                .query(Boolean.class)
                .list()
                .contains(true);
    }

    void setCleared(CourseLink link, LineItem item, boolean cleared) {
        statement("update lti_line_item set cleared = :cleared" + ROW + " and cleared <> :cleared", link, item)
                .param("cleared", cleared)
                .update();
    }

    /// Stores the maximum that a column has in the platform. If it had another, the scores are sent again, because
    /// Canvas keeps their points instead of their percentages.
    ///
    /// @param resend false for a maximum that is about to be corrected
    void setMaximum(CourseLink link, LineItem item, BigDecimal maximum, boolean resend) {
        transactions.executeWithoutResult(_ -> {
            String update = "update lti_line_item set maximum = :maximum" + ROW;
            if (links.lock(link.id())) {
                int changed = statement(update + " and maximum <> :maximum", link, item)
                        .param("maximum", maximum)
                        .update();
                statement(update + " and maximum is null", link, item)
                        .param("maximum", maximum)
                        .update();
                if (changed > 0 && resend) {
                    queue.resend(link, item.assignment(), false);
                }
            }
        });
    }

    private JdbcClient.StatementSpec statement(String text, CourseLink link, LineItem item) {
        return sql.sql(text)
                .param("link", link.id())
                .param("assignment", item.assignment().value())
                .param("url", item.url());
    }

    /// Returns the columns that the platform lists for the tool.
    ///
    /// @throws PlatformException if the platform fails
    List<JsonNode> list(Platform platform, PlatformCourse course) {
        var columns = new ArrayList<JsonNode>();
        var container = new PlatformClient.Service(
                course.allowsChangingColumns() ? LtiNames.LINE_ITEM_SCOPE : LtiNames.LINE_ITEM_READ_SCOPE,
                CONTAINER_TYPE);
        client.getPages(platform, container, course.lineItemsUrl(), page -> {
            if (!page.isArray()) {
                throw new PlatformException(Kind.TEMPORARY, "The platform's response is not a list of grade columns.");
            }
            page.forEach(columns::add);
        });
        return columns;
    }

    /// Returns those of the listed columns that have the resource ID of an assignment, or of one that it is a copy of.
    List<JsonNode> select(List<JsonNode> listed, AssignmentId assignment) {
        List<String> resourceIds =
                copies.idsOf(assignment).stream().map(LineItems::resourceId).toList();
        return listed.stream()
                .filter(item -> resourceIds.contains(PlatformJson.text(item.path("resourceId"))))
                .toList();
    }

    /// Returns the URL of a column.
    ///
    /// @throws PlatformException if it is not a valid URL of the platform
    static String urlOf(Platform platform, JsonNode column) {
        String url = PlatformJson.text(column.path("id"));
        if (url.isEmpty() || url.length() > PlatformUrls.MAX_LENGTH) {
            throw new PlatformException(Kind.PERMANENT, "The platform's grade column has no valid URL.");
        }
        PlatformClient.requireOwnUrl(platform, url);
        return url;
    }

    /// Looks for the column in the platform, creates it if there is none, and stores it.
    ///
    /// @throws PlatformException if the platform fails or does not allow this
    void discover(Platform platform, CourseLink link, Assignment assignment, BigDecimal maximum) {
        PlatformCourse course = link.course();
        if (!course.allowsListingColumns()) {
            throw new PlatformException(
                    Kind.PERMANENT,
                    "The platform has named no grade column. Turn on its grade service for the tool, then open the"
                            + " assignment's activity once.");
        }
        List<JsonNode> found = select(list(platform, course), assignment.id());
        if (findCurrent(link, assignment.id()).isPresent()) {
            return; // A launch or another server was quicker.
        }
        if (found.isEmpty() && !course.allowsChangingColumns()) {
            throw new PlatformException(
                    Kind.PERMANENT,
                    "The course has no grade column for this assignment. Add the assignment to the course.");
        }
        String url = urlOf(
                platform, found.isEmpty() ? create(platform, course, describe(assignment, maximum)) : found.getLast());
        boolean unused = Boolean.TRUE.equals(transactions.execute(_ -> {
            if (links.lock(link.id()) && findCurrent(link, assignment.id()).isEmpty()) {
                remember(link, assignment.id(), url);
            }
            return !findAll(link).contains(new LineItem(assignment.id(), url));
        }));
        if (unused && found.isEmpty()) {
            deleteDuplicate(platform, link, url);
        }
    }

    /// Deletes a column that this server created while another server or a launch stored one. It has no scores.
    private void deleteDuplicate(Platform platform, CourseLink link, String url) {
        try {
            client.delete(platform, ITEM, url);
        } catch (PlatformException failure) {
            LOG.warn(
                    "The course of class {} has a second, empty grade column. Delete it in the platform.",
                    link.classId().value(),
                    failure);
        }
    }

    /// Returns the line item for an assignment, as deep linking and the grade service expect it.
    static Map<String, Object> describe(Assignment assignment, BigDecimal maximum) {
        return Map.of(
                "label", assignment.title(),
                "scoreMaximum", maximum,
                "resourceId", resourceId(assignment.id()));
    }

    private JsonNode create(Platform platform, PlatformCourse course, Map<String, Object> item) {
        return PlatformClient.parse(client.post(platform, ITEM, course.lineItemsUrl(), item, () -> {}));
    }

    private static String resourceId(AssignmentId id) {
        return "faultline-assignment-" + id.value();
    }
}
