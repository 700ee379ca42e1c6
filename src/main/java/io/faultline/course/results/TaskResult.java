package io.faultline.course.results;

import io.faultline.lab.Variant;
import java.util.List;
import java.util.Optional;

/// How a class did in one task.
///
/// @param check the ID of the task's first check
/// @param example the variant of one learner, in which the task and its wrong answers are worded
/// @param skipped how many of the wrong ones skipped the question
public record TaskResult(
        String check, Variant example, OutcomeCounts counts, Optional<WrongAnswer> commonest, int skipped) {

    /// The most common wrong answer, or the few that are equally common.
    ///
    /// @param learners how many gave each of them
    public record WrongAnswer(List<String> labels, int learners) {}
}
