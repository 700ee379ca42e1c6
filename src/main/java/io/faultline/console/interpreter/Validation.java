package io.faultline.console.interpreter;

import io.faultline.console.ShellError;
import io.faultline.console.ShellFailure;
import io.faultline.console.budget.Budget;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Objects;
import io.faultline.console.syntax.Routine.Declaration;
import io.faultline.console.syntax.Span;
import io.faultline.console.values.Numeric;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// `[ValidateSet('Up', 'Down')]` and `[ValidateRange(1, 64)]` of a parameter.
final class Validation {
    private static final Pattern ATTRIBUTE = Pattern.compile("(?is)\\[Validate(Set|Range)\\((.*?)\\)\\s*]");

    private Validation() {}

    static void check(Declaration declared, @Nullable Object value, Span at) {
        Matcher attribute = ATTRIBUTE.matcher(declared.said());
        while (value != null && attribute.find()) {
            List<String> words = Arrays.stream(attribute.group(2).split(",", -1))
                    .map(word -> word.strip().replaceAll("^['\"]|['\"]$", ""))
                    .toList();
            boolean set = attribute.group(1).equalsIgnoreCase("Set");
            for (Object one : Objects.list(value)) {
                String text = Cells.text(one);
                Budget.work(words.size());
                if (set ? words.stream().noneMatch(text::equalsIgnoreCase) : !isWithin(one, words)) {
                    throw wrong(declared, text, set, String.join(",", words), at);
                }
            }
        }
    }

    private static boolean isWithin(@Nullable Object one, List<String> words) {
        double number = Numeric.number(one);
        return number >= Numeric.number(words.getFirst()) && number <= Numeric.number(words.getLast());
    }

    private static ShellFailure wrong(Declaration declared, String value, boolean set, String words, Span at) {
        String reason = "ParameterArgumentValidationError";
        return new ShellFailure(new ShellError(
                ShellError.Kind.PARAMETER,
                reason,
                reason,
                "Cannot validate argument on parameter '" + declared.name() + "'. The argument \"" + value + "\" "
                        + (set ? "does not belong to the set \"" : "is not within the range \"") + words + "\".",
                "",
                at.by("")));
    }
}
