package io.faultline.ui.course.grades;

import io.faultline.course.exams.ExamStatus;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.LearnerGrade;
import io.faultline.ui.course.Count;
import io.faultline.units.Plural;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// What releasing the grades of one assignment does, as numbers of learners.
///
/// @param missing get 0 points
/// @param without have no grade yet
/// @param waiting have a grade with ungraded answers or an unfinished check
/// @param incomplete are in a sitting of a final exam, and have not started all its parts
/// @param exam empty unless the assignment is an exam
record ReleaseEffects(
        long graded, long missing, long without, long waiting, long incomplete, Optional<ExamStatus> exam) {

    private static final String SEEN = ", the score for each check, your comments and reasons, and the change history.";
    private static final String NAMES = " Learner names will be shown in the grading queue.";

    /// What holds for every assignment when several are released together.
    static final String OF_SEVERAL = "Learners will see their grades" + SEEN + NAMES;

    static ReleaseEffects of(List<LearnerGrade> grades, Optional<ExamStatus> exam) {
        var statuses = grades.stream()
                .filter(grade -> grade.row().learner().isIn())
                .map(LearnerGrade::status)
                .toList();
        long graded = statuses.stream().filter(GradeCell.Status::hasPoints).count();
        long missing = statuses.stream()
                .filter(status -> status.countsAsZero() || (exam.isPresent() && status == GradeCell.Status.NOT_DUE))
                .count();
        long firstSittings = grades.stream()
                .filter(grade -> grade.row().learner().isIn() && grade.status() == GradeCell.Status.IN_PROGRESS)
                .filter(grade -> grade.parts().stream().anyMatch(part -> part.status() == GradeCell.Status.NOT_DUE))
                .count();
        long laterSittings = exam.stream()
                .flatMap(status -> status.learners().stream())
                .filter(learner -> learner.retaking() && learner.canStart())
                .count();
        return new ReleaseEffects(
                graded,
                missing,
                statuses.size() - graded - missing - firstSittings,
                Collections.frequency(statuses, GradeCell.Status.TO_GRADE),
                firstSittings + laterSittings,
                exam);
    }

    /// Says who will see what, and what is not finished.
    String describe() {
        return Count.learners(graded) + " will see their grade" + SEEN + unfinished() + NAMES + examWarnings();
    }

    /// Returns only what is not finished, each sentence after a space; empty if everything is.
    String warnings() {
        return unfinished() + examWarnings();
    }

    private String unfinished() {
        return sentence(missing, " will get 0 points for missing or overdue work.")
                + sentence(incomplete, " will get 0 points for the parts of their sitting that they have not started.")
                + sentence(without, (without == 1 ? " has" : " have") + " no grade yet.")
                + sentence(
                        waiting,
                        (waiting == 1 ? " has" : " have")
                                + " ungraded answers or a check to review. Those grades are pending until you finish.");
    }

    /// Says whom the release stops, and who can finish.
    private String examWarnings() {
        if (exam.isEmpty()) {
            return "";
        }
        List<ExamStatus.Learner> learners = exam.get().learners();
        long couldStart = learners.stream().filter(ExamStatus.Learner::canStart).count();
        long sitting = learners.stream()
                .filter(learner -> learner.progress() == ExamStatus.Progress.IN_PROGRESS)
                .count();
        return " Releasing ends new attempts at this exam."
                + sentence(couldStart, " could still start one, and will need a make-up.")
                + (sitting == 0
                        ? ""
                        : " " + Plural.of(sitting, "attempt is", "attempts are")
                                + " in progress and can be finished while others see the correct answers.");
    }

    private static String sentence(long learners, String predicate) {
        return learners == 0 ? "" : " " + Count.learners(learners) + predicate;
    }
}
