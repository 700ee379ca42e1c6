package io.faultline.bench;

import io.faultline.bench.ReplayWorkload.Part;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The output of one [ReplayWorkload] process.
///
/// @param rounds    the times of each part, in the order of the rounds
/// @param histories event count and fingerprint of each simulation, by name
record ReplayResult(Map<Part, List<Timing>> rounds, SortedMap<String, String> histories, int modelVersion) {
    /// @param cpuMillis of the simulating thread and the script threads, which other load on the machine distorts less
    record Timing(double elapsedMillis, double cpuMillis) {}

    /// Parses `model VERSION`, `time PART ELAPSED_NANOS CPU_NANOS` and `history NAME TEXT`, and ignores other lines.
    ///
    /// @throws IllegalStateException if a simulation has different histories in two rounds
    static ReplayResult parse(List<String> lines) {
        Map<Part, List<Timing>> rounds = new EnumMap<>(Part.class);
        SortedMap<String, String> histories = new TreeMap<>();
        int modelVersion = 0;
        for (String line : lines) {
            if (line.startsWith("model ")) {
                modelVersion = Integer.parseInt(line.substring("model ".length()));
            } else if (line.startsWith("time ")) {
                String[] words = line.split(" ", 4);
                rounds.computeIfAbsent(Part.valueOf(words[1]), _ -> new ArrayList<>())
                        .add(new Timing(Long.parseLong(words[2]) / 1e6, Long.parseLong(words[3]) / 1e6));
            } else if (line.startsWith("history ")) {
                String[] words = line.split(" ", 3);
                String earlier = histories.put(words[1], words[2]);
                if (earlier != null && !earlier.equals(words[2])) {
                    throw new IllegalStateException(
                            words[1] + " is not deterministic: " + earlier + ", then " + words[2] + ".");
                }
            }
        }
        return new ReplayResult(rounds, histories, modelVersion);
    }

    /// Returns the elapsed time of the first round, which includes class loading and compiling.
    double firstMillis(Part part) {
        return roundsOf(part).getFirst().elapsedMillis();
    }

    /// Returns the median elapsed time of the second half of the rounds.
    double warmMillis(Part part) {
        return Rounds.warm(
                roundsOf(part).stream().mapToDouble(Timing::elapsedMillis).toArray());
    }

    /// Returns the median CPU time of the second half of the rounds.
    double warmCpuMillis(Part part) {
        return Rounds.warm(
                roundsOf(part).stream().mapToDouble(Timing::cpuMillis).toArray());
    }

    private List<Timing> roundsOf(Part part) {
        return Objects.requireNonNull(rounds.get(part), part.title);
    }

    /// Returns a line for each simulation whose history differs from the baseline's or is missing on one side.
    List<String> differencesFrom(ReplayResult baseline) {
        return Stream.concat(histories.keySet().stream(), baseline.histories.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(histories.get(name), baseline.histories.get(name)))
                .map(name -> name + ": " + histories.getOrDefault(name, "missing") + "; baseline: "
                        + baseline.histories.getOrDefault(name, "missing"))
                .toList();
    }
}
