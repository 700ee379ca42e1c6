package io.faultline.ui.result;

import io.faultline.console.ShellError;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Compares what a learner typed with the queries that show a cause.
final class CommandHistory {
    private static final Pattern TOKEN = Pattern.compile("[^\\s'\"=;,{}()|]+");
    /// A cmdlet at the start of a statement or pipeline stage, unlike the argument of `Get-Help`.
    private static final Pattern CMDLET = Pattern.compile("(?:^|[|;({=\\n])\\s*+([a-z]++-\\w++)");
    private static final Pattern GENERIC =
            Pattern.compile("(format|out)-.*|.*-object|invoke-command|select-string|get-date");
    private static final Map<String, String> ALIASES =
            Map.of("fl", "format-list", "ft", "format-table", "select", "select-object", "where", "where-object");

    private final List<ConsoleEntry> entries;
    private final boolean complete;

    /// Creates the history from the entries that the console has kept, oldest first.
    CommandHistory(List<ConsoleEntry> console) {
        entries = console.stream().filter(entry -> !entry.typed().isBlank()).toList();
        complete = console.isEmpty() || console.getFirst().number() == 1;
    }

    List<ConsoleEntry> entries() {
        return entries;
    }

    /// Returns false if the console has dropped its oldest commands.
    boolean isComplete() {
        return complete;
    }

    /// Returns whether the query was typed, apart from case, quotes, common aliases and a positional name.
    boolean contains(String query) {
        List<String> wanted = tokens(query);
        return lines().anyMatch(
                        line -> tokens(line).equals(wanted) && cmdlets(line).equals(cmdlets(query)));
    }

    /// Returns the closest command that uses the query's last cmdlet, not counting formatting and filtering.
    Optional<String> findSimilar(String query) {
        List<String> cmdlets = cmdlets(query);
        Set<String> wanted = Set.copyOf(tokens(query));
        return lines().filter(line -> !cmdlets.isEmpty() && cmdlets(line).contains(cmdlets.getLast()))
                .max(Comparator.comparingLong(line -> tokens(line).stream()
                        .distinct()
                        .filter(wanted::contains)
                        .count()));
    }

    private Stream<String> lines() {
        return entries.stream()
                .filter(entry -> !isRejected(entry))
                .flatMap(entry -> entry.typed().lines())
                .filter(line -> !line.strip().startsWith("#"));
    }

    /// An error of the cluster can be the evidence, but a line that the console rejected has shown nothing.
    private static boolean isRejected(ConsoleEntry entry) {
        return entry.outcome().orElse(null) instanceof Outcome.Failed(var error)
                && error.kind() != ShellError.Kind.CLUSTER
                && error.kind() != ShellError.Kind.STATE;
    }

    private static List<String> tokens(String line) {
        return TOKEN.matcher(line.toLowerCase(Locale.ROOT))
                .results()
                .map(token -> ALIASES.getOrDefault(token.group(), token.group()))
                .filter(token -> !token.equals("-name") && !token.equals("-vmname"))
                .toList();
    }

    private static List<String> cmdlets(String line) {
        return CMDLET.matcher(line.toLowerCase(Locale.ROOT))
                .results()
                .map(match -> match.group(1))
                .filter(name -> !GENERIC.matcher(name).matches())
                .toList();
    }
}
