package io.faultline.course;

import io.faultline.course.access.Audit;
import io.faultline.course.access.Audit.Note;
import io.faultline.course.access.Teaching;
import io.faultline.course.access.UndoHandler;
import io.faultline.course.access.UndoLog;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.RemovalCounts;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.UndoableAction;
import io.faultline.course.grades.AttemptGrade;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.AwardTable;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// Removes an assignment in two stages. It is hidden at once, but its attempts become practice only when the
/// removal can no longer be undone. Until then an exam withholds its results and open attempts are submitted at the
/// closing time, so a removal that is undone has given nobody answers or extra time.
@Component
final class AssignmentRemoval implements UndoHandler {

    private final AssignmentTables tables;
    private final Grades grades;
    private final AwardTable awards;
    private final UndoLog undoLog;
    private final Audit audit;
    private final InstantSource clock;

    AssignmentRemoval(
            AssignmentTables tables,
            Grades grades,
            AwardTable awards,
            UndoLog undoLog,
            Audit audit,
            InstantSource clock) {
        this.tables = tables;
        this.grades = grades;
        this.awards = awards;
        this.undoLog = undoLog;
        this.audit = audit;
        this.clock = clock;
    }

    RemovalCounts count(Assignment assignment) {
        List<Assignment> parts = tables.partsOf(assignment);
        List<AttemptGrade> attempts = parts.stream()
                .flatMap(part -> grades.of(part).stream())
                .map(Grades.Basis::grade)
                .toList();
        List<AttemptGrade> submitted =
                attempts.stream().filter(AttemptGrade::isHandedIn).toList();
        long graded = submitted.stream()
                .filter(attempt -> attempt.sheet().isOverridden()
                        || attempt.sheet().waiting().signum() == 0)
                .count();
        return new RemovalCounts(
                attempts.size(),
                submitted.size(),
                (int) graded,
                parts.stream().mapToInt(part -> awards.of(part.id()).size()).sum(),
                assignment.isReleased());
    }

    /// Hides the assignment, in a transaction that holds the lock of the course.
    void remove(Teaching.Own own, String reason) {
        Assignment assignment = own.assignment();
        tables.setRemoved(assignment.id(), Optional.of(clock.instant()));
        var about = AuditSubject.of(assignment.id());
        audit.append(own.course(), new Note(AuditKind.ASSIGNMENT_TAKEN_BACK, about, assignment.title(), "", reason));
        String description = "Removed the assignment “" + assignment.title() + "”";
        undoLog.record(assignment.classId(), kind(), assignment.id().value(), Optional.empty(), description, "");
    }

    @Override
    public String kind() {
        return Assignments.REMOVAL;
    }

    @Override
    public ClassPermission permission() {
        return ClassPermission.MANAGE;
    }

    @Override
    public Optional<String> undo(CourseClass courseClass, UndoableAction action) {
        var id = new AssignmentId(action.subjectId());
        tables.setRemoved(id, Optional.empty());
        String title = tables.find(id).orElseThrow().title();
        audit.append(courseClass, new Note(AuditKind.ASSIGNMENT_RESTORED, AuditSubject.of(id), "", title, ""));
        return Optional.empty();
    }

    @Override
    public void expire(CourseClass courseClass, UndoableAction action) {
        tables.takeBack(new AssignmentId(action.subjectId()), clock.instant());
    }
}
