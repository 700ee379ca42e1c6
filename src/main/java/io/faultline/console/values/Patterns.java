package io.faultline.console.values;

import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.ScriptBlock;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Row;
import io.faultline.console.syntax.Span;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// `-match`, `-replace` and `-split`: regular expressions, paid from the budget by [MeteredRegex].
public record Patterns(boolean cased) {
    /// Stands for `_` in the name of a group.
    private static final String LINE = "0x5F";

    private static final Pattern GROUP = Pattern.compile("\\(\\?<[A-Za-z_]\\w*>|\\\\k<[A-Za-z_]\\w*>");
    private static final Pattern PLACE = Pattern.compile("\\$(?:(\\d+)|\\{(\\w+)}|([&$`'_]))");

    private Matcher matcher(@Nullable Object text, @Nullable Object expression) {
        String whole = Cells.text(text);
        try {
            return MeteredRegex.matcher(
                    named(literals(Cells.text(expression))),
                    Pattern.UNIX_LINES | Pattern.UNICODE_CHARACTER_CLASS | (cased ? 0 : Pattern.CASE_INSENSITIVE),
                    whole);
        } catch (PatternSyntaxException wrong) {
            throw Faults.operator(
                    "InvalidRegularExpression",
                    "The regular expression pattern " + Cells.text(expression) + " is not valid.");
        }
    }

    /// Groups may have a `_` in their names in .NET, and not in Java.
    private static String named(String expression) {
        return expression.indexOf('_') < 0
                ? expression
                : GROUP.matcher(expression).replaceAll(group -> group.group().replace("_", LINE));
    }

    public boolean matches(@Nullable Object text, @Nullable Object expression) {
        return MeteredRegex.find(matcher(text, expression));
    }

    /// What `$Matches` is then: the whole as `0`, groups by their names or numbers. Nothing when it does not match.
    public Optional<Map<Object, @Nullable Object>> groups(@Nullable Object text, @Nullable Object expression) {
        Matcher matcher = matcher(text, expression);
        return MeteredRegex.find(matcher) ? Optional.of(groups(matcher)) : Optional.empty();
    }

    private static Map<Object, @Nullable Object> groups(Matcher matcher) {
        Budget.work(5L * (matcher.groupCount() + 1));
        Map<Object, @Nullable Object> found = new LinkedHashMap<>();
        Map<Integer, String> names = new TreeMap<>();
        matcher.namedGroups().forEach((name, number) -> names.put(number, name.replace(LINE, "_")));
        int unnamed = 0;
        for (int i = 0; i <= matcher.groupCount(); i++) {
            Object name = names.containsKey(i) ? names.get(i) : (Object) (long) unnamed++;
            if (matcher.start(i) >= 0) {
                found.put(name, matcher.group(i));
            }
        }
        return Budget.track(found);
    }

    /// `[regex]::Matches`: each with its groups, and where it begins.
    public List<Row> all(@Nullable Object text, @Nullable Object expression, int most) {
        Matcher matcher = matcher(text, expression);
        List<Row> all = new ArrayList<>();
        while (all.size() < most && MeteredRegex.find(matcher)) {
            all.add(match(matcher));
        }
        return all;
    }

    /// @param how the expression, and what comes instead; nothing unless said
    /// @param asArgument whether a script block receives the match as its argument, and not as `$_`
    public String replace(@Nullable Object text, @Nullable Object how, boolean asArgument) {
        List<@Nullable Object> both = Objects.list(how);
        if (both.size() > 2) {
            throw Faults.operator(
                    "BadReplaceArgument",
                    "The -replace operator allows only two elements to follow it, not " + both.size() + ".");
        }
        String instead = both.size() < 2 ? "" : Cells.text(both.get(1));
        Budget.replace(Cells.text(text), instead);
        Matcher matcher = matcher(text, both.isEmpty() ? "" : both.getFirst());
        StringBuilder replaced = new StringBuilder();
        while (MeteredRegex.find(matcher)) {
            matcher.appendReplacement(
                    replaced,
                    Matcher.quoteReplacement(Budget.scoped(() -> both.size() == 2
                                    && both.get(1) instanceof ScriptBlock block
                            ? Operation.text(
                                    asArgument ? block.call(Objects.list(match(matcher))) : block.run(match(matcher)))
                            : filled(instead, matcher, Cells.text(text)))));
            Budget.length(replaced.length());
        }
        matcher.appendTail(replaced);
        Budget.length(replaced.length());
        return Budget.track(replaced.toString());
    }

    /// `$1`, `${name}`, `$&` for all of it, `$$` for the sign; what names no group stays as it is.
    private static String filled(String instead, Matcher found, String input) {
        Map<Object, @Nullable Object> groups = groups(found);
        Budget.work(instead.length());
        return PLACE.matcher(instead).replaceAll(place -> {
            String name = place.group(1) == null ? place.group(2) : place.group(1);
            Object group = name != null
                    ? group(found, groups, name)
                    : switch (place.group(3)) {
                        case "&" -> found.group();
                        case "`" -> input.substring(0, found.start());
                        case "'" -> input.substring(found.end());
                        case "_" -> input;
                        default -> "$";
                    };
            return Matcher.quoteReplacement(Budget.track(group == null ? place.group() : group.toString()));
        });
    }

