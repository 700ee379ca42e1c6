package io.faultline.lti;

import io.faultline.course.administration.ExternalClasses;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.CourseClass;
import io.faultline.lti.LineItems.LineItem;
import io.faultline.lti.grades.ColumnMaxima;
import io.faultline.lti.grades.ListedColumns;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Keeps the grade columns of a course in line with its class: each assignment that counts has one column, whose
/// maximum follows its weight, and no other column has grades from Faultline.
///
/// It runs when the weights or the known columns change, and at intervals, because activities are added and edited in
/// the platform without notice.
@NullMarked
@Component
final class ColumnSynchronizer {

    private static final Duration INTERVAL = Duration.ofMinutes(5);
    private static final Duration INTERVAL_WHEN_CLOSED = Duration.ofHours(6);

    private final CourseLinkRepository links;
    private final ExternalClasses classes;
    private final LineItems lineItems;
    private final UnusedColumns unused;
    private final PlatformResults results;
    private final PlatformClient client;
    private final InstantSource clock;

    ColumnSynchronizer(
            CourseLinkRepository links,
            ExternalClasses classes,
            LineItems lineItems,
            UnusedColumns unused,
            PlatformResults results,
            PlatformClient client,
            InstantSource clock) {
        this.links = links;
        this.classes = classes;
        this.lineItems = lineItems;
        this.unused = unused;
        this.results = results;
        this.client = client;
        this.clock = clock;
    }

    /// Updates the columns if that is due. A failure is stored for the instructor, and is retried at the next interval.
    void synchronize(Platform platform, CourseLink link) {
        Optional<CourseClass> courseClass = classes.findClass(link.classId());
        if (!link.weighted() || courseClass.isEmpty()) {
            return;
        }
        ColumnMaxima maxima = ColumnMaxima.of(link.weighted(), classes.assignmentsWithPartsOf(link.classId()));
        boolean requested = links.isColumnCheckRequested(link.id());
        if (!links.setColumnRevision(link.id(), revision(courseClass.get(), link, maxima))) {
            return;
        }
        List<PlatformException> failures = new ArrayList<>();
        try {
            synchronize(platform, link, maxima, failures);
            if (requested && link.course().allowsReadingResults()) {
                results.markChanged(platform, link);
            }
        } catch (PlatformException failure) {
            failures.add(failure);
        }
        links.setColumnProblem(
                link.id(), failures.isEmpty() ? "" : failures.getFirst().getMessage());
    }

    private String revision(CourseClass courseClass, CourseLink link, ColumnMaxima maxima) {
        Duration interval = courseClass.isOpen() ? INTERVAL : INTERVAL_WHEN_CLOSED;
        String state = maxima + " " + link.course();
        return UUID.nameUUIDFromBytes(state.getBytes(StandardCharsets.UTF_8)) + "/"
                + (courseClass.isArchived() ? 0 : clock.millis() / interval.toMillis());
    }

    /// A column that the platform refuses to change does not hold up the others.
    private void synchronize(
            Platform platform, CourseLink link, ColumnMaxima maxima, List<PlatformException> failures) {
        Set<AssignmentId> assignments = new LinkedHashSet<>(maxima.used().keySet());
        for (AssignmentId id : assignments) {
            lineItems.findCurrent(link, id).ifPresent(url -> lineItems.setCleared(link, new LineItem(id, url), false));
        }
        lineItems.findAll(link).forEach(item -> assignments.add(item.assignment()));
        List<JsonNode> listed = link.course().allowsListingColumns() && !assignments.isEmpty()
                ? lineItems.list(platform, link.course())
                : List.of();
        for (AssignmentId id : assignments) {
            try {
                maxima.of(id)
                        .ifPresentOrElse(
                                maximum -> use(platform, link, id, maximum, listed),
                                () -> unused.clearAll(platform, link, id, listed));
            } catch (PlatformException failure) {
                if (failure.kind() == PlatformException.Kind.UNAVAILABLE) {
                    throw failure;
                }
                failures.add(failure);
            }
        }
    }

    private void use(Platform platform, CourseLink link, AssignmentId id, BigDecimal maximum, List<JsonNode> listed) {
        List<JsonNode> own = lineItems.select(listed, id);
        boolean replaceable = lineItems
                .findCurrent(link, id)
                .map(url -> ListedColumns.isWithoutActivity(listed, url))
                .orElse(true);
        own.reversed().stream()
                .filter(column -> replaceable && ListedColumns.hasActivity(column))
                .findFirst()
                .ifPresent(column -> lineItems.remember(link, id, LineItems.urlOf(platform, column)));
        lineItems.findCurrent(link, id).ifPresent(url -> {
            var current = new LineItem(id, url);
            unused.clearOthers(platform, link, current, listed);
            if (link.course().allowsChangingColumns()) {
                setMaximum(platform, link, current, maximum, listed);
            }
        });
    }

    /// The stored maximum is 0 during the change, so that no crash leaves scores on the old scale.
    private void setMaximum(
            Platform platform, CourseLink link, LineItem item, BigDecimal maximum, List<JsonNode> listed) {
        try {
            JsonNode column = ListedColumns.find(listed, item.url())
                    .orElseGet(() -> client.get(platform, LineItems.ITEM, item.url()));
            BigDecimal found = column.path("scoreMaximum").asDecimalOpt().orElse(BigDecimal.ZERO);
            if (found.compareTo(maximum) != 0 && column instanceof ObjectNode object) {
                lineItems.setMaximum(link, item, BigDecimal.ZERO, false);
                client.put(
                        platform, LineItems.ITEM, item.url(), object.deepCopy().put("scoreMaximum", maximum));
            }
            lineItems.setMaximum(link, item, maximum, true);
        } catch (PlatformException failure) {
            if (failure.kind() != PlatformException.Kind.NOT_FOUND
                    || ListedColumns.find(listed, item.url()).isPresent()) {
                throw failure;
            }
            lineItems.forget(link, item.assignment(), item.url());
        }
    }
}
