package io.faultline.lti;

import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.lti.PlatformException.Kind;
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
    private static final PlatformClient.Service ITEM =
            new PlatformClient.Service(LtiNames.LINE_ITEM_SCOPE, "application/vnd.ims.lis.v2.lineitem+json");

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
                queue.resend(link, assignment);
            }
        });
    }

    /// Drops a column that the platform no longer has, and queues the scores for the next one.
    void forget(CourseLink link, AssignmentId assignment, String url) {
        transactions.executeWithoutResult(_ -> {
            if (links.lock(link.id())) {
                sql.sql("delete from lti_line_item where link_id = ? and assignment_id = ? and url = ?")
                        .params(link.id(), assignment.value(), url)
                        .update();
                queue.resend(link, assignment);
            }
        });
    }

    /// Looks for the column in the platform, creates it if there is none, and stores it.
    ///
    /// @throws PlatformException if the platform fails or does not allow this
    void discover(Platform platform, CourseLink link, Assignment assignment) {
        PlatformCourse course = link.course();
        boolean mayCreate = course.gradeScopes().contains(LtiNames.LINE_ITEM_SCOPE);
        boolean mayRead = mayCreate || course.gradeScopes().contains(LtiNames.LINE_ITEM_READ_SCOPE);
        if (course.lineItemsUrl().isEmpty() || !mayRead) {
            throw new PlatformException(
                    Kind.PERMANENT,
                    "The platform has named no grade column. Turn on its grade service for the tool, then open the"
                            + " assignment's activity once.");
        }
        List<String> resourceIds = copies.idsOf(assignment.id()).stream()
                .map(LineItems::resourceId)
                .toList();
        var found = new ArrayList<JsonNode>();
        var container = new PlatformClient.Service(
                mayCreate ? LtiNames.LINE_ITEM_SCOPE : LtiNames.LINE_ITEM_READ_SCOPE, CONTAINER_TYPE);
        client.getPages(platform, container, course.lineItemsUrl(), page -> {
            if (!page.isArray()) {
                throw new PlatformException(Kind.TEMPORARY, "The platform's response is not a list of grade columns.");
            }
            page.valueStream()
                    .filter(item -> resourceIds.contains(PlatformJson.text(item.path("resourceId"))))
                    .forEach(found::add);
        });
        if (findCurrent(link, assignment.id()).isPresent()) {
            return; // A launch or another server was quicker.
        }
        if (found.isEmpty() && !mayCreate) {
            throw new PlatformException(
                    Kind.PERMANENT,
                    "The course has no grade column for this assignment. Add the assignment to the course.");
        }
        JsonNode column = found.isEmpty() ? create(platform, course, assignment) : found.getLast();
        String url = PlatformJson.text(column.path("id"));
        if (url.isEmpty() || url.length() > PlatformUrls.MAX_LENGTH) {
            throw new PlatformException(Kind.PERMANENT, "The platform's grade column has no valid URL.");
        }
        PlatformClient.requireOwnUrl(platform, url);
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
    static Map<String, Object> describe(Assignment assignment) {
        return Map.of(
                "label", assignment.title(),
                "scoreMaximum", assignment.lab().possible(),
                "resourceId", resourceId(assignment.id()));
    }

    private JsonNode create(Platform platform, PlatformCourse course, Assignment assignment) {
        return PlatformClient.parse(client.post(platform, ITEM, course.lineItemsUrl(), describe(assignment), () -> {}));
    }

    private static String resourceId(AssignmentId id) {
        return "faultline-assignment-" + id.value();
    }
}
