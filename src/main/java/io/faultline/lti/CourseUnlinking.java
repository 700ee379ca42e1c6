package io.faultline.lti;

import io.faultline.course.access.Audit;
import io.faultline.course.access.UndoHandler;
import io.faultline.course.access.UndoLog;
import io.faultline.course.administration.ExternalClasses;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.UndoableAction;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Removes the link between a class and a platform's course, and restores it on request. The queue is not kept, so
/// all released grades are sent again after a restore.
@Component
final class CourseUnlinking implements UndoHandler {

    /// The detail of the undoable action.
    ///
    /// @param weighted null, like `sendsZeros`, in an action that an earlier release stored
    record Removed(
            PlatformCourse course,
            List<LineItems.LineItem> lineItems,
            @Nullable Boolean sendsZeros,
            @Nullable Boolean weighted) {}

    private final CourseLinkRepository links;
    private final LineItems lineItems;
    private final ExternalClasses classes;
    private final UndoLog undoLog;
    private final Audit audit;

    CourseUnlinking(
            CourseLinkRepository links, LineItems lineItems, ExternalClasses classes, UndoLog undoLog, Audit audit) {
        this.links = links;
        this.lineItems = lineItems;
        this.classes = classes;
        this.undoLog = undoLog;
        this.audit = audit;
    }

    /// Returns the ID of the undoable action.
    long unlink(CourseClass courseClass, CourseLink link) {
        return audit.change(courseClass.course(), () -> {
            if (!links.lock(link.id())) {
                throw new LtiException("The class has already been unlinked.");
            }
            String detail = PlatformJson.MAPPER.writeValueAsString(
                    new Removed(link.course(), lineItems.findAll(link), link.sendsZeros(), link.weighted()));
            links.delete(link.id());
            String title = link.course().title();
            audit.append(courseClass, new Audit.Note(AuditKind.PLATFORM_UNLINKED, AuditSubject.NONE, title, "", ""));
            return undoLog.record(
                    courseClass.id(),
                    kind(),
                    link.id(),
                    Optional.empty(),
                    "Unlinked the course “" + title + "”",
                    detail);
        });
    }

    @Override
    public String kind() {
        return "platform-unlink";
    }

    @Override
    public ClassPermission permission() {
        return ClassPermission.ADMINISTER;
    }

    @Override
    public Optional<String> undo(CourseClass courseClass, UndoableAction action) {
        Removed removed = PlatformJson.MAPPER.readValue(action.detail(), Removed.class);
        try {
            CourseLink link = links.insert(courseClass.id(), removed.course());
            if (!Boolean.TRUE.equals(removed.weighted())) {
                links.setUnweighted(link.id(), Boolean.TRUE.equals(removed.sendsZeros()));
            }
            List<AssignmentId> existing = classes.assignmentsWithPartsOf(courseClass.id()).stream()
                    .map(Assignment::id)
                    .toList();
            removed.lineItems().stream()
                    .filter(item -> existing.contains(item.assignment()))
                    .forEach(item -> lineItems.remember(link, item.assignment(), item.url()));
        } catch (LtiException refused) {
            return Optional.of(refused.getMessage());
        }
        audit.append(
                courseClass,
                new Audit.Note(
                        AuditKind.PLATFORM_LINKED,
                        AuditSubject.NONE,
                        "",
                        removed.course().title(),
                        ""));
        return Optional.empty();
    }
}
