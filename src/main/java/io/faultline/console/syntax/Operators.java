package io.faultline.console.syntax;

import static io.faultline.console.grammar.PowerShellParser.*;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which operators there are, and how closely they bind: their tokens are named in the grammar, the closest first.
public final class Operators {
    /// Comparisons of two values, in the order in which `Where-Object` has its parameters.
    public static final List<String> COMPARISONS = List.of(
            "eq",
            "ne",
            "gt",
            "ge",
            "lt",
            "le",
            "like",
            "notlike",
            "match",
            "notmatch",
            "in",
            "notin",
            "contains",
            "notcontains");

    private static final Set<String> COMPARING =
            Stream.concat(COMPARISONS.stream(), Stream.of("replace", "split")).collect(Collectors.toUnmodifiableSet());
    private static final Set<String> PLAIN = Set.of("join", "is", "isnot", "as");
    private static final List<String> SIGNS =
            List.of("++", "--", "+=", "-=", "*=", "/=", "%=", "..", "+", "-", "*", "/", "%", "=");
    /// The operators of PowerShell 7. The null-conditional `?.` and `?[` and a `::` behind a value are not supported.
    private static final List<String> CONDITIONAL_SIGNS = List.of("??=", "??", "?.", "?[", "?", "::", ":");
    private static final Map<String, Integer> SIGN_TYPES =
            Map.of("++", STEP, "--", STEP, "..", RANGE, "+", PLUS, "-", MINUS, "*", TIMES, "/", TIMES, "%", TIMES);

    private Operators() {}

    /// The token of `-word`.
    ///
    /// @param unary whether a value comes next and none was before
    static int type(String word, boolean unary) {
        String plain = plain(word);
        if (unary) {
            return plain.equals("not") || plain.equals("bnot")
                    ? NOT
                    : plain.equals("split") || plain.equals("join") ? COMPARE : PARAMETER;
        }
        return COMPARING.contains(plain) || PLAIN.contains(plain)
                ? COMPARE
                : switch (plain) {
                    case "and", "or", "xor" -> LOGICAL;
                    case "band", "bor", "bxor", "shl", "shr" -> BITS;
                    case "f" -> FORMAT;
                    default -> PARAMETER;
                };
    }

    /// Without the letter that says whether case counts; `-ceq` keeps it, since there it does.
    public static String plain(String word) {
        String lower = word.toLowerCase(Locale.ROOT);
        return lower.startsWith("i") && COMPARING.contains(lower.substring(1))
                        || lower.startsWith("c") && COMPARING.contains(lower.substring(1))
                ? lower.substring(1)
                : lower;
    }

    public static boolean isCased(String word) {
        String lower = word.toLowerCase(Locale.ROOT);
        return lower.startsWith("c") && COMPARING.contains(lower.substring(1));
    }

    /// The longest one that begins here; empty when none does. Typographic dashes count as plain ones.
    static String sign(Scan text) {
        String next =
                "" + (Scan.isDash(text.peek()) ? '-' : text.peek()) + (Scan.isDash(text.peek(1)) ? '-' : text.peek(1));
        return SIGNS.stream()
                .filter(next::startsWith)
                .findFirst()
                .or(() -> CONDITIONAL_SIGNS.stream().filter(text::isNext).findFirst())
                .orElse("");
    }

    static int signType(String sign) {
        return switch (sign) {
            case "??" -> COALESCE;
            case "?" -> QUESTION;
            case ":" -> COLON;
            default -> sign.endsWith("=") ? ASSIGN : SIGN_TYPES.getOrDefault(sign, OTHER);
        };
    }
}
