package io.faultline.lab.reader;

import io.faultline.console.CommandTraits;
import io.faultline.lab.command.CommandBlanks;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Finds the lines of a step's text that follow the last changing command or wait of their task.
@NullMarked
final class OutcomeLines {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{.*?}}");

    private OutcomeLines() {}

    /// Returns their indexes.
    static BitSet find(List<String> lines) {
        var found = new BitSet();
        int lastChange = -1;
        boolean inTask = false;
        for (int i = 0; i <= lines.size(); i++) {
            Matcher directive = LabText.DIRECTIVE.matcher(i < lines.size() ? lines.get(i) : "::task[]");
            String name = directive.matches() ? directive.group(2) : "";
            if (name.equals("task")) {
                if (lastChange >= 0) {
                    found.set(lastChange + 1, i);
                }
                lastChange = -1;
                inTask = true;
            } else if (inTask
                    && (name.equals("wait") || (name.equals("run") && changesSomething(directive.group(3))))) {
                lastChange = i;
            }
        }
        return found;
    }

    private static boolean changesSomething(String command) {
        return !CommandTraits.isReadOnly(
                PLACEHOLDER.matcher(CommandBlanks.removeMarks(command)).replaceAll("x"));
    }
}
