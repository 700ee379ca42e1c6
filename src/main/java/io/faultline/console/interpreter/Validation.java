package io.faultline.console.interpreter;

import io.faultline.console.ShellError;
import io.faultline.console.ShellFailure;
import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.ScriptBlock;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Compare;
import io.faultline.console.rows.Objects;
import io.faultline.console.syntax.Routine.Declaration;
import io.faultline.console.syntax.Span;
import io.faultline.console.syntax.Syntax;
import io.faultline.console.values.Faults;
import io.faultline.console.values.Numeric;
import io.faultline.console.values.Operation;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Checks the argument of a function against the attributes of its parameter, such as `[ValidateSet('Up', 'Down')]`.
record Validation(Evaluator evaluator, Declaration declared, Span at) {

    private static final Pattern ATTRIBUTE =
            Pattern.compile("(?is)\\[Validate(\\w+)\\((.*?)\\)\\s*](?=\\[[a-z][\\w.]*\\(|$)");

    /// The operations that one character of an attribute costs to parse.
    private static final int PARSE = 20;

    static boolean isAttribute(String text) {
        return text.regionMatches(true, 0, "[Validate", 0, 9);
    }

    /// Checks a value that is assigned to the variable.
    void checkAssignment(@Nullable Object value) {
        long length = declared.said().length();
        Budget.work(length + length * length / 500);
        try {
            check(value);
        } catch (ShellFailure failure) {
            if (failure.error().kind() != ShellError.Kind.PARAMETER) {
                throw failure;
            }
            throw Faults.operator(
                    "ValidateSetFailure",
                    "The variable cannot be validated because the value " + Cells.text(value)
                            + " is not a valid value for the " + declared.name() + " variable.");
        }
    }

    void check(@Nullable Object value) {
        Matcher attribute = ATTRIBUTE.matcher(declared.said());
        while (attribute.find()) {
            check(attribute.group(1), attribute.group(2).strip(), value);
        }
    }

    /// A mandatory parameter takes no null and no empty string, unless an attribute allows it.
    void checkMandatory(@Nullable Object value) {
        String attributes = declared.said().toLowerCase(Locale.ROOT);
        if (declared.type().equalsIgnoreCase("[string]")) {
            if (Cells.text(value).isEmpty() && !attributes.contains("[allowemptystring(")) {
                throw notAllowed("an empty string", "EmptyString");
            }
        } else if (value instanceof Collection<?> items
                && items.isEmpty()
                && !attributes.contains("[allowemptycollection(")) {
            throw notAllowed("an empty array", "EmptyArray");
        } else if (value == null && !attributes.contains("[allownull(")) {
            throw notAllowed("null", "Null");
        }
    }

    private void check(String rule, String source, @Nullable Object value) {
        List<@Nullable Object> items = value == null ? Collections.singletonList(null) : Objects.list(value);
        List<@Nullable Object> limits = arguments(source);
        Object first = limits.isEmpty() ? null : limits.getFirst();
        String allowed = Cells.joined(limits, ",", Cells::text);
        switch (rule.toLowerCase(Locale.ROOT)) {
            case "notnull" -> require(items.stream().allMatch(java.util.Objects::nonNull), "The argument is null.");
            case "notnullorempty" ->
                require(
                        !items.isEmpty()
                                && items.stream()
                                        .noneMatch(one -> Cells.text(one).isEmpty()),
                        "The argument is null or empty. Provide an argument that is not null or empty,"
                                + " and then try the command again.");
            case "count" ->
                require(
                        isWithin(items.size(), limits),
                        "The number of arguments (" + items.size() + ") is not within the range \"" + allowed + "\".");
            case "set" ->
                each(
                        items,
                        one -> limits.stream()
                                .anyMatch(word -> Compare.test(
                                        Cells.text(word),
                                        "eq",
                                        one,
                                        source.matches("(?is).*IgnoreCase\\s*+=\\s*+\\$false.*"))),
                        "does not belong to the set \"" + allowed + "\" specified by the ValidateSet attribute."
                                + " Supply an argument that is in the set and then try the command again");
            case "range" -> items.forEach(one -> checkRange(one, limits));
            case "length" ->
                each(
                        items,
                        one -> isWithin(Cells.text(one).length(), limits),
                        "does not have a length within the range \"" + allowed + "\"");
            case "pattern" ->
                each(
                        items,
                        one -> Objects.isTrue(new Operation().of(Cells.text(one), "match", first)),
                        "does not match the \"" + allowed + "\" pattern. Supply an argument that matches \"" + allowed
                                + "\" and try the command again");
            case "script" ->
                each(
                        items,
                        one -> first instanceof ScriptBlock block && Objects.isTrue(Objects.whole(block.run(one))),
                        "did not pass the validation script " + source);
            default -> throw Faults.notModelled("The attribute Validate" + rule, at);
        }
    }

    private void checkRange(@Nullable Object value, List<@Nullable Object> limits) {
        Budget.work(Budget.STEP);
        if (limits.size() != 2) {
            throw Faults.notModelled("This form of ValidateRange", at);
        }
        boolean low = Numeric.number(value) < Numeric.number(limits.getFirst());
        String limit = Cells.text(low ? limits.getFirst() : limits.getLast());
        require(
                isWithin(Numeric.number(value), limits),
                "The " + Cells.text(value) + " argument is "
                        + (low ? "less than the minimum" : "greater than the maximum")
                        + " allowed range of " + limit + ". Supply an argument that is " + (low ? "greater" : "less")
                        + " than or equal to " + limit + " and then try the command again.");
    }

    private List<@Nullable Object> arguments(String source) {
        String positional = source.split("(?i),\\s*(ErrorMessage|IgnoreCase)\\s*=", -1)[0];
        Budget.work((long) PARSE * positional.length());
        return evaluator.results(Syntax.read(positional));
    }

    private static boolean isWithin(double number, List<@Nullable Object> limits) {
        return !limits.isEmpty()
                && number >= Numeric.number(limits.getFirst())
                && number <= Numeric.number(limits.getLast());
    }

    private void each(List<@Nullable Object> items, Predicate<@Nullable Object> rule, String complaint) {
        for (Object item : items) {
            Budget.work(Budget.STEP);
            require(rule.test(item), "The argument \"" + Cells.text(item) + "\" " + complaint + ".");
        }
    }

    private void require(boolean valid, String complaint) {
        if (!valid) {
            throw failure("", "Cannot validate argument on parameter '" + declared.name() + "'. " + complaint);
        }
    }

    private ShellFailure notAllowed(String what, String id) {
        return failure(
                id + "NotAllowed",
                "Cannot bind argument to parameter '" + declared.name() + "' because it is " + what + ".");
    }

    private ShellFailure failure(String suffix, String text) {
        String reason = "ParameterArgumentValidationError" + suffix;
        return new ShellFailure(new ShellError(ShellError.Kind.PARAMETER, reason, reason, text, "", at.by("")));
    }
}
