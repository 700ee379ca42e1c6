package io.faultline.ui.lab.pane;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Span;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A PowerShell command that wraps at spaces. Browsers would also wrap after the hyphen of a cmdlet or parameter.
/// A simulator-only command is marked.
public final class CommandCode extends Code {
    /// A long `(Get-Cluster).Property` wraps before its dot.
    private static final Pattern WORD = Pattern.compile("\\S+?(?:\\)(?=\\.)|(?!\\S))");

    private static final Pattern CODE = Pattern.compile("<code>([^<]*)</code>");
    private static final String UNBROKEN = "<span class=\"unbroken\">$0</span>";

    public CommandCode(String command) {
        setClassName("simulator-only", SimulatorOnly.isUsedIn(command));
        int end = 0;
        for (Matcher word = WORD.matcher(command); word.find(); ) {
            if (word.group().contains("-")) {
                addText(command.substring(end, word.start()));
                Span unbroken = new Span(word.group());
                unbroken.addClassName("unbroken");
                add(unbroken);
                end = word.end();
            }
        }
        addText(command.substring(end));
    }

    /// Gives the `code` elements of sanitized HTML the same wrapping and mark.
    public static String format(String html) {
        return CODE.matcher(html).replaceAll(code -> {
            String words =
                    WORD.matcher(code.group(1)).replaceAll(word -> word.group().contains("-") ? UNBROKEN : "$0");
            String tag = SimulatorOnly.isUsedIn(code.group(1)) ? "<code class=\"simulator-only\">" : "<code>";
            return Matcher.quoteReplacement(tag + words + "</code>");
        });
    }

    private void addText(String text) {
        if (!text.isEmpty()) {
            add(text);
        }
    }
}
