package io.faultline.lab.command;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// What a command leaves to the learner: some of its values, or all of it.
///
/// @param id identifies the command within its step; the line of its file
/// @param texts the text before, between and after the blanks; empty if the whole command is withheld
public record CommandBlanks(int id, List<String> texts, List<Blank> blanks) {
    private static final Pattern MARK = Pattern.compile("\\[\\[([^\\[\\]|]+)\\|(.+?)]](?!])");

    public CommandBlanks {
        texts = List.copyOf(texts);
        blanks = List.copyOf(blanks);
    }

    /// Returns the blanks of a command of which nothing is shown.
    public static CommandBlanks all(int id) {
        return new CommandBlanks(id, List.of(), List.of());
    }

    /// Reads the `[[prompt|value]]` marks of a command. It may have none.
    public static CommandBlanks parse(int id, String source) {
        List<String> texts = new ArrayList<>();
        List<Blank> blanks = new ArrayList<>();
        int end = 0;
        for (Matcher mark = MARK.matcher(source); mark.find(); end = mark.end()) {
            texts.add(source.substring(end, mark.start()));
            blanks.add(new Blank(mark.group(1).strip(), mark.group(2).strip()));
        }
        texts.add(source.substring(end));
        return new CommandBlanks(id, texts, blanks);
    }

    /// Returns a text with the author's value in place of each mark.
    public static String removeMarks(String source) {
        CommandBlanks parsed = parse(0, source);
        return parsed.join(i -> parsed.blanks.get(i).value());
    }

    public boolean hidesAll() {
        return texts.isEmpty();
    }

    /// Returns whether a blank stands for a whole value: after a space, before a separator, and outside quotes.
    public boolean isWholeValue(int blank) {
        String before = String.join("", texts.subList(0, blank + 1));
        String after = texts.get(blank + 1);
        return texts.get(blank).endsWith(" ")
                && (after.isEmpty() ? blank == blanks.size() - 1 : " );|}".indexOf(after.charAt(0)) >= 0)
                && before.replaceAll("'[^']*'|\"[^\"]*\"", "").chars().noneMatch(c -> c == '\'' || c == '"');
    }

    /// Returns the command with what the learner has typed into each blank.
    public String fill(List<String> typed) {
        return join(i -> blanks.get(i).toValue(typed.get(i), texts.get(i)));
    }

    /// Returns the command with the prompts in angle brackets.
    public String syntax() {
        return join(i -> "<" + blanks.get(i).prompt() + ">");
    }

    /// Returns whether a line is this command with any values.
    public boolean matches(String line) {
        return !hidesAll()
                && line.startsWith(texts.getFirst())
                && line.matches(texts.stream().map(Pattern::quote).collect(Collectors.joining(".+?")));
    }

    /// Returns a copy in which the texts and the author's values are converted.
    public CommandBlanks map(UnaryOperator<String> convert) {
        return new CommandBlanks(
                id,
                texts.stream().map(convert).toList(),
                blanks.stream()
                        .map(blank -> new Blank(convert.apply(blank.prompt()), convert.apply(blank.value())))
                        .toList());
    }

    private String join(IntFunction<String> value) {
        return IntStream.range(0, texts.size())
                .mapToObj(i -> texts.get(i) + (i < blanks.size() ? value.apply(i) : ""))
                .collect(Collectors.joining());
    }
}
