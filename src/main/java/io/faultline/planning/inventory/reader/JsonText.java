package io.faultline.planning.inventory.reader;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Recognizes JSON in a text file, also after it was commented or copied from a Markdown page.
final class JsonText {

    private static final int EXAMINED = 4_000;
    private static final String GAP = "(?:\\s++|(?://|#)[^\\n]*+|/\\*(?s:.*?)\\*/)*+";
    private static final Pattern START = Pattern.compile("\\s*+(\\{|\\[\\s*+[\\[{\\]])");
    private static final Pattern COMMENTED_START = Pattern.compile(GAP + "(?:\\[" + GAP + ")?\\{" + GAP + "\"");
    private static final Pattern FENCE = Pattern.compile("(?m)^ {0,3}(?:`{3,}+|~{3,}+)[\\w \\t]*+$");

    private JsonText() {}

    /// Returns the JSON with its lines at their original numbers; empty if the text is something else.
    static Optional<String> in(String text) {
        if (startsAt(text, 0)) {
            return Optional.of(text);
        }
        Matcher fence = FENCE.matcher(text).region(0, Math.min(text.length(), EXAMINED));
        return fence.find() && startsAt(text, fence.end()) ? Optional.of(fencedLines(text)) : Optional.empty();
    }

    private static boolean startsAt(String text, int index) {
        String start = text.substring(index, Math.min(text.length(), index + EXAMINED));
        return START.matcher(start).lookingAt()
                || COMMENTED_START.matcher(start).lookingAt();
    }

    private static String fencedLines(String text) {
        var json = new StringBuilder();
        boolean inside = false;
        for (var lines = text.lines().iterator(); lines.hasNext(); ) {
            String line = lines.next();
            if (FENCE.matcher(line).matches()) {
                inside = !inside;
            } else if (inside) {
                json.append(line);
            }
            json.append('\n');
        }
        return json.toString();
    }
}
