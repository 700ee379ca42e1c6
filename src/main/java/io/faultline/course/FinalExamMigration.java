package io.faultline.course;

import io.faultline.account.person.PersonId;
import io.faultline.course.access.Teaching;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.Member;
import io.faultline.course.grades.FinalExamResult.Outcome;
import io.faultline.course.grades.FinalExamScoring;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.LearnerGrade;
import io.faultline.course.results.FinalExamGrades;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.ReleasedExamResultTable;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.stereotype.Component;

/// Completes migration V0064 before the server takes requests: it stores the points and outcome that each learner of a
/// released final exam had. Those points were never scaled, and an exam without its build could not be passed.
@NullMarked
@Component
final class FinalExamMigration implements SmartInitializingSingleton {

    /// Enough that no class total changes by rounding.
    private static final int DECIMALS = 10;

    private final ReleasedExamResultTable table;
    private final AssignmentTables assignments;
    private final Teaching classes;
    private final GradeMatrices matrices;

    FinalExamMigration(
            ReleasedExamResultTable table, AssignmentTables assignments, Teaching classes, GradeMatrices matrices) {
        this.table = table;
        this.assignments = assignments;
        this.classes = classes;
        this.matrices = matrices;
    }

    @Override
    public void afterSingletonsInstantiated() {
        Map<AssignmentId, List<PersonId>> empty = table.findEmpty();
        if (!empty.isEmpty()) {
            empty.forEach((exam, learners) -> store(assignments.find(exam).orElseThrow(), learners));
            table.deleteEmpty();
        }
    }

    private void store(Assignment exam, List<PersonId> learners) {
        List<Member> members = learners.stream().map(GradeMatrices::unnamed).toList();
        FinalExamGrades grades =
                matrices.loadExam(classes.findEvenIfDeleted(exam.classId()).orElseThrow(), exam, members, true);
        FinalExamScoring scoring = grades.scoring();
        for (Member member : members) {
            List<LearnerGrade> sitting = grades.sitting(member, 1);
            GradeCell cell = scoring.score(sitting);
            if (cell.status() == GradeCell.Status.GRADED) {
                table.fillIn(
                        exam.id(),
                        member.person().id(),
                        new ReleasedExamResultTable.Result(
                                ReleasedExamResultTable.Result.describe(sitting),
                                FinalExamScoring.total(scoring.parts(), sitting, DECIMALS),
                                scoring.hasBuild() ? cell.outcome().orElseThrow() : Outcome.NOT_PASSED));
            }
        }
    }
}
