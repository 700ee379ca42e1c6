package io.faultline.advisor;

import io.faultline.testing.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Generates the keys under `have` in the schema of scenario files from [ScenarioField].
class ScenarioSchemaTest {
    private static final Path SCHEMA = Path.of("src/main/resources/schema/scenario.schema.json");
    private static final JsonMapper JSON = new JsonMapper();

    /// Spellings that are neither written nor shown, but read.
    private static final List<String> SYNONYMS = List.of("2012 R2", "nvme", "NVMe");

    @Test
    void theCommittedSchemaMatchesTheFields() throws IOException {
        JsonNode schema = JSON.readTree(Files.readString(SCHEMA));
        ObjectNode keys = ((ObjectNode) schema.at("/properties/have")).putObject("properties");
        for (ScenarioField<?> field : ScenarioField.all()) {
            String fallback = field.describeDefault(ProductLimits.shipped());
            String range = field.type().range();
            describe(
                    field.type(),
                    keys.putObject(field.key())
                            .put(
                                    "description",
                                    field.label()
                                            + (range.isEmpty() ? "." : ": " + range + ".")
                                            + (fallback.isEmpty() ? "" : " Default: " + fallback + ".")));
        }
        var indenter = new DefaultIndenter("  ", "\n");
        var printer = new DefaultPrettyPrinter(
                        Separators.createDefaultInstance().withObjectNameValueSpacing(Separators.Spacing.AFTER))
                .withObjectIndenter(indenter)
                .withArrayIndenter(indenter);
        Recording.assertCurrent(getClass(), SCHEMA, JSON.writer().with(printer).writeValueAsString(schema) + "\n");
    }

    private static <T> void describe(FieldType<T> type, ObjectNode key) {
        switch (type.kind()) {
            case YES_NO -> refer(key, "told");
            case SIZE, DECIMAL_SIZE -> refer(key, "size");
            case BANDWIDTH -> refer(key, "bandwidth");
            case WRITE_RATE -> refer(key, "rate");
            case DURATION -> refer(key, "duration");
            case COUNT -> integer(type, alternative(key));
            case PERCENT -> {
                integer(type, alternative(key));
                alternative(key).put("type", "string").put("pattern", "^[0-9]{1,4} ?%$");
            }
            case CHOICE -> choice(type, key);
            case PROCESSOR -> refer(alternative(key), "processor");
            case PROCESSOR_LIST -> {
                refer(alternative(key).put("type", "array").putObject("items"), "processor");
                alternative(key).put("type", "string");
            }
            case PURCHASE_LIST -> {
                alternative(key).put("const", "nothing");
                Piece.keys()
                        .forEach(alternative(key)
                                .put("type", "array")
                                .putObject("items")
                                .putArray("enum")::add);
            }
        }
        if (key.has("anyOf")) {
            refer(alternative(key), "unknown");
        }
    }

    private static <T> void choice(FieldType<T> type, ObjectNode key) {
        if (type.choices().getFirst() instanceof Duration) {
            refer(key, "duration");
            return;
        }
        ArrayNode values = alternative(key).putArray("enum");
        Stream<String> shown = type.choices().stream().map(type.formatter()).filter(text -> !text.contains(" "));
        Stream.of(type.choices().stream().map(type.writer()), shown, SYNONYMS.stream())
                .flatMap(Function.identity())
                .distinct()
                .filter(text -> type.parse(text).isPresent())
                .forEach(text -> {
                    values.add(text);
                    if (text.matches("\\d+")) {
                        values.add(Integer.parseInt(text));
                    }
                });
    }

    private static void integer(FieldType<?> type, ObjectNode value) {
        String[] limits = type.range().split("\\D+", -1);
        value.put("type", "integer")
                .put("minimum", Integer.parseInt(limits[0]))
                .put("maximum", Integer.parseInt(limits[1]));
    }

    private static ObjectNode alternative(ObjectNode key) {
        return key.withArrayProperty("anyOf").addObject();
    }

    private static void refer(ObjectNode value, String definition) {
        value.put("$ref", "#/$defs/" + definition);
    }
}
