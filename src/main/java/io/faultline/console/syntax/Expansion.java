package io.faultline.console.syntax;

import java.util.ArrayList;
import java.util.List;

/// A text with `$name` and `$(…)` in it, cut into its parts.
final class Expansion {
    private final String text;
    private final String doubled;
    private final Span span;
    private final int depth;
    private final List<Expression> parts = new ArrayList<>();
    private final StringBuilder plain = new StringBuilder();

    /// @param doubled quotes that stand for one when there are two; empty for an unquoted argument
    /// @param span    where it stands: its parts are told by it
    /// @param depth   how many such texts it stands in
    Expansion(String text, String doubled, Span span, int depth) {
        this.text = text;
        this.doubled = doubled;
        this.span = span;
        this.depth = depth;
    }

    List<Expression> parts() {
        Scan scan = new Scan(text);
        boolean quoted = false;
        while (!scan.isEnd()) {
            char c = scan.peek();
            int end = c == '$' ? scan.isNext("$(") ? scan.closing(scan.at() + 2) : scan.variableEnd() : 0;
            if (c == '`' && scan.peek(1) != '\0') {
                plain.append(Quotes.meaning(scan.peek(1)));
                scan.go(scan.at() + 2);
            } else if (doubled.isEmpty() && c == '"') { // a quoted part of an unquoted argument
                quoted = !quoted;
                scan.go(scan.at() + 1);
            } else if (doubled.isEmpty() && !quoted && c == '\'' && text.indexOf(c, scan.at() + 1) > 0) {
                int closing = text.indexOf(c, scan.at() + 1);
                plain.append(text, scan.at() + 1, closing);
                scan.go(closing + 1);
            } else if (end > scan.at() + 1) {
                flush();
                parts.add(value(scan.to(end)));
                scan.go(end);
            } else {
                plain.append(c);
                scan.go(scan.at() + (Quotes.isPair(text, scan.at(), doubled) ? 2 : 1));
            }
        }
        flush();
        return parts;
    }

    private Expression value(String part) {
        return part.startsWith("$(")
                ? new Expression.Outputs(
                        Syntax.inner(
                                part.substring(2, part.endsWith(")") ? part.length() - 1 : part.length()), depth + 1),
                        false,
                        span)
                : new Expression.Variable(ExpressionReader.name(part), span);
    }

    private void flush() {
        if (!plain.isEmpty()) {
            parts.add(new Expression.Literal(plain.toString(), span));
            plain.setLength(0);
        }
    }
}
