package io.faultline.console.values;

import io.faultline.console.ShellFailure;
import io.faultline.console.budget.Budget;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A regular expression whose matching is paid from the script's [Budget] and limited in depth.
///
/// `java.util.regex` has no hook for this, except that it reads its input through a [CharSequence]. Backtracking over
/// empty matches, as in `(|)(|)(|)`, reads nothing. So an empty lookahead is inserted after every quantifier and at
/// the end of every alternative: with transparent bounds, each lookahead asks the input for its length.
final class MeteredRegex {
    private static final String PROBE = "(?=)";
    /// Stack frames of the matcher. A repeated group with alternatives takes about eight for each repetition.
    private static final int DEEPEST = 5_000;
    private static final int ACCESSES_PER_DEPTH_CHECK = 256;
    /// Longer literal patterns would be prepared for a Boyer-Moore search in quadratic time.
    private static final int LONG_PATTERN = 200;
    private static final Pattern FLAGS = Pattern.compile("\\(\\?[a-zA-Z-]*[):]");
    private static final Pattern QUANTIFIER = Pattern.compile("(?:[*+?]|\\{[^}]*+})[?+]?");
    private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(?:Q.*?(?:\\\\E|\\z)|[pPxN]\\{[^}]*+}|b\\{g}|c.|.)");

    private final String source;
    private final StringBuilder probed = new StringBuilder();
    private int position;
    private int longestClass;
    private boolean comments;
    private boolean repeatsGroup;

    private MeteredRegex(String source) {
        this.source = source;
    }

    /// Returns a matcher that pays for every step, and fails with [#tooComplex] before the stack overflows.
    ///
    /// @throws java.util.regex.PatternSyntaxException when the expression is not valid
    static Matcher matcher(String expression, int flags, String text) {
        Budget.work(Budget.STEP + 4L * expression.length());
        String start = expression.length() > LONG_PATTERN ? PROBE : "";
        // Checks the syntax first, since a probe can make an invalid expression such as a** valid.
        MeteredRegex regex =
                new MeteredRegex(Pattern.compile(start + expression, flags).pattern());
        while (regex.position < regex.source.length()) {
            regex.copyToken();
        }
        boolean deep = regex.repeatsGroup || !start.isEmpty();
        return Pattern.compile(regex.probed.toString(), flags)
                .matcher(new Input(text, 1 + regex.longestClass / 32, deep))
                .useTransparentBounds(true);
    }

    /// Finds the next match. The stack can still overflow when the script itself is deeply nested.
    static boolean find(Matcher matcher) {
        try {
            return matcher.find();
        } catch (StackOverflowError overflow) {
            throw tooComplex();
        }
    }

    private static ShellFailure tooComplex() {
        return Faults.operator(
                "RegexTooComplex",
                "The regular expression repeats a group too often for this input."
                        + " Use a character class such as [ab]* instead of (a|b)*.");
    }

    private void copyToken() {
        char next = source.charAt(position);
        if (next == '\\') {
            copyTo(end(ESCAPE));
        } else if (next == '[') {
            int end = endOfClass();
            longestClass = Math.max(longestClass, end - position);
            copyTo(end);
        } else if (next == '#' && comments) {
            int lineEnd = source.indexOf('\n', position);
            copyTo(lineEnd < 0 ? source.length() : lineEnd + 1);
        } else if (source.startsWith("(?", position)) {
            copyGroupStart();
        } else if ("*+?{".indexOf(next) >= 0) {
            repeatsGroup |= next != '?' && (comments || source.startsWith(")", position - 1));
            copyTo(end(QUANTIFIER));
            probed.append(PROBE);
        } else {
            probed.append(next == '|' || next == ')' ? PROBE : "");
            copyTo(position + 1);
        }
    }

    private void copyGroupStart() {
        int end = Math.max(end(FLAGS), position + 2);
        String flags = source.substring(position, end);
        int off = flags.indexOf('-');
        if (flags.contains("x")) {
            comments = off < 0 || flags.indexOf('x') < off;
        }
        copyTo(end);
    }

    /// Classes can be nested, and a `]` that comes first in one is a literal.
    private int endOfClass() {
        int open = 0;
        int at = position;
        do {
            char next = source.charAt(at);
            at = next == '\\' ? end(ESCAPE, at) : at + 1;
            if (next == '[') {
                open++;
                at += source.startsWith("^", at) ? 1 : 0;
                at += source.startsWith("]", at) ? 1 : 0;
            } else if (next == ']') {
                open--;
            }
        } while (open > 0 && at < source.length());
        return at;
    }

    private int end(Pattern token) {
        return end(token, position);
    }

    private int end(Pattern token, int from) {
        Matcher matcher = token.matcher(source).region(from, source.length());
        return matcher.lookingAt() ? matcher.end() : from + 1;
    }

    private void copyTo(int end) {
        probed.append(source, position, end);
        position = end;
    }

    /// The input of a matcher, which pays for every access.
    private static final class Input implements CharSequence {
        private final String text;
        private final int cost;
        private final boolean checksDepth;
        private long accesses;

        Input(String text, int cost, boolean checksDepth) {
            this.text = text;
            this.cost = cost;
            this.checksDepth = checksDepth;
        }

        @Override
        public int length() {
            pay();
            return text.length();
        }

        @Override
        public char charAt(int index) {
            pay();
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return Budget.track(text.substring(start, end));
        }

        @Override
        public String toString() {
            return text;
        }

        /// Frames are counted because the depth at which a stack overflows depends on the JIT compiler.
        private void pay() {
            Budget.work(cost);
            if (checksDepth && ++accesses % ACCESSES_PER_DEPTH_CHECK == 0) {
                long frames = StackWalker.getInstance()
                        .walk(stack -> stack.skip(2)
                                .takeWhile(frame -> frame.getClassName().startsWith("java."))
                                .count());
                Budget.work(8L * Budget.STEP + 8 * frames);
                if (frames > DEEPEST) {
                    throw tooComplex();
                }
            }
        }
    }
}
