package io.faultline.course;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForInstructors;
import io.faultline.account.access.ForSignedIn;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.Role;
import io.faultline.course.access.Teaching;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.audit.AuditEntry;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.Member;
import io.faultline.course.grades.AttemptGrade;
import io.faultline.course.grades.AttemptReport;
import io.faultline.course.grades.GradeRow;
import io.faultline.course.grades.LearnerGrade;
import io.faultline.course.grades.MyGrade;
import io.faultline.course.marks.GradeOverride;
import io.faultline.course.store.AssignedAttempts;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.AwardTable;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.RestrictedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;

/// Gives the result page and Live the gradebook's grades, by attempt.
@Service
public class AttemptReports {

    private final Teaching teaching;
    private final Gradebook gradebook;
    private final Grades grades;
    private final GradeMatrices matrices;
    private final AssignmentTables assignments;
    private final AssignedAttempts attempts;
    private final AwardTable awards;
    private final Workbench workbench;
    private final CurrentPerson current;

    AttemptReports(
            Teaching teaching,
            Gradebook gradebook,
            Grades grades,
            GradeMatrices matrices,
            AssignmentTables assignments,
            AssignedAttempts attempts,
            AwardTable awards,
            Workbench workbench,
            CurrentPerson current) {
        this.teaching = teaching;
        this.gradebook = gradebook;
        this.grades = grades;
        this.matrices = matrices;
        this.assignments = assignments;
        this.attempts = attempts;
        this.awards = awards;
        this.workbench = workbench;
        this.current = current;
    }

    /// Returns the grade of an attempt for its owner or the staff of the class; nothing for practice.
    ///
    /// @throws io.faultline.workbench.model.RestrictedException while an exam closes the attempt to its owner
    @ForSignedIn
    public Optional<AttemptReport> find(AttemptId id) {
        return attempts.find(id)
                .flatMap(attempt -> assignments.find(attempt.assignment()).map(given -> report(given, attempt)));
    }

    /// Returns the gradebook row that each of these attempts belongs to, without the learner's name. The other
    /// attempts of those rows are included; practice and the attempts of other classes are not.
    @ForInstructors
    public Map<AttemptId, LearnerGrade> findRows(ClassId id, Set<AttemptId> wanted) {
        var rows = new HashMap<AttemptId, LearnerGrade>();
        for (Assignment assignment :
                assignments.withLabs(teaching.own(id, ClassPermission.VIEW).id())) {
            List<AssignedAttempt> all = attempts.of(assignment.id());
            Set<PersonId> learners = all.stream()
                    .filter(attempt -> wanted.contains(attempt.id()))
                    .map(AssignedAttempt::learner)
                    .collect(Collectors.toSet());
            if (!learners.isEmpty()) {
                var byLearner = calculate(assignment, learners);
                all.forEach(attempt -> Optional.ofNullable(byLearner.get(attempt.learner()))
                        .ifPresent(grade -> rows.put(attempt.id(), grade)));
            }
        }
        return rows;
    }

    /// Returns the grades and statuses of enrolled learners, with or without attempts, and without their names.
    @ForInstructors
    public Map<PersonId, LearnerGrade> findGrades(AssignmentId id, Set<PersonId> learners) {
        return calculate(teaching.own(id, ClassPermission.VIEW).assignment(), learners);
    }

    private Map<PersonId, LearnerGrade> calculate(Assignment assignment, Set<PersonId> learners) {
        var courseClass = teaching.findEvenIfDeleted(assignment.classId()).orElseThrow();
        var members = learners.stream().map(GradeMatrices::unnamed).toList();
        return matrices.calculate(courseClass, assignment, members).stream()
                .collect(Collectors.toMap(LearnerGrade::learner, Function.identity()));
    }

    private AttemptReport report(Assignment assignment, AssignedAttempt attempt) {
        boolean own = attempt.learner().equals(current.require().id());
        if (own) {
            RestrictedException.throwIf(ReportCards.closedBecause(workbench, attempt.id()));
        }
        List<AuditEntry> history = gradebook.history(attempt.id()); // refuses everybody else
        var all = grades.of(assignment, attempt.learner()).stream()
                .map(Grades.Basis::grade)
                .toList();
        var stored = all.stream()
                .filter(grade -> grade.attempt().id().equals(attempt.id()))
                .findFirst();
        boolean whole = !own || assignment.isReleased();
        var award =
                awards.of(assignment.id(), attempt.learner(), attempt.sitting()).filter(_ -> whole);
        return new AttemptReport(
                assignment,
                stored.filter(AttemptGrade::isHandedIn)
                        .flatMap(_ -> own ? disclosed(attempt.id()) : Optional.of(gradebook.sheet(attempt.id())))
                        .map(grade -> row(assignment, List.of(grade), award)),
                stored.filter(grade -> whole && (grade.counts() || award.isPresent()))
                        .map(_ -> assignment.isPartOfFinalExam()
                                ? Objects.requireNonNull(calculate(assignment, Set.of(attempt.learner()))
                                                .get(attempt.learner()))
                                        .row()
                                : row(assignment, all, award)),
                history);
    }

    private Optional<AttemptGrade> disclosed(AttemptId id) {
        return gradebook.mine(id) instanceof MyGrade.Seen seen ? Optional.of(seen.grade()) : Optional.empty();
    }

    private static GradeRow row(Assignment assignment, List<AttemptGrade> own, Optional<GradeOverride> award) {
        AssignedAttempt first = own.getFirst().attempt();
        var learner = new Member(new Person(first.learner(), "", Role.LEARNER), first.openedAt());
        return GradeRows.row(assignment, learner, own, award);
    }
}
