package io.faultline.console;

import io.faultline.console.syntax.Quotes;
import io.faultline.fabric.command.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// What a cmdlet that acts shows when the real one returns: the objects in their new state.
///
/// @param query    that asks for them: `Get-ClusterGroup`
/// @param names    whose; all when there are none
/// @param cluster  the cluster, or for `Get-VM` the host; where the console is when it is empty
/// @param begun    what it has told the fabric to do
/// @param patience how long the real one waits for the end of that at most; zero when it returns at once
public record Answer(String query, List<String> names, List<String> cluster, List<Command> begun, Duration patience) {
    public Answer {
        names = List.copyOf(names);
        cluster = List.copyOf(cluster);
        begun = List.copyOf(begun);
    }

    /// `Get-ClusterGroup SQL01 -Cluster CLU2`
    public String line() {
        return query
                + (names.isEmpty() ? "" : " " + quoted(names))
                + (cluster.isEmpty() || query.equals("Get-Cluster")
                        ? ""
                        : (query.equals("Get-VM") ? " -ComputerName " : " -Cluster ") + quoted(cluster));
    }

    private static String quoted(List<String> texts) {
        return texts.stream().map(Quotes::quote).collect(Collectors.joining(","));
    }

    /// Those that ask alike, one after the other, as one: a pipe that moves a thousand roles shows one table.
    public static List<Answer> together(List<Answer> answers) {
        List<Answer> all = new ArrayList<>();
        for (int from = 0, to; from < answers.size(); from = to) {
            Answer first = answers.get(from);
            to = from + 1;
            while (to < answers.size() && first.isLike(answers.get(to))) {
                to++;
            }
            List<Answer> alike = answers.subList(from, to);
            all.add(new Answer(
                    first.query,
                    alike.stream().flatMap(one -> one.names.stream()).distinct().toList(),
                    first.cluster,
                    alike.stream().flatMap(one -> one.begun.stream()).toList(),
                    first.patience));
        }
        return all;
    }

    private boolean isLike(Answer other) {
        return query.equals(other.query)
                && cluster.equals(other.cluster)
                && patience.equals(other.patience)
                && names.isEmpty() == other.names.isEmpty();
    }
}
