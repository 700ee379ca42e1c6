package io.faultline.planning.runbook;

import io.faultline.console.ScriptArguments;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Writes names as PowerShell literals, in which nothing is expanded.
public final class PowerShellText {

    private static final int LINE_WIDTH = 100;

    /// A literal or comment, which stays as it is, or a cmdlet whose name VMware PowerCLI also uses.
    private static final Pattern SHARED_NAME = Pattern.compile("\"[^\"$\\n]*\"|'[^'\\n]*'|#.*|(?<![\\w\\\\-])(?:"
            + "(?<hyperV>(?:Export|Get|Move|New|Remove|Restart|Set|Start|Stop|Suspend)-VM|[GS]et-VMHost)"
            + "|(?<cluster>(?:Get|New|Remove)-Cluster))\\b");

    private PowerShellText() {}

    /// Adds the module to each cmdlet that PowerCLI would otherwise hide.
    static String qualify(String script) {
        return SHARED_NAME.matcher(script).replaceAll(match -> {
            if (match.group("hyperV") != null) {
                return "Hyper-V\\\\$0";
            }
            return match.group("cluster") == null ? "$0" : "FailoverClusters\\\\$0";
        });
    }

    /// Returns statements in braces, on lines of their own.
    static String block(String statements) {
        return "{\n" + statements.indent(4) + "}";
    }

    /// Returns statements in braces, on one line if they have only one.
    public static String inline(String statements) {
        return statements.contains("\n") ? block(statements) : "{ " + statements + " }";
    }

    public static String literal(Object value) {
        String argument = ScriptArguments.quote(value.toString());
        return argument.startsWith("'") ? argument : "'" + argument + "'";
    }

    public static String list(List<?> values) {
        return values.stream().map(PowerShellText::literal).collect(Collectors.joining(", "));
    }

    /// Returns an array expression, on several lines if it is long.
    public static String array(List<?> values) {
        if (list(values).length() <= LINE_WIDTH) {
            return "@(" + list(values) + ")";
        }
        StringBuilder text = new StringBuilder("@(");
        int width = LINE_WIDTH;
        for (Object value : values) {
            String item = " " + literal(value) + ",";
            if (width + item.length() > LINE_WIDTH) {
                text.append("\n   ");
                width = 0;
            }
            text.append(item);
            width += item.length();
        }
        return text.substring(0, text.length() - 1) + "\n)";
    }
}
