package io.faultline.lab.reader;

import io.faultline.console.CommandTraits;
import io.faultline.lab.command.CommandBlanks;
import io.faultline.source.Problem;
import io.faultline.source.Problems;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Reads what a `::run` directive leaves to the learner.
@NullMarked
final class BlankReader {
    private static final List<String> ALL = List.of("all");

    private BlankReader() {}

    /// Returns the blanks, or nothing for a command that is shown whole.
    ///
    /// @param attribute the values of `blank=`
    static Optional<CommandBlanks> read(
            String file, int line, String command, List<String> attribute, Problems problems) {
        CommandBlanks marked = CommandBlanks.parse(line, command);
        if (marked.blanks().isEmpty() && attribute.isEmpty()) {
            return Optional.empty();
        }
        if (!attribute.isEmpty() && !attribute.equals(ALL)) {
            problems.add(Problem.unknown(file, line, "The value of blank", String.join(",", attribute), ALL));
        }
        CommandTraits.simulatorCmdlet(command)
                .ifPresent(cmdlet -> problems.add(new Problem(
                        file,
                        line,
                        command,
                        cmdlet + " exists only in the simulator, so its command cannot have blanks.",
                        "Write the whole command.")));
        IntStream.range(0, marked.blanks().size())
                .filter(blank -> !marked.isWholeValue(blank))
                .mapToObj(blank -> marked.blanks().get(blank).prompt())
                .forEach(prompt -> problems.add(new Problem(
                        file,
                        line,
                        prompt,
                        "The blank '" + prompt + "' does not stand for one whole value.",
                        "Put all of the value into the blank, with its quotes: -Name [[which disk?|'Disk 1']].")));
        return Optional.of(attribute.isEmpty() ? marked : CommandBlanks.all(line));
    }
}
