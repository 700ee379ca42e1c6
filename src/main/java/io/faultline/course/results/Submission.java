package io.faultline.course.results;

import io.faultline.course.grades.AttemptGrade;
import io.faultline.course.grades.GradeSheet;
import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.AttemptId;
import java.util.Map;
import java.util.Set;

/// The submitted attempt that a learner's grade comes from.
///
/// @param lastCommand when the last command that changes something was run; zero without one
/// @param hints the hints that were read, each as `step#number`
/// @param firstAnswers the first answer to each question in this try, by check ID
record Submission(
        AttemptGrade grade, long seed, SimTime lastCommand, Set<String> hints, Map<String, String> firstAnswers) {

    AttemptId id() {
        return grade.attempt().id();
    }

    GradeSheet sheet() {
        return grade.sheet();
    }
}
