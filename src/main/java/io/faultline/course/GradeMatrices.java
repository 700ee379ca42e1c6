package io.faultline.course;

import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.Role;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Member;
import io.faultline.course.grades.FinalExamScoring;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.GradeCell.Status;
import io.faultline.course.grades.GradeMatrix;
import io.faultline.course.grades.LearnerGrade;
import io.faultline.course.results.FinalExamGrades;
import io.faultline.course.results.LabGrades;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.AwardTable;
import io.faultline.course.store.ReleasedExamResultTable;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Calculates the grades that every page, export and platform shows, with a few queries for each assignment and none
/// for each learner.
@Component
final class GradeMatrices {

    private final AssignmentTables assignments;
    private final Grades grades;
    private final AwardTable awards;
    private final ReleasedExamResultTable releasedResults;
    private final ClassRoll roll;
    private final InstantSource clock;

    GradeMatrices(
            AssignmentTables assignments,
            Grades grades,
            AwardTable awards,
            ReleasedExamResultTable releasedResults,
            ClassRoll roll,
            InstantSource clock) {
        this.assignments = assignments;
        this.grades = grades;
        this.awards = awards;
        this.releasedResults = releasedResults;
        this.roll = roll;
        this.clock = clock;
    }

    List<GradeMatrix.Column> columns(ClassId id) {
        return GradeMatrix.Column.of(assignments.of(id));
    }

    /// Returns the rows in the order of joining. A withdrawn learner has one only with an attempt or a grade.
    GradeMatrix load(CourseClass courseClass, List<GradeMatrix.Column> columns) {
        var members = roll.of(courseClass.id());

        var cellsByColumn = columns.stream()
                .map(column -> calculate(courseClass, column.assignment(), members))
                .toList();
        var rows = new ArrayList<GradeMatrix.Row>();
        for (int i = 0; i < members.size(); i++) {
            var cells = new ArrayList<GradeCell>();
            for (var column : cellsByColumn) {
                cells.add(column.get(i).cell());
            }
            if (members.get(i).isIn() || cells.stream().anyMatch(cell -> cell.status() != Status.WITHDRAWN)) {
                rows.add(GradeMatrix.Row.of(members.get(i), columns, cells));
            }
        }
        return new GradeMatrix(columns, rows);
    }

    /// Returns an enrolled learner for a caller that needs no names, or may not read them.
    static Member unnamed(PersonId learner) {
        return new Member(new Person(learner, "", Role.LEARNER), Instant.EPOCH);
    }

    /// Returns the grade and status of each member. In a part of a final exam, it is that of the sitting that counts.
    List<LearnerGrade> calculate(CourseClass courseClass, Assignment assignment, List<Member> members) {
        return calculate(courseClass, assignment, members, true);
    }

    /// Calculates the grades, with or without manual scores and overrides.
    List<LearnerGrade> calculate(CourseClass courseClass, Assignment assignment, List<Member> members, boolean manual) {
        if (!assignment.isFinalExam() && !assignment.isPartOfFinalExam()) {
            LabGrades lab = loadLab(courseClass, assignment, members, manual);
            return members.stream().map(member -> lab.of(member, 1)).toList();
        }
        FinalExamGrades exam = loadExam(courseClass, assignments.wholeOf(assignment), members, manual);
        int part = exam.scoring().parts().stream().map(Assignment::id).toList().indexOf(assignment.id());
        return members.stream()
                .map(exam::of)
                .map(whole -> assignment.isFinalExam() ? whole : whole.parts().get(part))
                .toList();
    }

    FinalExamGrades loadExam(CourseClass courseClass, Assignment exam, List<Member> members, boolean manual) {
        List<Assignment> parts = assignments.partsOf(exam);
        return new FinalExamGrades(
                exam,
                new FinalExamScoring(parts, grades.passMark(parts.getFirst())),
                parts.stream()
                        .map(part -> loadLab(courseClass, part, members, manual))
                        .toList(),
                releasedResults.find(exam.id()));
    }

    private LabGrades loadLab(CourseClass courseClass, Assignment assignment, List<Member> members, boolean manual) {
        Set<PersonId> learners =
                members.stream().map(member -> member.person().id()).collect(Collectors.toSet());
        return new LabGrades(
                courseClass,
                assignment,
                GradeRows.byLearner(grades.of(assignment, learners).stream()
                        .map(basis -> manual ? basis : basis.withoutPeople())
                        .toList()),
                manual ? awards.of(assignment.id()) : Map.of(),
                assignment.isPartOfFinalExam() ? awards.findLastSittings(assignment.id()) : Map.of(),
                assignments.allowances(assignment.id()).stream()
                        .collect(Collectors.toMap(Allowance::learner, Function.identity())),
                grades.schedule(assignment, learners),
                clock.instant());
    }
}
