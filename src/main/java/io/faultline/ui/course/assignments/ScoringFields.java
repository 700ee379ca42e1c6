package io.faultline.ui.course.assignments;

import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.LateRule;
import io.faultline.typed.Typed;
import io.faultline.ui.course.Count;
import io.faultline.ui.field.FormField;
import io.faultline.ui.field.NumberRange;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormValues;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;

/// The fields of an assignment that decide what an attempt is worth.
@NullMarked
final class ScoringFields {

    private static final int MAX_CREDITS = 20;

    private final FieldSpec<Boolean> acceptsLate;
    private final FieldSpec<BigDecimal> penalty;
    private final FieldSpec<Integer> attempts;
    private final FieldSpec<Boolean> reduced;
    private final FieldSpec<List<BigDecimal>> credits;
    private final FieldSpec<BigDecimal> weight;

    /// Creates the fields with the values of a stored assignment, or else with the usual ones.
    ///
    /// @param graded whether the attempts can be limited, which those of practice cannot
    ScoringFields(Optional<Assignment> stored, Function<FormValues, AttemptRule> usual, BooleanSupplier graded) {
        Function<FormValues, AttemptRule> rule =
                values -> stored.map(Assignment::attempts).orElseGet(() -> usual.apply(values));
        LateRule late = stored.map(Assignment::late).orElseGet(() -> new LateRule.PerDay(10));
        acceptsLate = FormFields.choice(
                        "late",
                        "Late work",
                        List.of(
                                FieldOption.of(false, "No credit for late work"),
                                FieldOption.of(true, "Penalty per day or part of a day")))
                .withDefault(late instanceof LateRule.PerDay)
                .halfWidth();
        penalty = FormFields.decimal("penalty", "Late penalty in percent per day", new NumberRange(0, 100, 2, "%"))
                .withDefault(
                        late instanceof LateRule.PerDay(double percent) ? BigDecimal.valueOf(percent) : BigDecimal.TEN)
                .required("Enter the late penalty, such as 10.")
                .visibleWhen(values -> values.get(acceptsLate))
                .halfWidth();
        attempts = FormFields.typed(
                        "attempts", "Attempts", ScoringFields::parseAttempts, most -> most == 0 ? "" : most.toString())
                .defaultFrom(values -> rule.apply(values).most())
                .optional()
                .help("Leave blank for unlimited. "
                        + (stored.filter(Assignment::isFinalExam).isPresent()
                                ? "Each is a sitting of all parts, and the best one counts."
                                : "The best attempt counts."))
                .visibleWhen(_ -> graded.getAsBoolean())
                .halfWidth();
        weight = FormFields.decimal("weight", "Weight", new NumberRange(0, 1_000, 3, ""))
                .withDefault(stored.map(Assignment::weight).orElse(BigDecimal.ONE))
                .required("Enter a weight, such as 1.")
                .halfWidth();
        reduced = FormFields.checkBox("reduced", "Reduce the credit if you grant another attempt or a make-up")
                .withDefault(stored.stream()
                        .flatMap(one -> one.attempts().factors().stream())
                        .anyMatch(factor -> factor < 1))
                .visibleWhen(this::hasOneAttempt);
        credits = FormFields.typed(
                        "credits",
                        "Credit per attempt (%)",
                        ScoringFields::parseCredits,
                        all -> FormField.writing().shown(all))
                .defaultFrom(values -> rule.apply(values).factors().stream()
                        .map(factor -> BigDecimal.valueOf(factor).movePointRight(2))
                        .toList())
                .required("Enter the credit for each attempt, such as 100.")
                .help("The last value applies to all later attempts.")
                .visibleWhen(values -> graded.getAsBoolean() && (!hasOneAttempt(values) || values.get(reduced)));
    }

    /// Returns the fields.
    ///
    /// @param otherWeights the sum of the weights of the other assignments in the class
    /// @param count how many assignments get these values
    List<FieldSpec<?>> fields(Function<FormValues, BigDecimal> otherWeights, IntSupplier count) {
        return List.of(
                acceptsLate,
                penalty,
                FormFields.heading("Attempts and weight"),
                attempts,
                weight.helpFrom(values ->
                        describeShare(weight(values), Math.max(1, count.getAsInt()), otherWeights.apply(values))),
                reduced,
                credits);
    }

    LateRule lateRule(FormValues values) {
        return values.get(acceptsLate)
                ? new LateRule.PerDay(
                        values.find(penalty).orElse(BigDecimal.ZERO).doubleValue())
                : new LateRule.NotAccepted();
    }

    AttemptRule attemptRule(FormValues values) {
        if (!values.isVisible(credits)) {
            return values.isVisible(attempts) ? AttemptRule.ONCE : AttemptRule.ANY_NUMBER;
        }
        var factors = values.get(credits).stream()
                .map(percent -> percent.movePointLeft(2).doubleValue())
                .toList();
        return new AttemptRule(values.find(attempts).orElse(0), factors);
    }

    BigDecimal weight(FormValues values) {
        return values.get(weight);
    }

    private boolean hasOneAttempt(FormValues values) {
        return values.find(attempts).orElse(0) == 1;
    }

    private static String describeShare(BigDecimal own, int count, BigDecimal others) {
        if (own.signum() == 0) {
            return "Does not count toward the total.";
        }
        BigDecimal total = own.multiply(BigDecimal.valueOf(count)).add(others);
        return (count > 1 ? "Each assignment has " : "")
                + Count.points(own.movePointRight(2).divide(total, 1, RoundingMode.HALF_UP))
                + "% of all weights in this class. 0 does not count.";
    }

    private static Typed<Integer> parseAttempts(String text) {
        return new NumberRange(0, Allowance.MOST_ATTEMPTS, 0, "")
                .read(FormField.writing(), text)
                .then(number -> new Typed.Read<>(number.intValueExact()));
    }

    private static Typed<List<BigDecimal>> parseCredits(String text) {
        return FormField.writing()
                .numbers(text, BigDecimal.valueOf(100))
                .then(all -> all.size() <= MAX_CREDITS
                        ? new Typed.Read<>(all)
                        : new Typed.Unclear<>(
                                "You entered " + all.size() + " numbers. Enter at most " + MAX_CREDITS + "."));
    }
}
