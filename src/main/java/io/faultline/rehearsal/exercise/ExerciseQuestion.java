package io.faultline.rehearsal.exercise;

import java.util.List;

/// A question that an instructor entered in a form. All texts are plain text.
public sealed interface ExerciseQuestion {

    String ask();

    int points();

    /// A multiple-choice question.
    ///
    /// @param correct the index of the correct option, from 0
    record MultipleChoice(String ask, int points, List<String> options, int correct) implements ExerciseQuestion {
        public MultipleChoice {
            options = List.copyOf(options);
        }
    }

    /// A question whose answer is a number.
    record Numeric(String ask, int points, double answer, double tolerance, String unit) implements ExerciseQuestion {}

    /// A question that the instructor grades.
    ///
    /// @param rubric what a good answer contains; can be empty
    record FreeText(String ask, int points, String rubric) implements ExerciseQuestion {}
}
