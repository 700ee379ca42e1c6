package io.faultline.course.grades;

import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.Member;
import io.faultline.workbench.model.AttemptId;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A learner's result in the final exam of a class.
///
/// @param cell as in the gradebook
/// @param unscaledPoints those of the parts, if the points are lower because the build has not passed
/// @param parts those of the sitting that counts
/// @param harm the outages and the damage that the learner caused, which belong to no subject
@NullMarked
public record FinalExamResult(
        Assignment exam,
        Member learner,
        List<Part> parts,
        GradeCell cell,
        Optional<BigDecimal> unscaledPoints,
        List<Subject> subjects,
        List<String> harm) {

    public Outcome outcome() {
        return cell.outcome().orElseThrow();
    }

    /// Passing needs a passed build, and a total that reaches the build's pass mark. The names are stored.
    public enum Outcome {
        PASSED("Passed"),
        BUILD_NOT_PASSED("Not passed: the build did not pass"),
        BUILD_MISSING("Not passed: no build was submitted"),
        BELOW_PASS_MARK("Not passed: the total is below the pass mark"),
        /// A stored result of an exam whose build was removed.
        NOT_PASSED("Not passed"),
        PENDING("Not finished");

        private final String label;

        Outcome(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }

        /// Returns the label without the reason.
        public String shortLabel() {
            return isFailure() ? NOT_PASSED.label : label;
        }

        public boolean isFailure() {
            return this != PASSED && this != PENDING;
        }
    }

    /// The grade of one part.
    ///
    /// @param attempt the one that the grade comes from
    /// @param overridden whether an instructor has set its total, which its subjects then do not explain
    public record Part(Assignment assignment, GradeCell cell, Optional<AttemptId> attempt, boolean overridden) {}

    /// One subject of the course.
    ///
    /// @param evidence empty if no part tested the subject
    /// @param blocked why tests of the subject could not be carried out
    public record Subject(String name, List<Evidence> evidence, List<String> blocked) {

        public String label() {
            long met = evidence.stream().filter(Evidence::met).count();
            return evidence.isEmpty()
                    ? "Not tested"
                    : met == evidence.size() && blocked.isEmpty()
                            ? "Met"
                            : met == 0 && evidence.stream().noneMatch(Evidence::partly) ? "Not met" : "Partly met";
        }
    }

    /// What one test or incident showed.
    ///
    /// @param partly whether it earned any points, such as those of one of two VMs
    public record Evidence(boolean met, boolean partly, String text) {}
}
