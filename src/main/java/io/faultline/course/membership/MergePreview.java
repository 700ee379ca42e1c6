package io.faultline.course.membership;

import io.faultline.course.classes.Identity;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/// What a merge would do.
///
/// @param work what the merged learner has done
/// @param identity the IDs of the kept learner afterwards
/// @param assignments those at which the merged learner has attempts or a grade, or whose grade changes
public record MergePreview(
        MergeRequest request,
        RosterMember kept,
        RosterMember merged,
        LearnerWork work,
        List<Records> records,
        Identity identity,
        List<AssignmentEffect> assignments) {

    /// Records of one kind that the merged learner has, such as exceptions.
    ///
    /// @param dropped how many are deleted because the kept learner has one for the same thing
    /// @param droppedAt the titles of their assignments, if they belong to one
    public record Records(String label, int moved, int dropped, List<String> droppedAt) {}

    /// A learner's attempts and grade at one assignment.
    public record Result(int attempts, Optional<BigDecimal> points) {

        public boolean isEmpty() {
            return attempts == 0 && points.isEmpty();
        }
    }

    /// The results of both learners at an assignment, and the result after the merge.
    ///
    /// @param extraAttempts how many of the combined attempts are beyond the limit
    public record AssignmentEffect(
            String title, int possible, Result kept, Result merged, Result after, int extraAttempts) {}

    public int extraAttempts() {
        return assignments.stream().mapToInt(AssignmentEffect::extraAttempts).sum();
    }
}
