package io.faultline.planning.inventory.reader.collector;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/// An object in a collector file. A missing value is unknown; so is an invalid one, which also adds a note.
final class CollectedObject {

    private static final int LONGEST_TEXT = 500;
    private static final Instant LATEST_TIME = Instant.parse("9999-01-01T00:00:00Z");

    private final JsonNode node;
    private final String path;
    private final Consumer<String> notes;

    /// @param path where it is in the file, such as `vms[3]`; empty for the root
    CollectedObject(JsonNode node, String path, Consumer<String> notes) {
        this.node = node;
        this.path = path;
        this.notes = notes;
    }

    /// Returns whether the key has a value. A list that the collector could not query has none.
    boolean has(String key) {
        return node.hasNonNull(key);
    }

    /// Returns a text on one line; empty if unknown.
    String text(String key) {
        return value(key, JsonNode::isString, "text").map(CollectedObject::line).orElse("");
    }

    Optional<Boolean> flag(String key) {
        return value(key, JsonNode::isBoolean, "true or false").map(JsonNode::asBoolean);
    }

    Optional<Long> number(String key, long least, long most) {
        return value(
                        key,
                        value -> value.isIntegralNumber()
                                && value.canConvertToLong()
                                && value.asLong() >= least
                                && value.asLong() <= most,
                        "a whole number from " + least + " to " + most)
                .map(JsonNode::asLong);
    }

    Optional<Integer> integer(String key, int least, int most) {
        return number(key, least, most).map(Long::intValue);
    }

    /// Returns a size or speed. Windows reports zero for those that it does not know.
    Optional<Long> positive(String key) {
        return number(key, 0, 1L << 50).filter(value -> value > 0);
    }

    Optional<Instant> time(String key) {
        try {
            // Windows reports the year 1601 for a time that it does not have.
            return Optional.of(text(key))
                    .filter(text -> !text.isEmpty())
                    .map(text -> OffsetDateTime.parse(text).toInstant())
                    .filter(time -> time.isAfter(Instant.EPOCH) && time.isBefore(LATEST_TIME));
        } catch (DateTimeParseException _) {
            reject(key, "a time such as 2026-01-31T08:00:00Z");
            return Optional.empty();
        }
    }

    Optional<CollectedObject> object(String key) {
        return value(key, JsonNode::isObject, "an object").map(value -> new CollectedObject(value, pathOf(key), notes));
    }

    List<CollectedObject> objects(String key) {
        List<CollectedObject> objects = new ArrayList<>();
        List<JsonNode> items = items(key);
        for (int i = 0; i < items.size(); i++) {
            String place = pathOf(key) + "[" + i + "]";
            if (items.get(i).isObject()) {
                objects.add(new CollectedObject(items.get(i), place, notes));
            } else {
                notes.accept(place + " is not an object and is left out.");
            }
        }
        return objects;
    }

    /// Returns the objects of a list that have a name.
    List<CollectedObject> named(String key) {
        List<CollectedObject> named = new ArrayList<>();
        for (CollectedObject object : objects(key)) {
            if (object.name().isEmpty()) {
                notes.accept(object.path + " has no name and is left out.");
            } else {
                named.add(object);
            }
        }
        return named;
    }

    String name() {
        return text("name");
    }

    List<String> texts(String key) {
        List<JsonNode> items = items(key);
        if (!items.stream().allMatch(JsonNode::isString)) {
            reject(key, "a list of texts");
            return List.of();
        }
        return items.stream()
                .map(CollectedObject::line)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    /// Returns a list of whole numbers from zero, with -1 for each that is null or invalid.
    long[] numbers(String key, long most) {
        List<JsonNode> items = items(key);
        long[] numbers = new long[items.size()];
        for (int i = 0; i < numbers.length; i++) {
            JsonNode item = items.get(i);
            boolean valid =
                    item.isIntegralNumber() && item.canConvertToLong() && item.asLong() >= 0 && item.asLong() <= most;
            numbers[i] = valid ? item.asLong() : -1;
            if (!valid && !item.isNull()) {
                reject(key + "[" + i + "]", "a whole number from 0 to " + most);
            }
        }
        return numbers;
    }

    /// Returns where the object is in the file, such as `vms[3]`.
    String path() {
        return path;
    }

    void reject(String key, String expected) {
        notes.accept(pathOf(key) + " is not " + expected + ", so it is unknown.");
    }

    private List<JsonNode> items(String key) {
        return value(key, JsonNode::isArray, "a list")
                .map(list -> List.copyOf(list.values()))
                .orElse(List.of());
    }

    private Optional<JsonNode> value(String key, Predicate<JsonNode> valid, String expected) {
        if (!has(key)) {
            return Optional.empty();
        }
        if (!valid.test(node.path(key))) {
            reject(key, expected);
            return Optional.empty();
        }
        return Optional.of(node.path(key));
    }

    private String pathOf(String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    private static String line(JsonNode value) {
        String text = value.asString().replaceAll("[\\s\\p{Cc}]+", " ").strip();
        return text.length() <= LONGEST_TEXT ? text : text.substring(0, LONGEST_TEXT) + "…";
    }
}
