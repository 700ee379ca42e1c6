package io.faultline.course;

import io.faultline.course.access.Audit;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.AssignmentKind;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.PinnedLab;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.exams.ExamSettings;
import io.faultline.course.exams.ExamTables;
import io.faultline.course.store.AssignmentTables;
import io.faultline.lab.Lab;
import io.faultline.source.ProblemException;
import io.faultline.workbench.library.Labs;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.springframework.stereotype.Component;

/// Checks a plan against its lab, and stores the assignment.
@NullMarked
@Component
final class AssignmentCreation {

    private static final int EXAM_POINTS = 100;
    private static final BigDecimal BUILD_SHARE = BigDecimal.valueOf(55);
    private static final BigDecimal INCIDENTS_SHARE = BigDecimal.valueOf(45);

    /// A plan with its pinned labs: one, or the parts of the final exam, or none if a lab was not found.
    record Pinned(AssignmentPlan plan, List<Lab> labs) {

        String title() {
            return plan.title().isBlank() && !labs.isEmpty()
                    ? labs.getFirst().title()
                    : plan.title().strip();
        }

        Optional<String> fault() {
            if (labs.isEmpty()) {
                return Optional.of("The lab was not found.");
            }
            if (title().length() > Assignments.LONGEST_TITLE) {
                return Optional.of(Assignments.TITLE_TOO_LONG);
            }
            if (labs.stream().anyMatch(lab -> !lab.modes().contains(plan.mode()))) {
                return Optional.of("This lab does not support the mode “" + plan.mode() + "”.");
            }
            return Assignments.weightFault(plan.weight()).or(plan.dates()::fault);
        }
    }

    private final AssignmentTables tables;
    private final ExamTables exams;
    private final Labs labs;
    private final Audit audit;
    private final InstantSource clock;

    AssignmentCreation(AssignmentTables tables, ExamTables exams, Labs labs, Audit audit, InstantSource clock) {
        this.tables = tables;
        this.exams = exams;
        this.labs = labs;
        this.audit = audit;
        this.clock = clock;
    }

    Pinned pin(ClassId id, AssignmentPlan plan) {
        List<String> labIds = plan.kind() == AssignmentKind.FINAL_EXAM
                ? labs.finalExam().stream().map(Lab::id).toList()
                : List.of(plan.lab());
        try {
            return new Pinned(
                    plan,
                    labIds.stream()
                            .map(lab -> labs.keepForClass(id.value(), lab))
                            .toList());
        } catch (ProblemException unknown) {
            return new Pinned(plan, List.of());
        }
    }

    /// Stores an assignment that has no fault. The caller holds the lock of the course.
    AssignmentId add(CourseClass into, Pinned pinned) {
        AssignmentPlan plan = pinned.plan();
        boolean finalExam = plan.kind() == AssignmentKind.FINAL_EXAM;
        PinnedLab lab = finalExam
                ? new PinnedLab("", 0, "", EXAM_POINTS)
                : revisionOf(pinned.labs().getFirst());
        AssignmentId id = tables.add(into.id(), plan, pinned.title(), lab, clock.instant());
        if (finalExam) {
            addParts(tables.find(id).orElseThrow(), pinned.labs());
        }
        String revisions = pinned.labs().stream()
                .map(one -> one.id() + " r" + one.revision())
                .collect(Collectors.joining(", "));
        String became = pinned.title() + ": " + revisions + ", " + plan.mode() + ", "
                + plan.dates().words();
        audit.append(into.course(), new Audit.Note(AuditKind.ASSIGNMENT_CREATED, AuditSubject.of(id), "", became, ""));
        return id;
    }

    private void addParts(Assignment exam, List<Lab> parts) {
        exams.save(exam.id(), ExamSettings.CLOSED_BOOK);
        BigDecimal incidents = BigDecimal.valueOf(parts.size() - 1L);
        for (int i = 0; i < parts.size(); i++) {
            AssignmentId part = tables.addPart(
                    exam,
                    i == 0 ? "build" : "incident " + i,
                    revisionOf(parts.get(i)),
                    i == 0 ? BUILD_SHARE : INCIDENTS_SHARE.divide(incidents, 3, RoundingMode.HALF_UP),
                    clock.instant());
            exams.save(part, ExamSettings.ofFinalExam(parts.get(i)));
        }
    }

    private static PinnedLab revisionOf(Lab lab) {
        return new PinnedLab(lab.id(), lab.revision(), lab.hash(), lab.points());
    }
}
