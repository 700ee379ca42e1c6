package io.faultline.course;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForSignedIn;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Member;
import io.faultline.course.grades.AttemptGrade;
import io.faultline.course.grades.GradeMatrix;
import io.faultline.course.grades.GradeRow;
import io.faultline.course.grades.LearnerGrade;
import io.faultline.course.grades.ReportCard;
import io.faultline.course.grades.WeightedTotal;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.CourseTables;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.RestrictedException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Service;

/// Gives learners their own row of the gradebook, limited to what is released.
@Service
public class ReportCards {

    private final CourseTables classes;
    private final AssignmentTables assignments;
    private final Grades grades;
    private final GradeMatrices matrices;
    private final Workbench workbench;
    private final CurrentPerson current;
    private final InstantSource clock;

    ReportCards(
            CourseTables classes,
            AssignmentTables assignments,
            Grades grades,
            GradeMatrices matrices,
            Workbench workbench,
            CurrentPerson current,
            InstantSource clock) {
        this.classes = classes;
        this.assignments = assignments;
        this.grades = grades;
        this.matrices = matrices;
        this.workbench = workbench;
        this.current = current;
        this.clock = clock;
    }

    /// Returns the caller's grades in each of their classes.
    @ForSignedIn
    public List<ReportCard> mine() {
        var learner = new Member(current.require(), clock.instant());
        return classes.classesWith(learner.person().id()).stream()
                .map(courseClass -> card(courseClass, learner))
                .toList();
    }

    /// Returns why an exam closes an attempt to its owner, who is the caller. The workbench decides this on every
    /// access; listing the tries is one that replays nothing.
    static Optional<String> closedBecause(Workbench workbench, AttemptId id) {
        try {
            workbench.tries(id);
            return Optional.empty();
        } catch (RestrictedException closed) {
            return Optional.of(String.valueOf(closed.getMessage()));
        }
    }

    private ReportCard card(CourseClass courseClass, Member learner) {
        var given = assignments.of(learner.person().id()).stream()
                .filter(assignment -> assignment.classId().equals(courseClass.id()) && !assignment.isPartOfFinalExam())
                .toList();
        var entries = GradeMatrix.Column.of(given).stream()
                .map(column -> entry(courseClass, column, learner))
                .toList();
        var shown = entries.stream().filter(entry -> entry.cell().isPresent()).toList();
        var total = WeightedTotal.of(
                shown.stream().map(ReportCard.Entry::column).toList(),
                shown.stream().flatMap(entry -> entry.cell().stream()).toList());
        boolean closed =
                entries.stream().anyMatch(entry -> entry.closedBecause().isPresent());
        return new ReportCard(courseClass.name(), entries, closed ? Optional.empty() : Optional.of(total));
    }

    private ReportCard.Entry entry(CourseClass courseClass, GradeMatrix.Column column, Member learner) {
        Assignment assignment = column.assignment();
        boolean released = assignment.isReleased();
        LearnerGrade grade = matrices.calculate(courseClass, assignment, List.of(learner), released)
                .getFirst();
        Optional<String> closed = grade.withAttempts().stream()
                .filter(_ -> released)
                .flatMap(part -> part.row().counting().stream())
                .flatMap(counted -> closedBecause(workbench, counted.attempt().id()).stream())
                .findFirst();
        boolean shown = released && closed.isEmpty();
        List<Assignment> parts = assignments.partsOf(assignment);
        List<ReportCard.SubmittedAttempt> submissions = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            submissions.addAll(
                    submissions(parts.get(i), grade.withAttempts().get(i).row(), shown));
        }
        return new ReportCard.Entry(
                column, grade.status(), Optional.of(grade.cell()).filter(_ -> shown), closed, submissions);
    }

    private List<ReportCard.SubmittedAttempt> submissions(Assignment assignment, GradeRow row, boolean shown) {
        Optional<AttemptId> counting = row.counting()
                .filter(_ -> shown && row.award().isEmpty())
                .map(grade -> grade.attempt().id());
        List<AttemptGrade> own = row.attempts() <= 1
                ? row.latest().stream().toList()
                : grades.of(assignment, row.learner().person().id()).stream()
                        .map(Grades.Basis::grade)
                        .toList();
        return own.stream()
                .filter(AttemptGrade::isHandedIn)
                .map(grade -> new ReportCard.SubmittedAttempt(
                        grade.attempt().id(),
                        assignment.isPartOfFinalExam() ? assignment.partName() : "",
                        grade.attempt().creditNumber(),
                        grade.standing().handedIn().orElseThrow(),
                        counting.equals(Optional.of(grade.attempt().id()))))
                .toList();
    }
}
