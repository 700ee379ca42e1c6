package io.faultline.course.results;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.Member;
import io.faultline.course.grades.FinalExamResult.Outcome;
import io.faultline.course.grades.FinalExamScoring;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.GradeRow;
import io.faultline.course.grades.LearnerGrade;
import io.faultline.course.store.ReleasedExamResultTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Everything that decides the grades in a final exam, as read at one instant.
///
/// @param released the results that were released before the exam was migrated
@NullMarked
public record FinalExamGrades(
        Assignment exam,
        FinalExamScoring scoring,
        List<LabGrades> parts,
        Map<PersonId, ReleasedExamResultTable.Result> released) {

    /// Returns a learner's grade, which is that of their best sitting.
    public LearnerGrade of(Member member) {
        int started = parts.getFirst().schedule().currentSitting(member.person().id());
        List<List<LearnerGrade>> sittings = IntStream.rangeClosed(1, Math.max(1, started))
                .mapToObj(number -> sitting(member, number))
                .toList();
        List<GradeCell> cells =
                new ArrayList<>(sittings.stream().map(scoring::score).toList());
        Optional.ofNullable(released.get(member.person().id()))
                .filter(stored -> stored.holdsFor(sittings.getFirst()))
                .ifPresent(stored -> cells.set(0, stored.cell()));
        int best = FinalExamScoring.best(cells);
        GradeCell cell = cells.get(best);
        if (cells.stream().anyMatch(one -> one.status() == GradeCell.Status.TO_GRADE)) {
            cell = new GradeCell(GradeCell.Status.TO_GRADE, cell.points(), Optional.of(Outcome.PENDING));
        }
        List<LearnerGrade> counted = sittings.get(best);
        return new LearnerGrade(
                GradeRow.of(exam, member, List.of(), List.of(), Optional.empty()),
                cell,
                counted.stream().flatMap(part -> part.submittedAt().stream()).max(Comparator.naturalOrder()),
                counted);
    }

    /// Returns a learner's grade in each part of one sitting.
    public List<LearnerGrade> sitting(Member member, int number) {
        return parts.stream().map(part -> part.of(member, number)).toList();
    }
}
