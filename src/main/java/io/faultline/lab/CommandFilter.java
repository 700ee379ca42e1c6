package io.faultline.lab;

import io.faultline.console.CommandTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Removes the commands that a mode hides from the text of a step, together with the sentence that introduces them.
///
/// A simulator-only command is never removed, because knowing it is no Windows skill. If its author has limited it to
/// other modes, its values may be the answer, so only its syntax is shown.
final class CommandFilter {
    private static final Pattern ENDS_WITH_COLON = Pattern.compile(":(?:</\\w+>)*\\s*</p>\\s*$");
    private static final Pattern TAG_OR_SENTENCE_END =
            Pattern.compile("(<(?!br|img)\\w[^>]*>)|(</\\w+>)|[.!?](?=(?:</\\w+>)*\\s+[^\\p{Ll}\\s])");
    private static final Pattern PARAMETER = Pattern.compile("\\s(-[A-Za-z]+)(\\s+[^-\\s])?");
    private static final Pattern VARIABLE = Pattern.compile("(?i)\\$(?!(?:_|true|false|null)\\b)\\w");
    private static final String VALUE = " <value>";

    private CommandFilter() {}

    static List<TextBlock> apply(List<TextBlock> text, Mode mode) {
        List<TextBlock> shown = new ArrayList<>();
        List<TextBlock.Run> commands = new ArrayList<>();
        for (TextBlock block : text) {
            if (block instanceof TextBlock.Run command) {
                commands.add(command);
            } else {
                addCommands(shown, commands, mode);
                commands.clear();
                shown.add(block);
            }
        }
        addCommands(shown, commands, mode);
        return shown;
    }

    /// @param commands consecutive commands, which share a lead-in
    private static void addCommands(List<TextBlock> shown, List<TextBlock.Run> commands, Mode mode) {
        int before = shown.size();
        for (TextBlock.Run command : commands) {
            if (isShown(command, mode)) {
                shown.add(command.blanks()
                        .filter(_ -> mode == Mode.CHALLENGE)
                        .map(blanks -> new TextBlock.Run(blanks.syntax(), List.of()))
                        .orElse(command));
            } else {
                CommandTraits.simulatorCmdlet(command.line())
                        .filter(cmdlet -> commands.stream()
                                .noneMatch(other ->
                                        isShown(other, mode) && other.line().contains(cmdlet)))
                        .ifPresent(cmdlet -> shown.add(syntax(cmdlet, command.line())));
            }
        }
        boolean allHidden = !commands.isEmpty() && shown.size() == before;
        int leadIn = before - 1;
        while (leadIn >= 0
                && (shown.get(leadIn) instanceof TextBlock.Panel || shown.get(leadIn) instanceof TextBlock.Outcome)) {
            leadIn--;
        }
        if (allHidden && leadIn >= 0 && shown.get(leadIn) instanceof TextBlock.Html(String html)) {
            String rest = withoutLeadIn(html);
            if (rest.isBlank()) {
                shown.remove(leadIn);
            } else {
                shown.set(leadIn, new TextBlock.Html(rest));
            }
        }
    }

    private static boolean isShown(TextBlock.Run command, Mode mode) {
        boolean forMode = command.modes().contains(mode) || command.modes().containsAll(TextBlock.Run.USUAL);
        return forMode
                && ((mode.showsLines() && (mode != Mode.CHALLENGE || isReference(command)))
                        || CommandTraits.simulatorCmdlet(command.line()).isPresent());
    }

    /// Challenge mode counts as unaided, so it shows only queries that need no earlier command, and the commands that
    /// the author has written for it.
    private static boolean isReference(TextBlock.Run command) {
        return !command.isLeftToLearner()
                && (command.modes().contains(Mode.CHALLENGE)
                        || (CommandTraits.isReadOnly(command.line())
                                && !VARIABLE.matcher(command.line()).find()));
    }

    /// Returns `Invoke-Fault -PowerLoss <value>`, which no mode runs or copies.
    private static TextBlock.Run syntax(String cmdlet, String line) {
        String arguments = line.substring(line.indexOf(cmdlet) + cmdlet.length());
        StringBuilder syntax = new StringBuilder(cmdlet);
        if (!arguments.isBlank() && !arguments.strip().startsWith("-")) {
            syntax.append(VALUE);
        }
        PARAMETER
                .matcher(arguments)
                .results()
                .forEach(
                        found -> syntax.append(' ').append(found.group(1)).append(found.group(2) == null ? "" : VALUE));
        return new TextBlock.Run(syntax.toString(), List.of());
    }

    /// Removes the last sentence if it ends a paragraph with a colon.
    private static String withoutLeadIn(String html) {
        if (!ENDS_WITH_COLON.matcher(html).find()) {
            return html;
        }
        int paragraph = html.lastIndexOf("<p>");
        int kept = -1;
        int depth = 0;
        boolean ended = false;
        Matcher found = TAG_OR_SENTENCE_END.matcher(html).region(paragraph + "<p>".length(), html.length());
        while (found.find()) {
            depth += found.group(1) != null ? 1 : found.group(2) != null ? -1 : 0;
            boolean closesEndedSentence = ended && found.group(2) != null;
            ended = found.group(1) == null && (found.group(2) == null || closesEndedSentence);
            if (ended && html.charAt(found.end()) != '<') {
                kept = depth == 0 ? found.end() : kept; // a period inside markup, such as code, ends no sentence
                ended = false;
            }
        }
        return kept < 0 ? html.substring(0, paragraph).strip() : html.substring(0, kept) + "</p>";
    }
}
