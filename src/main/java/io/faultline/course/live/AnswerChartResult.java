package io.faultline.course.live;

import java.util.List;

/// The questions of an [AnswerSource] with the chart of one of them, or the reason why there is none.
public sealed interface AnswerChartResult {

    /// A chart that may be shown now.
    ///
    /// @param questions the IDs of all choice and number questions, in the order of the lab
    /// @param selected the ID of the charted question
    /// @param step the title of its step
    record Available(List<String> questions, String selected, String step, AnswerChart chart)
            implements AnswerChartResult {}

    /// Nothing may be shown, not even the question.
    record Unavailable(String reason) implements AnswerChartResult {}
}
