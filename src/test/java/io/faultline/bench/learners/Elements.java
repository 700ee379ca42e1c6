package io.faultline.bench.learners;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// What the server has put on a page, as far as somebody must find it again: by its words, its label or its tag.
final class Elements {
    private static final int TEXTS_IN_ERROR = 30;

    private final Map<Integer, Integer> parents = new HashMap<>();
    private final Map<String, Integer> found = new HashMap<>();

    /// @param message what Vaadin's server answers: a list of changes, each to a numbered node
    void read(JsonNode message) {
        for (JsonNode change : message.path("changes")) {
            int node = change.path("node").asInt();
            change.path("addNodes").forEach(child -> parents.put(child.asInt(), node));
            switch (change.path("key").asString("")) {
                case "text", "label", "tag" ->
                    found.put(
                            change.path("key").asString() + change.path("value").asString(""), node);
                default -> {}
            }
        }
    }

    /// The element that has this text in it.
    int withText(String text) {
        return parents.getOrDefault(number("text", text), -1);
    }

    int labelled(String label) {
        return number("label", label);
    }

    int tagged(String tag) {
        return number("tag", tag);
    }

    private int number(String key, String value) {
        Integer node = found.get(key + value);
        if (node == null) {
            List<String> texts = found.keySet().stream()
                    .filter(name -> name.startsWith("text"))
                    .map(name -> name.substring("text".length()))
                    .sorted()
                    .limit(TEXTS_IN_ERROR)
                    .toList();
            throw new IllegalStateException("There is no " + key + " “" + value + "” on the page: " + texts);
        }
        return node;
    }
}
