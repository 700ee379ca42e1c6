package io.faultline.grading;

/// The state of a question that carries over to a retry, so that retrying cannot undo a wrong answer or reopen a
/// prediction whose outcome the learner has seen.
///
/// @param given   the latest answer; empty if there is none
/// @param tries   how many of the question's tries are used
/// @param missed  whether it is a prediction whose event happened before it was answered
/// @param locked  whether the answer is final
/// @param feedback the text of the verdict
/// @param truth   the correct answer, once it has been graded
public record CarriedAnswer(
        String check,
        String given,
        int tries,
        boolean missed,
        boolean locked,
        Verdict.State state,
        int points,
        String feedback,
        String truth) {}
