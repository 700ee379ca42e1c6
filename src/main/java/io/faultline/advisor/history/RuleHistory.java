package io.faultline.advisor.history;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Records which design rules succeed scenario rules.
public final class RuleHistory {

    private static final Map<String, List<String>> SUCCESSORS = read("successors.txt");

    private static final Map<String, List<String>> EARLIER_IDS = SUCCESSORS.keySet().stream()
            .filter(id -> portedTo(id).isPresent())
            .sorted()
            .collect(Collectors.groupingBy(id -> portedTo(id).orElseThrow(), Collectors.toUnmodifiableList()));

    private RuleHistory() {}

    /// Returns the design rule that judges the subject of a scenario rule.
    public static Optional<String> successor(String id) {
        return Optional.ofNullable(SUCCESSORS.get(id)).map(List::getLast);
    }

    /// Returns the successor if it is the same check, so that disabling or replacing the scenario rule applies to it.
    public static Optional<String> portedTo(String id) {
        return Optional.ofNullable(SUCCESSORS.get(id))
                .filter(columns -> columns.getFirst().equals("ported"))
                .map(List::getLast);
    }

    /// Returns the IDs of the scenario rules that were ported to a design rule, in order.
    public static List<String> earlierIds(String id) {
        return EARLIER_IDS.getOrDefault(id, List.of());
    }

    /// Returns the IDs of the deleted rules, which stored exceptions may still name.
    public static Stream<String> deletedIds() {
        return SUCCESSORS.entrySet().stream()
                .filter(entry -> entry.getValue().getFirst().equals("deleted"))
                .map(Map.Entry::getKey)
                .sorted();
    }

    private static Map<String, List<String>> read(String name) {
        try (InputStream stream =
                Objects.requireNonNull(RuleHistory.class.getResourceAsStream("/rule-history/" + name), name)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> List.of(line.split(" ", -1)))
                    .collect(Collectors.toMap(List::getFirst, columns -> columns.subList(1, columns.size())));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