    /// Null when there is none of this name; one that has matched nothing is empty.
    private static @Nullable Object group(Matcher found, Map<Object, @Nullable Object> groups, String name) {
        boolean numbered = name.length() < 4
                && name.chars().allMatch(Character::isDigit)
                && Integer.parseInt(name) <= found.groupCount();
        Object group = groups.get(numbered ? (Object) Long.valueOf(name) : name);
        boolean empty = numbered || found.namedGroups().containsKey(name.replace("_", LINE));
        return group == null && empty ? "" : group;
    }

    /// @param how the expression or a block, into how many parts at most, and options; groups in it stay
    public List<String> split(@Nullable Object text, @Nullable Object how) {
        String whole = Cells.text(text);
        List<@Nullable Object> given = Objects.list(how);
        Object at = given.isEmpty() ? "" : given.getFirst();
        int most = given.size() < 2 ? 0 : (int) Numeric.number(given.get(1));
        String options = given.size() < 3 ? "" : Cells.text(given.get(2)).toLowerCase(Locale.ROOT);
        List<int[]> cuts = at instanceof ScriptBlock block ? cuts(whole, block) : cuts(whole, at, options);
        int from = most < 0 ? Math.max(0, cuts.size() + 1 + most) : 0; // counted from the end
        int to = most > 0 ? Math.min(cuts.size(), most - 1) : cuts.size();
        List<String> parts = new ArrayList<>();
        int begin = 0;
        for (int[] cut : cuts.subList(from, Math.max(from, to))) {
            parts.add(Budget.track(whole.substring(begin, cut[0])));
            for (int i = 2; i < cut.length; i += 2) {
                parts.add(Budget.track(whole.substring(cut[i], cut[i + 1])));
            }
            begin = cut[1];
        }
        parts.add(Budget.track(whole.substring(begin)));
        return parts;
    }

    /// Where it begins and ends, and the groups in it.
    private List<int[]> cuts(String whole, @Nullable Object at, String options) {
        String flags = options.contains("simplematch") ? "" : options.contains("multiline") ? "(?m)" : "";
        String expression = options.contains("simplematch") ? Pattern.quote(Cells.text(at)) : Cells.text(at);
        Matcher matcher = matcher(whole, flags + expression);
        List<int[]> cuts = new ArrayList<>();
        long bounds = 0;
        while (MeteredRegex.find(matcher)) {
            Budget.work(10L + matcher.groupCount());
            int[] cut = IntStream.rangeClosed(0, matcher.groupCount())
                    .filter(i -> matcher.start(i) >= 0)
                    .flatMap(i -> IntStream.of(matcher.start(i), matcher.end(i)))
                    .toArray();
            cuts.add(cut);
            bounds += cut.length;
            Budget.length(bounds / 2);
        }
        return cuts;
    }

    private static List<int[]> cuts(String whole, ScriptBlock block) {
        return IntStream.range(0, whole.length())
                .filter(i -> Objects.isTrue(Objects.whole(block.run(whole.substring(i, i + 1)))))
                .mapToObj(i -> new int[] {i, i + 1})
                .toList();
    }

    /// Escapes what is a literal in .NET but not in Java: a `{` that begins no quantifier, and `[` inside a class.
    private static String literals(String expression) {
        Budget.work(expression.length());
        StringBuilder escaped = new StringBuilder();
        boolean inClass = false;
        for (int i = 0; i < expression.length(); i++) {
            char c = expression.charAt(i);
            if (c == '\\') {
                int close = expression.startsWith("Q", i + 1)
                        ? expression.indexOf("\\E", i) + 1
                        : expression.regionMatches(true, i + 1, "p{", 0, 2) ? expression.indexOf('}', i) : i + 1;
                int end = close <= i ? expression.length() : Math.min(expression.length(), close + 1);
                escaped.append(expression, i, end);
                i = end - 1;
                continue;
            }
            boolean quantifier = i + 1 < expression.length() && Character.isDigit(expression.charAt(i + 1));
            if (inClass && expression.startsWith("-[", i)) {
                throw Faults.notModelled("Subtracting character classes", new Span("", 0, 0));
            }
            escaped.append(((c == '[' || c == '&') && inClass) || (c == '{' && !quantifier) ? "\\" : "")
                    .append(c);
            inClass = c == '[' || (inClass && c != ']');
        }
        return escaped.toString();
    }

    /// Returns a .NET Match. Its groups are in .NET's order, in which the named ones come last.
    private static Row match(Matcher matcher) {
        Map<Integer, String> names = new TreeMap<>();
        matcher.namedGroups().forEach((name, number) -> names.put(number, name.replace(LINE, "_")));
        NamedList groups = new NamedList();
        IntStream.rangeClosed(0, matcher.groupCount())
                .filter(i -> !names.containsKey(i))
                .forEach(i -> groups.add(capture(matcher, i, Integer.toString(groups.size()))));
        names.forEach((i, name) -> groups.add(capture(matcher, i, name)));
        return capture(matcher, 0, "0").with("Groups", groups);
    }

    private static Row capture(Matcher matcher, int group, String name) {
        return matcher.start(group) < 0
                ? capture(name, -1, "")
                : capture(name, matcher.start(group), matcher.group(group));
    }

    private static Row capture(String name, long start, String value) {
        return Row.of(Kind.CAPTURE)
                .with("Success", start >= 0)
                .with("Name", name)
                .with("Index", Math.max(0, start))
                .with("Length", (long) value.length())
                .with("Value", value)
                .known(value);
    }

    static Row noMatch() {
        return capture("0", -1, "").with("Groups", new NamedList());
    }
}
