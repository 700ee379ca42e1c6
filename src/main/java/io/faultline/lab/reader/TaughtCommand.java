package io.faultline.lab.reader;

import io.faultline.console.CommandTraits;
import io.faultline.console.outline.CommandOutline;
import io.faultline.lab.Lab;
import io.faultline.lab.TextBlock;
import io.faultline.lab.command.Blank;
import io.faultline.lab.command.CommandBlanks;
import io.faultline.lab.command.InlineCode;
import io.faultline.lab.course.CourseUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// A command that the lab of a unit shows, with a blank for each value of that lab's environment.
///
/// @param purpose what it does, in a sentence
public record TaughtCommand(CourseUnit unit, String purpose, CommandBlanks form) {

    /// Returns each form of command once, under the first of these units that shows it.
    public static List<TaughtCommand> of(List<CourseUnit> units, Function<String, Lab> labs) {
        Map<List<String>, TaughtCommand> found = new LinkedHashMap<>();
        for (CourseUnit unit : units) {
            unit.lab().map(labs).stream()
                    .flatMap(lab -> blocksOf(lab).stream())
                    .flatMap(TaughtCommand::shownIn)
                    .flatMap(TaughtCommand::usableInIncidents)
                    .flatMap(line -> read(unit, line))
                    .forEach(command -> found.putIfAbsent(command.form.texts(), command));
        }
        return List.copyOf(found.values());
    }

    /// Returns the text of all steps, with the values of one variant.
    public static List<TextBlock> blocksOf(Lab lab) {
        return lab.filled(lab.variant(1)).steps().stream()
                .flatMap(step -> step.text().stream())
                .toList();
    }

    /// Returns the commands that a block shows, whole or with blanks, to be run or as an example.
    public static Stream<String> shownIn(TextBlock block) {
        if (block instanceof TextBlock.Html(String html)) {
            return InlineCode.in(html).stream().filter(InlineCode::isCompleteCommand);
        }
        if (!(block instanceof TextBlock.Run run) || run.isLeftToLearner()) {
            return Stream.empty();
        }
        // A query that calculates the value of a blank is not shown.
        return Stream.of(run.blanks().stream()
                .flatMap(blanks -> blanks.blanks().stream())
                .map(Blank::value)
                .filter(value -> value.startsWith("("))
                .reduce(run.line(), (line, query) -> line.replace(query, "value")));
    }

    /// Of the simulator's own cmdlets, an incident has only the repair of a part that the learner names.
    private static Stream<String> usableInIncidents(String line) {
        if (CommandTraits.simulatorCmdlet(line).isEmpty()) {
            return Stream.of(line);
        }
        return Stream.of(line)
                .filter(_ -> line.startsWith("Repair-Fault "))
                .map(_ -> line.replaceFirst(" \\(.*", " value"));
    }

    private static Stream<TaughtCommand> read(CourseUnit unit, String line) {
        CommandOutline outline = CommandOutline.of(line);
        List<String> texts = new ArrayList<>();
        List<Blank> blanks = new ArrayList<>();
        int end = 0;
        for (CommandOutline.Value value : outline.values()) {
            texts.add(line.substring(end, value.from()));
            blanks.add(new Blank(
                    value.name().equals("CimSession") ? "host or cluster" : value.name(),
                    line.substring(value.from(), value.to())));
            end = value.to();
        }
        texts.add(line.substring(end));
        return outline.purpose().isEmpty()
                ? Stream.empty()
                : Stream.of(new TaughtCommand(unit, outline.purpose(), new CommandBlanks(0, texts, blanks)));
    }
}
