package io.faultline.rehearsal.exercise;

import static io.faultline.rehearsal.exercise.ExerciseException.require;

import java.math.BigDecimal;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Writes a question as a check of `lab.yaml` and a task of a step's text.
public final class QuestionYaml {

    private static final int MAX_POINTS = 1_000;
    private static final int MAX_OPTIONS = 20;
    private static final double MAX_NUMBER = 1e15;

    private QuestionYaml() {}

    /// Returns the check as a YAML flow map on one line.
    ///
    /// @throws ExerciseException if the question is incomplete
    public static String check(ExerciseQuestion question, String id, String step) {
        String ask = Escapes.oneLine(question.ask());
        require(!ask.isEmpty(), "Enter the text of the question.");
        requirePoints(question.points(), ask);
        String answer = switch (question) {
            case ExerciseQuestion.MultipleChoice choice -> choice(choice);
            case ExerciseQuestion.Numeric number -> number(number);
            case ExerciseQuestion.FreeText text -> text(text);
        };
        return "{ id: " + Escapes.yaml(id) + ", step: " + Escapes.yaml(step) + ", points: " + question.points()
                + ", answer: { ask: " + Escapes.yaml(ask) + ", " + answer + " }";
    }

    /// Returns the directive that shows the question in a text.
    public static String task(String id) {
        return "::task[Answer the question.]{checks=" + id + "}";
    }

    private static String choice(ExerciseQuestion.MultipleChoice question) {
        List<String> options = question.options().stream().map(Escapes::oneLine).toList();
        require(options.size() >= 2 && options.size() <= MAX_OPTIONS, "Enter 2 to " + MAX_OPTIONS + " options.");
        require(
                !options.contains("") && new TreeSet<>(options).size() == options.size(),
                "Enter a different text for each option.");
        require(question.correct() >= 0 && question.correct() < options.size(), "Select the correct option.");
        String list = IntStream.range(0, options.size())
                .mapToObj(i -> "{ id: option-" + (i + 1) + ", text: " + Escapes.yaml(options.get(i)) + " }")
                .collect(Collectors.joining(", "));
        return "kind: choice, options: [" + list + "] }, truth: option-" + (question.correct() + 1);
    }

    private static String number(ExerciseQuestion.Numeric question) {
        require(Math.abs(question.answer()) < MAX_NUMBER, "Enter a correct answer with at most 15 digits.");
        require(
                question.tolerance() >= 0 && question.tolerance() < MAX_NUMBER,
                "Enter a tolerance of 0 or more, with at most 15 digits.");
        String unit = Escapes.oneLine(question.unit());
        return "kind: number" + (unit.isEmpty() ? "" : ", unit: " + Escapes.yaml(unit)) + " }, truth: "
                + Escapes.yaml(decimal(question.answer())) + ", tolerance: " + decimal(question.tolerance());
    }

    private static String text(ExerciseQuestion.FreeText question) {
        String rubric = Escapes.oneLine(question.rubric());
        return "kind: text, min: 1 }, rubric: [{ id: answer, points: " + question.points() + ", text: "
                + Escapes.yaml(rubric.isEmpty() ? "The answer is correct and complete." : rubric) + " }]";
    }

    private static String decimal(double value) {
        return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }

    static void requirePoints(int points, String text) {
        require(points >= 1 && points <= MAX_POINTS, "Enter 1 to 1,000 points for “" + text + "”");
    }
}
