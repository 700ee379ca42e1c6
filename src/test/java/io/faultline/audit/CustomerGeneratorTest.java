package io.faultline.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

class CustomerGeneratorTest {
    private static final JsonNode SCHEMA =
            new JsonMapper().readTree(Path.of("src/main/resources/schema/scenario.schema.json"));
    private static final YAMLMapper YAML = new YAMLMapper();

    /// Spellings of leaving a value out.
    private static final Set<String> UNKNOWN = Set.of("unknown", "don't know", "?");

    @Test
    void everyKeyAndEnumeratedValueOfTheSchemaIsDrawn() {
        assertThat(neverDrawn(5_000)).isEmpty();
    }

    @Test
    void aFewCustomersLeaveKeysAndValuesOut() {
        assertThat(neverDrawn(3))
                .anyMatch(choice -> choice.endsWith("= fourcopymirror"))
                .anyMatch(choice -> choice.endsWith("/properties/storage"));
    }

    private static Set<String> neverDrawn(int customers) {
        Set<String> choices = new TreeSet<>();
        collect("", choices);
        LongStream.rangeClosed(1, customers)
                .forEach(seed ->
                        strike("", YAML.readTree(CustomerGenerator.draw(seed).scenario()), choices));
        return choices;
    }

    /// Adds each key as its pointer into the schema, and each enumerated value as `pointer = value`.
    private static void collect(String pointer, Set<String> choices) {
        JsonNode node = SCHEMA.at(pointer);
        node.path("enum")
                .valueStream()
                .filter(value -> value.isString() && !UNKNOWN.contains(value.asString()))
                .forEach(value -> choices.add(choice(pointer, value)));
        if (node.path("const").isString()) {
            choices.add(choice(pointer, node.path("const")));
        }
        node.path("properties").propertyNames().forEach(key -> choices.add(pointer + "/properties/" + key));
        node.propertyNames().forEach(key -> collect(pointer + "/" + key, choices));
        for (int index = 0; node.isArray() && index < node.size(); index++) {
            collect(pointer + "/" + index, choices);
        }
    }

    private static void strike(String pointer, JsonNode drawn, Set<String> choices) {
        JsonNode node = SCHEMA.at(pointer);
        if (drawn.isValueNode()) {
            choices.remove(choice(pointer, drawn));
        }
        if (node.has("$ref")) {
            strike(node.path("$ref").asString().substring(1), drawn, choices);
        }
        for (int index = 0; index < node.path("anyOf").size(); index++) {
            strike(pointer + "/anyOf/" + index, drawn, choices);
        }
        if (node.has("items")) {
            drawn.valueStream().forEach(item -> strike(pointer + "/items", item, choices));
        }
        drawn.propertyNames().stream().filter(node.path("properties")::has).forEach(key -> {
            choices.remove(pointer + "/properties/" + key);
            strike(pointer + "/properties/" + key, drawn.path(key), choices);
        });
    }

    /// Case and spaces only spell a value differently.
    private static String choice(String pointer, JsonNode value) {
        return pointer + " = " + value.asString().toLowerCase(Locale.ROOT).replace(" ", "");
    }
}
