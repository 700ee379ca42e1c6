package io.faultline.bench.learners;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/// The nodes that the server has put on a page, to be found by their text, label or tag.
final class Elements {
    private static final int VALUES_IN_ERROR = 30;

    private final Map<Integer, Integer> parents = new HashMap<>();
    private final Map<Integer, String> texts = new LinkedHashMap<>();
    private final Map<Integer, String> labels = new LinkedHashMap<>();
    private final Map<Integer, String> tags = new LinkedHashMap<>();
    private Optional<String> retryAfter = Optional.empty();

    /// @param message what Vaadin's server answers: a list of changes, each to a numbered node
    void read(JsonNode message) {
        for (JsonNode change : message.path("changes")) {
            int node = change.path("node").asInt();
            change.path("addNodes").forEach(child -> parents.put(child.asInt(), node));
            switch (change.path("key").asString("")) {
                case "text" -> texts.put(node, change.path("value").asString(""));
                case "label" -> labels.put(node, change.path("value").asString(""));
                case "tag" -> tags.put(node, change.path("value").asString(""));
                case "data-retry-after" ->
                    retryAfter = Optional.of(change.path("value").asString());
                default -> {}
            }
        }
    }

    int button(String text) {
        return parentOf(findLast(
                texts, text, node -> tags.getOrDefault(parentOf(node), "").endsWith("button")));
    }

    /// Returns the seconds until the page reloads, if it is the busy page.
    Optional<String> retryAfter() {
        return retryAfter;
    }

    /// Returns the radio button that precedes a label.
    int option(String text) {
        for (int node = findLast(texts, text, _ -> true); node >= 0; node = parentOf(node)) {
            for (var tag : tags.entrySet()) {
                if (tag.getValue().equals("input") && parentOf(tag.getKey()) == node) {
                    return tag.getKey();
                }
            }
        }
        throw new IllegalStateException("The page has no option “" + text + "”.");
    }

    int labelled(String label) {
        return findLast(labels, label, _ -> true);
    }

    int tagged(String tag) {
        return findLast(tags, tag, _ -> true);
    }

    List<String> texts() {
        return List.copyOf(texts.values());
    }

    private int parentOf(int node) {
        return parents.getOrDefault(node, -1);
    }

    private static int findLast(Map<Integer, String> values, String value, Predicate<Integer> condition) {
        return values.entrySet().stream()
                .filter(entry -> entry.getValue().equals(value))
                .map(Map.Entry::getKey)
                .filter(condition)
                .reduce((_, later) -> later)
                .orElseThrow(() -> new IllegalStateException("The page has no “" + value + "”, but "
                        + values.values().stream()
                                .distinct()
                                .limit(VALUES_IN_ERROR)
                                .toList()));
    }
}
