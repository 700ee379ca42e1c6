package io.faultline.course.results;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.Dates;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Member;
import io.faultline.course.exams.ExamSchedule;
import io.faultline.course.grades.AttemptGrade;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.GradeCell.Status;
import io.faultline.course.grades.GradeRow;
import io.faultline.course.grades.LearnerGrade;
import io.faultline.course.marks.GradeOverride;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Everything that decides the grades in one assignment with a lab, as read at one instant.
///
/// @param awardSittings the last sitting that each of the awards applies to, where that is not the first
@NullMarked
public record LabGrades(
        CourseClass courseClass,
        Assignment assignment,
        Map<PersonId, List<AttemptGrade>> attempts,
        Map<PersonId, GradeOverride> awards,
        Map<PersonId, Integer> awardSittings,
        Map<PersonId, Allowance> allowances,
        ExamSchedule schedule,
        Instant now) {

    /// Returns a learner's grade in one sitting of a final exam. Any other assignment has only the first.
    public LearnerGrade of(Member member, int sitting) {
        PersonId learner = member.person().id();
        List<AttemptGrade> all = attempts.getOrDefault(learner, List.of());
        List<AttemptGrade> own = all.stream()
                .filter(grade -> grade.attempt().sitting() == sitting)
                .toList();
        var allowance = Optional.ofNullable(allowances.get(learner));
        var award =
                Optional.ofNullable(awards.get(learner)).filter(_ -> sitting <= awardSittings.getOrDefault(learner, 1));
        GradeRow row = GradeRow.of(assignment, member, all, own, award);
        Optional<Instant> submittedAt = row.counting()
                .flatMap(counted -> counted.standing()
                        .handedIn()
                        .map(receipt ->
                                schedule.of(counted.attempt(), allowance).countedSubmissionTime(receipt.at())));
        return new LearnerGrade(row, cell(row, own, allowance, sitting), submittedAt, List.of());
    }

    private GradeCell cell(GradeRow row, List<AttemptGrade> own, Optional<Allowance> allowance, int sitting) {
        // Trying practice must not count for less than leaving it alone.
        boolean notDone = row.award().isEmpty()
                && row.counting()
                        .map(AttemptGrade::sheet)
                        .filter(sheet -> !sheet.isOverridden()
                                && !sheet.inputs().isDone().orElse(true))
                        .isPresent();
        if (row.points().isPresent() && !notDone) {
            return new GradeCell(awaitsGrading(row, own) ? Status.TO_GRADE : Status.GRADED, row.points());
        }
        PersonId learner = row.learner().person().id();
        Dates dates = own.isEmpty()
                ? schedule.beforeStart(learner, allowance).dates()
                : schedule.of(own.getLast().attempt(), allowance).dates();
        boolean missedExam =
                own.isEmpty() && (schedule.isEndedByRelease(learner) || schedule.nextSitting(learner) > sitting);
        Status status = withoutGrade(row.learner(), !own.isEmpty(), missedExam || isPastDeadline(dates));
        return GradeCell.of(notDone && status == Status.OVERDUE ? Status.NOT_DONE : status);
    }

    /// An ungraded answer also matters in an attempt that does not count yet, if it can make that attempt the best.
    /// So does a health check or test that has not finished.
    private static boolean awaitsGrading(GradeRow row, List<AttemptGrade> attempts) {
        if (row.award().isPresent()) {
            return false;
        }
        var counted = row.counting().orElseThrow().sheet();
        return attempts.stream()
                .filter(AttemptGrade::isHandedIn)
                .map(AttemptGrade::sheet)
                .anyMatch(sheet -> (sheet.inputs().needsHealthReview() && !sheet.isOverridden())
                        || (sheet.waiting().signum() > 0 && sheet.bestCase().isWorthMoreThan(counted)));
    }

    private static Status withoutGrade(Member member, boolean started, boolean pastDeadline) {
        if (!member.isIn()) {
            return started ? Status.IN_PROGRESS : Status.WITHDRAWN;
        }
        if (pastDeadline) {
            return started ? Status.OVERDUE : Status.MISSING;
        }
        return started ? Status.IN_PROGRESS : Status.NOT_DUE;
    }

    /// Closing a class closes the assignments that had opened by then.
    private boolean isPastDeadline(Dates dates) {
        return courseClass
                .closedAt()
                .map(closed -> !closed.isBefore(dates.opensAt()))
                .orElseGet(() -> dates.dueAt().filter(now::isAfter).isPresent() || dates.isClosed(now));
    }
}
