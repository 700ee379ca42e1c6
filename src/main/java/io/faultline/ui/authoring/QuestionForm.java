package io.faultline.ui.authoring;

import io.faultline.rehearsal.exercise.ExerciseQuestion;
import io.faultline.ui.field.FormField;
import io.faultline.ui.field.NumberRange;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormSpec;
import io.faultline.ui.form.FormValues;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The fields of a question, for a recorded exercise and for the lab editor.
final class QuestionForm {

    private static final int MAX_TEXT_LENGTH = 500;
    private static final int MAX_OPTIONS = 10;

    private static final NumberRange NUMBERS = new NumberRange(0, 1_000_000_000, 6, "");

    private enum Kind {
        CHOICE,
        NUMBER,
        TEXT
    }

    private static final FieldSpec<String> ASK = FormFields.text("ask", "Question")
            .required("Enter the question.")
            .validate(text -> ExerciseForm.checkLength(text, MAX_TEXT_LENGTH));
    private static final FieldSpec<Kind> KIND = FormFields.choice(
            "kind",
            "Answer type",
            List.of(
                    FieldOption.of(Kind.CHOICE, "Multiple choice"),
                    FieldOption.of(Kind.NUMBER, "Number"),
                    FieldOption.of(Kind.TEXT, "Written answer").tagged("graded by you")));
    private static final FieldSpec<String> OPTIONS = only(Kind.CHOICE, FormFields.multiLine("options", "Options"))
            .help("One per line.")
            .required("Enter at least two options.")
            .validate(text -> checkOptions(lines(text)));

    /// Optional, so that no option becomes the correct one by default. Its value is the option's text, so
    /// that it stays correct when the lines are reordered.
    private static final FieldSpec<String> CORRECT = FormFields.<String>choice(
                    "correct", "Correct option", values -> FieldOption.all(lines(values.get(OPTIONS)), text -> text))
            .visibleWhen(values -> !values.get(OPTIONS).isEmpty())
            .optional();

    private static final FieldSpec<BigDecimal> ANSWER =
            only(Kind.NUMBER, decimal("answer", "Correct answer")).halfWidth();
    private static final FieldSpec<String> UNIT = only(Kind.NUMBER, FormFields.text("unit", "Unit (optional)"))
            .validate(text -> ExerciseForm.checkLength(text, 20))
            .optional()
            .halfWidth();
    private static final FieldSpec<BigDecimal> TOLERANCE = only(Kind.NUMBER, decimal("tolerance", "Tolerance"))
            .withDefault(BigDecimal.ZERO)
            .help("How far an answer can be above or below the correct one.");
    private static final FieldSpec<String> RUBRIC = only(
                    Kind.TEXT, FormFields.text("rubric", "What a good answer contains (optional)"))
            .validate(text -> ExerciseForm.checkLength(text, MAX_TEXT_LENGTH))
            .help("This becomes the rubric for grading.")
            .optional();
    static final FieldSpec<Integer> POINTS =
            FormFields.integer("points", "Points", 1, 100).withDefault(10).halfWidth();

    private QuestionForm() {}

    /// Returns the form, followed by more fields.
    static FormSpec create(FieldSpec<?>... more) {
        List<FieldSpec<?>> fields =
                new ArrayList<>(List.of(ASK, KIND, OPTIONS, CORRECT, ANSWER, UNIT, TOLERANCE, RUBRIC, POINTS));
        fields.addAll(List.of(more));
        return FormSpec.of(fields)
                .check(
                        CORRECT,
                        values -> values.find(CORRECT).isPresent()
                                ? Optional.empty()
                                : Optional.of("Select the correct option."));
    }

    static boolean hasFixedAnswer(FormValues values) {
        return values.get(KIND) != Kind.TEXT;
    }

    static ExerciseQuestion read(FormValues values) {
        String ask = values.get(ASK);
        int points = values.get(POINTS);
        return switch (values.get(KIND)) {
            case CHOICE -> {
                List<String> options = lines(values.get(OPTIONS));
                yield new ExerciseQuestion.MultipleChoice(ask, points, options, options.indexOf(values.get(CORRECT)));
            }
            case NUMBER ->
                new ExerciseQuestion.Numeric(
                        ask,
                        points,
                        values.get(ANSWER).doubleValue(),
                        values.get(TOLERANCE).doubleValue(),
                        values.get(UNIT));
            case TEXT -> new ExerciseQuestion.FreeText(ask, points, values.get(RUBRIC));
        };
    }

    static FormValues fill(ExerciseQuestion question) {
        FormValues values = create().defaults().with(ASK, question.ask()).with(POINTS, question.points());
        return switch (question) {
            case ExerciseQuestion.MultipleChoice choice ->
                values.with(OPTIONS, String.join("\n", choice.options()))
                        .with(CORRECT, choice.options().get(choice.correct()));
            case ExerciseQuestion.Numeric number ->
                values.with(KIND, Kind.NUMBER)
                        .with(ANSWER, BigDecimal.valueOf(number.answer()))
                        .with(TOLERANCE, BigDecimal.valueOf(number.tolerance()))
                        .with(UNIT, number.unit());
            case ExerciseQuestion.FreeText text -> values.with(KIND, Kind.TEXT).with(RUBRIC, text.rubric());
        };
    }

    private static FieldSpec<BigDecimal> decimal(String key, String label) {
        return FormFields.parsed(
                key,
                label,
                QuestionForm::parseNumber,
                number -> FormField.writing().shown(number));
    }

    private static BigDecimal parseNumber(String text) {
        var typed = NUMBERS.read(FormField.writing(), text);
        return typed.value()
                .orElseThrow(() -> new IllegalArgumentException(typed.fault().orElse("Enter a number.")));
    }

    private static <T> FieldSpec<T> only(Kind kind, FieldSpec<T> field) {
        return field.visibleWhen(values -> values.get(KIND) == kind);
    }

    private static List<String> lines(String text) {
        return text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    }

    private static Optional<String> checkOptions(List<String> options) {
        if (options.size() < 2 || options.size() > MAX_OPTIONS) {
            return Optional.of("Enter 2 to " + MAX_OPTIONS + " options.");
        }
        if (Set.copyOf(options).size() < options.size()) {
            return Optional.of("Two options are the same. Change or remove one of them.");
        }
        return options.stream()
                .flatMap(option -> ExerciseForm.checkLength(option, MAX_TEXT_LENGTH).stream())
                .findFirst();
    }
}
