package io.faultline.lab.command;

import io.faultline.console.CommandText;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A value that the learner fills in.
///
/// @param prompt says what to fill in
/// @param value the author's value, as PowerShell source
public record Blank(String prompt, String value) {
    private static final Pattern CONSTANT = Pattern.compile("(?i)\\d+(\\.\\d+)?([KMGTP]B)?|\\$(true|false|null)");
    private static final Pattern WORD = Pattern.compile("[\\w\\\\*][\\w.:\\\\*-]*");
    private static final Pattern QUOTED = Pattern.compile("(?s)['‘’].*['‘’]|[\"“”].*[\"“”]");
    private static final Pattern LIST = Pattern.compile("[^,'\"(]+(,[^,'\"(]+)+");
    private static final Pattern COMMA = Pattern.compile(",");
    private static final Pattern SPACES = Pattern.compile(" +");
    private static final Pattern NAMES = Pattern.compile("\\w[\\w.-]*( +\\w[\\w.-]*)+");
    private static final Pattern SIZE = Pattern.compile("(?i)\\d+(\\.\\d+)? *[KMGTP]B");

    /// Elsewhere, such as after `=` or `(`, PowerShell would run a word as a command.
    private static final Pattern ENDS_WITH_NAME = Pattern.compile("(?s).*-[A-Za-z0-9]+ +");

    /// Returns whether it takes several values, separated by commas.
    public boolean takesList() {
        return LIST.matcher(value).matches();
    }

    /// Returns typed text as one PowerShell value, which cannot add a parameter or a command.
    ///
    /// @param before the text of the command in front of the blank
    String toValue(String typed, String before) {
        boolean isArgument = ENDS_WITH_NAME.matcher(before).matches();
        if (SIZE.matcher(value).matches() && SIZE.matcher(typed.strip()).matches()) {
            return typed.replace(" ", "");
        }
        if (takesList() && (typed.contains(",") || NAMES.matcher(typed.strip()).matches())) {
            return (typed.contains(",") ? COMMA.splitAsStream(typed + " ") : SPACES.splitAsStream(typed.strip()))
                    .map(item -> quote(item.strip(), isArgument))
                    .collect(Collectors.joining(", "));
        }
        // The author's quotes keep the line the same as in the text.
        return value.equals("'" + unquote(typed.strip()) + "'") ? value : quote(typed.strip(), isArgument);
    }

    private static String quote(String typed, boolean isArgument) {
        if (CONSTANT.matcher(typed).matches()
                || (isArgument && WORD.matcher(typed).matches())) {
            return typed;
        }
        String quoted = CommandText.quote(unquote(typed));
        return quoted.startsWith("'") ? quoted : "'" + quoted + "'";
    }

    private static String unquote(String typed) {
        return QUOTED.matcher(typed).matches() ? typed.substring(1, typed.length() - 1) : typed;
    }
}
