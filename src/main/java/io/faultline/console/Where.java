package io.faultline.console;

import java.util.Locale;

/// A stretch of a line, for the `~~~~` under it.
///
/// @param line   the whole line
/// @param from   first character, from 0
/// @param to     after the last character
/// @param cmdlet name of the cmdlet that speaks; empty when none does
public record Where(String line, int from, int to, String cmdlet) {
    public Where {
        from = Math.clamp(from, 0, line.length());
        to = Math.clamp(to, from, line.length());
    }

    /// Of a whole line that became another one: the cmdlet of that one, with what stands behind it.
    public static Where of(String line, String canonical) {
        if (line.isEmpty() && !canonical.isEmpty()) { // a later step of a script has no typed text
            return of(canonical, canonical);
        }
        String cmdlet = lastCommand(canonical).strip().split("\\s+", 2)[0];
        int from = line.toLowerCase(Locale.ROOT).indexOf(cmdlet.toLowerCase(Locale.ROOT));
        return new Where(line, Math.max(0, from), line.length(), cmdlet);
    }

    /// Returns the last command of a canonical pipeline. It acts; those before it only select its objects.
    private static String lastCommand(String canonical) {
        int start = 0;
        int depth = 0;
        boolean quoted = false;
        for (int i = 0; i < canonical.length(); i++) {
            char next = canonical.charAt(i);
            if (next == '\'') {
                quoted = !quoted;
            } else if (!quoted) {
                depth += next == '(' || next == '{' ? 1 : next == ')' || next == '}' ? -1 : 0;
                start = next == '|' && depth == 0 ? i + 1 : start;
            }
        }
        return canonical.substring(start);
    }

    public String part() {
        return line.substring(from, to);
    }

    public String picture() {
        return "At line:1 char:" + (from + 1) + "\n+ " + line + "\n+ " + " ".repeat(from)
                + "~".repeat(Math.max(1, to - from));
    }
}
