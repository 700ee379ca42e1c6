package io.faultline.console.values;

import io.faultline.console.ShellFailure;
import io.faultline.console.budget.Budget;
import io.faultline.console.budget.SizeEstimator;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Compare;
import io.faultline.console.syntax.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Methods of texts. Case counts in them, as in .NET.
public final class Texts {
    /// Matches the remaining methods of a .NET string, of an enumeration and of a character.
    private static final Pattern OTHER_METHODS =
            Pattern.compile("(to|get|is|has).*|clone|copyto|normalize|lastindexofany");

    private Texts() {}

    static Object method(String text, String name, List<@Nullable Object> given, Span at) {
        String first = given.isEmpty() ? "" : Cells.text(given.getFirst());
        Budget.read(cost(text, name, first));
        boolean comparison = given.size() > 1 && given.getLast() instanceof String;
        if (name.equals("indexof") && given.size() == 3 && !comparison) {
            int start = place(given, 1, text.length());
            return (long) text.indexOf(first, start, start + place(given, 2, text.length() - start));
        }
        if (name.endsWith("indexof") && given.size() - (comparison ? 1 : 0) > 2) {
            throw Overloads.unsupported(name, given, at);
        }
        return switch (name) {
            case "toupper", "toupperinvariant" -> text.toUpperCase(Locale.ROOT);
            case "tolower", "tolowerinvariant" -> text.toLowerCase(Locale.ROOT);
            case "trim" -> text.substring(Math.min(begin(text, given), end(text, given)), end(text, given));
            case "trimstart" -> text.substring(begin(text, given));
            case "trimend" -> text.substring(0, end(text, given));
            case "startswith" -> text.regionMatches(isBlind(given), 0, first, 0, first.length());
            case "endswith" ->
                text.regionMatches(isBlind(given), text.length() - first.length(), first, 0, first.length());
            case "contains" -> folded(text, given).contains(folded(first, given));
            case "indexof" -> (long) folded(text, given).indexOf(folded(first, given), from(given, 0));
            case "lastindexof" ->
                (long) folded(text, given).lastIndexOf(folded(first, given), from(given, text.length()));
            case "indexofany" -> {
                String wanted = Operation.joined(given.getFirst(), "");
                yield (long) IntStream.range(0, text.length())
                        .filter(i -> contains(wanted, text.charAt(i)))
                        .findFirst()
                        .orElse(-1);
            }
            case "compareto" -> compare(text, first, false);
            case "chars" -> text.substring(place(given, 0, text.length() - 1), place(given, 0, text.length()) + 1);
            case "tochararray", "getenumerator" -> characters(text);
            case "insert" -> {
                if (given.size() != 2) {
                    throw Overloads.invalid(name, given);
                }
                int place = place(given, 0, text.length());
                yield text.substring(0, place)
                        + Cells.text(given.isEmpty() ? null : given.getLast())
                        + text.substring(place);
            }
            case "replace" -> {
                if (first.isEmpty()) {
                    throw Faults.operator("ArgumentException", "String cannot be of zero length.");
                }
                String instead = Cells.text(given.get(1));
                Budget.replace(text, instead);
                String replaced = given.size() > 2 && isBlind(given)
                        ? new Patterns(false)
                                .replace(text, List.of(Pattern.quote(first), instead.replace("$", "$$")), false)
                        : text.replace(first, instead);
                Budget.length(replaced.length());
                yield replaced;
            }
            case "split" -> split(text, given);
            case "padleft" -> padding(text, given) + text;
            case "padright" -> text + padding(text, given);
            case "substring", "remove" -> {
                int from = place(given, 0, text.length());
                int to = given.size() < 2 ? text.length() : from + place(given, 1, text.length() - from);
                yield name.equals("remove") ? text.substring(0, from) + text.substring(to) : text.substring(from, to);
            }
            default ->
                throw OTHER_METHODS.matcher(name).matches()
                        ? Faults.notModelled("The method '" + name + "'", at)
                        : Faults.operator(
                                "MethodNotFound",
                                "Method invocation failed because [System.String] does not contain a method named '"
                                        + name + "'.");
        };
    }

    /// Calls a string method on the name of an object. The real object may have any other method.
    static Object methodOfName(String text, String name, List<@Nullable Object> given, Span at) {
        try {
            return method(text, name, given, at);
        } catch (ShellFailure failure) {
            throw failure.error().reason().equals("MethodNotFound")
                    ? Faults.notModelled("The method '" + name + "'", at)
                    : failure;
        }
    }

