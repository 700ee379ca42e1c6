package io.faultline.course;

import io.faultline.account.access.ForInstructors;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.access.Teaching;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.grades.GradeRow;
import io.faultline.course.results.AssignmentResults;
import io.faultline.course.results.ResultReports;
import io.faultline.course.results.TechnologyResult;
import io.faultline.course.store.AssignmentTables;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.springframework.stereotype.Service;

/// Reports what a class got wrong. Each enrolled learner counts with the submission that their grade comes from, or in
/// practice with their first.
@NullMarked
@Service
public class ClassResults {
    private final Teaching teaching;
    private final AssignmentTables assignments;
    private final Gradebook gradebook;
    private final ResultReports reports;
    private final Grades grades;
    private final ClassRoll roll;

    ClassResults(
            Teaching teaching,
            AssignmentTables assignments,
            Gradebook gradebook,
            ResultReports reports,
            Grades grades,
            ClassRoll roll) {
        this.grades = grades;
        this.roll = roll;
        this.teaching = teaching;
        this.assignments = assignments;
        this.gradebook = gradebook;
        this.reports = reports;
    }

    /// Returns the results of an assignment by task, or for incidents by cause.
    @ForInstructors
    public AssignmentResults ofAssignment(AssignmentId id) {
        return reports.ofAssignment(teaching.own(id, ClassPermission.VIEW).assignment(), rows(id));
    }

    /// Returns the technologies that have submissions, with the highest share of wrong tasks first.
    @ForInstructors
    public List<TechnologyResult> byTechnology(ClassId id) {
        return reports.byTechnology(
                assignments.withLabs(teaching.own(id, ClassPermission.VIEW).id()), this::rows);
    }

    private List<GradeRow> rows(AssignmentId id) {
        Assignment assignment = teaching.own(id, ClassPermission.VIEW).assignment();
        if (!assignment.isPractice()) {
            return gradebook.rows(id);
        }
        Set<PersonId> seen = new HashSet<>();
        var first = grades.of(assignment).stream()
                .filter(basis -> basis.standing().handedIn().isPresent()
                        && seen.add(basis.attempt().learner()))
                .toList();
        return GradeRows.of(assignment, roll.of(assignment.classId()), first, Map.of());
    }
}
