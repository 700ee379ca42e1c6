package io.faultline.ui.lab.pane;

import io.faultline.console.Shell;
import java.util.regex.Pattern;

/// Recognizes commands that exist only in the simulator, so that nobody learns them as Windows commands.
public final class SimulatorOnly {
    private static final Pattern CMDLET = Pattern.compile("(?<![\\w$-])[A-Za-z]++-[A-Za-z]++(?![\\w-])");
    private static final Pattern TEXT_OR_COMMENT = Pattern.compile("'[^']*+'|\"[^\"]*+\"|#.*+");
    /// The cmdlet is real, but takes an action and a trigger on Windows.
    private static final Pattern TASK_SCRIPT = Pattern.compile("(?i)\\bRegister-ScheduledTask\\b[^;|]*\\s-Script\\b");

    private SimulatorOnly() {}

    /// Returns whether the command line uses such a command outside of strings and comments.
    public static boolean isUsedIn(String line) {
        String code = TEXT_OR_COMMENT.matcher(line).replaceAll(" ");
        return TASK_SCRIPT.matcher(code).find()
                || CMDLET.matcher(code)
                        .results()
                        .flatMap(word -> Shell.module(word.group()).stream())
                        .anyMatch("Faultline"::equals);
    }
}