    /// Returns the characters that a method compares at most. A search may compare its argument at every position.
    private static long cost(String text, String name, String argument) {
        return switch (name) {
            case "substring", "chars", "startswith", "endswith" -> 0;
            case "contains", "indexof", "lastindexof", "replace" ->
                text.length() + Math.max(0L, text.length() - argument.length()) * (argument.length() / 8);
            default -> text.length();
        };
    }

    /// Pays for a text that is processed character by character.
    public static String scanned(String text) {
        Budget.work(text.length());
        return text;
    }

    /// Escapes the characters that have a meaning in HTML.
    public static String htmlEncoded(String text) {
        return scanned(text)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }

    /// A number that has to be within a text.
    private static int place(List<@Nullable Object> given, int which, int most) {
        double number = Numeric.number(which < given.size() ? given.get(which) : null);
        if (number < 0 || number > most) {
            throw Faults.operator(
                    "ArgumentOutOfRangeException", "Index and length must refer to a location within the string.");
        }
        return (int) number;
    }

    /// `OrdinalIgnoreCase` and its like, or `$true`.
    static boolean isBlind(List<@Nullable Object> given) {
        return given.size() > 1
                && (Boolean.TRUE.equals(given.getLast())
                        || Cells.text(given.getLast()).toLowerCase(Locale.ROOT).endsWith("ignorecase"));
    }

    private static int from(List<@Nullable Object> given, int otherwise) {
        return given.size() > 1 && given.get(1) instanceof Number start ? start.intValue() : otherwise;
    }

    private static int begin(String text, List<@Nullable Object> given) {
        IntPredicate goes = goes(given);
        int begin = 0;
        while (begin < text.length() && goes.test(text.charAt(begin))) {
            begin++;
        }
        return begin;
    }

    private static int end(String text, List<@Nullable Object> given) {
        IntPredicate goes = goes(given);
        int end = text.length();
        while (end > 0 && goes.test(text.charAt(end - 1))) {
            end--;
        }
        return end;
    }

    /// What is cut off: blanks unless said.
    private static IntPredicate goes(List<@Nullable Object> given) {
        String those = Operation.joined(given.size() == 1 ? given.getFirst() : given, "");
        return those.isEmpty() ? Character::isWhitespace : c -> contains(those, c);
    }

    private static boolean contains(String characters, int c) {
        Budget.work(1 + characters.length() / 64);
        return characters.indexOf(c) >= 0;
    }

    private static String padding(String text, List<@Nullable Object> given) {
        int width = given.isEmpty() ? 0 : Budget.length((long) Numeric.number(given.getFirst()));
        String with = given.size() < 2 ? " " : Cells.text(given.get(1));
        int missing = Math.max(0, width - text.length());
        Budget.length((long) missing * with.length());
        return with.repeat(missing);
    }

    /// At each of the characters, as Windows PowerShell does it; a number says into how many parts at most.
    private static List<String> split(String text, List<@Nullable Object> given) {
        Object first = given.isEmpty() ? null : given.getFirst();
        boolean several =
                given.size() > 1 && given.stream().allMatch(one -> one instanceof String part && part.length() == 1);
        String at = Operation.joined(several ? given : first, "");
        int most = given.size() > 1 && given.get(1) instanceof Number number ? number.intValue() : Integer.MAX_VALUE;
        boolean full = given.size() > 1 && Cells.text(given.getLast()).equalsIgnoreCase("RemoveEmptyEntries");
        List<String> parts = new ArrayList<>();
        int from = 0;
        for (int i = 0; i < text.length() && parts.size() < most - 1; i++) {
            char c = text.charAt(i);
            if (at.isEmpty() ? Character.isWhitespace(c) : contains(at, c)) {
                parts.add(Budget.track(text.substring(from, i)));
                from = i + 1;
            }
        }
        parts.add(Budget.track(text.substring(from)));
        parts.removeIf(part -> full && part.isEmpty());
        return parts;
    }

    private static String folded(String text, List<@Nullable Object> given) {
        return isBlind(given) ? text.toLowerCase(Locale.ROOT) : text;
    }

    static long compare(String left, String right, boolean ignoreCase) {
        return Compare.test(left, "eq", right, !ignoreCase) ? 0 : Compare.test(left, "lt", right, true) ? -1 : 1;
    }

    static List<Character> characters(String text) {
        Budget.allocate((long) text.length() * SizeEstimator.SCALAR_BYTES);
        return text.chars().mapToObj(c -> (char) c).toList();
    }
}
