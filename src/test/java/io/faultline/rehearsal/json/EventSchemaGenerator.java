package io.faultline.rehearsal.json;

import static java.util.stream.Collectors.joining;

import io.faultline.fabric.event.Event;
import java.io.IOException;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Generates `event.schema.json` from the [Event] records, following the way [EventJson] prints them.
///
/// What reflection cannot provide comes from `event-schema-source.yaml`: the other output lines, the field types that
/// have a special form, and the descriptions.
final class EventSchemaGenerator {
    private static final Path SOURCE = Path.of("src/test/resources/schema/event-schema-source.yaml");

    /// Record components that [EventJson] does not print.
    private static final Set<String> INTERNAL_FIELDS = Set.of("flow", "layout", "attempted");

    private static final Map<Class<?>, String> SCALAR_TYPES = Map.of(
            boolean.class, "boolean",
            Boolean.class, "boolean",
            int.class, "integer",
            Integer.class, "integer",
            long.class, "integer",
            Long.class, "integer",
            double.class, "number",
            Double.class, "number");

    /// Keywords whose entries are printed on separate lines.
    private static final Set<String> MULTILINE_KEYWORDS = Set.of("$defs", "oneOf", "anyOf", "properties");

    private final JsonNode specialTypes;
    private final ObjectNode unusedDescriptions;

    private EventSchemaGenerator(JsonNode source) {
        specialTypes = source.get("types");
        unusedDescriptions = (ObjectNode) source.get("descriptions");
    }

    /// Returns the text of the schema file.
    ///
    /// @throws IllegalStateException if two events have the same name, or a description matches no event or field
    static String generate() throws IOException {
        JsonNode source = new YAMLMapper().readTree(Files.readString(SOURCE));
        return new EventSchemaGenerator(source).complete((ObjectNode) source.get("schema"));
    }

    private String complete(ObjectNode schema) {
        expandShorthand(schema);
        ObjectNode definitions = (ObjectNode) schema.get("$defs");
        ArrayNode references = definitions.putObject("event").putArray("oneOf");
        List<Class<?>> events = records(Event.class)
                .distinct()
                .sorted(Comparator.comparing(Class::getSimpleName))
                .toList();
        for (Class<?> event : events) {
            String name = event.getSimpleName();
            if (definitions.has(name)) {
                throw new IllegalStateException("Two events are named " + name + ". Rename the new one.");
            }
            references.addObject().put("$ref", "#/$defs/" + name);
            ObjectNode definition = eventSchema(event);
            expandShorthand(definition);
            definitions.set(name, definition);
        }
        if (!unusedDescriptions.isEmpty()) {
            throw new IllegalStateException(
                    SOURCE + " describes unknown events or fields: " + unusedDescriptions.propertyNames());
        }
        return print(schema, "", true) + "\n";
    }

    private static Stream<Class<?>> records(Class<?> family) {
        return family.isRecord()
                ? Stream.of(family)
                : Arrays.stream(family.getPermittedSubclasses()).flatMap(EventSchemaGenerator::records);
    }

    private ObjectNode eventSchema(Class<?> event) {
        String name = event.getSimpleName();
        ObjectNode schema = describe(Json.object(), name);
        ObjectNode properties = schema.putObject("properties");
        properties.putObject("at").put("$ref", "#/$defs/seconds");
        properties.putObject("event").put("const", name);
        for (RecordComponent field : event.getRecordComponents()) {
            if (!INTERNAL_FIELDS.contains(field.getName())) {
                properties.set(
                        field.getName(), describe(valueSchema(field.getAnnotatedType()), name + "." + field.getName()));
            }
        }
        return schema;
    }

    private ObjectNode describe(ObjectNode schema, String key) {
        JsonNode description = unusedDescriptions.remove(key);
        if (description != null) {
            schema.set("description", description);
        }
        return schema;
    }

    private ObjectNode valueSchema(AnnotatedType type) {
        ObjectNode schema = nonNullSchema(type);
        if (!type.isAnnotationPresent(Nullable.class)) {
            return schema;
        }
        if (schema.has("type")) {
            String name = schema.get("type").asString();
            schema.putArray("type").add(name).add("null");
            return schema;
        }
        ObjectNode nullable = Json.object();
        nullable.putArray("anyOf").add(schema).addObject().put("type", "null");
        return nullable;
    }

    private ObjectNode nonNullSchema(AnnotatedType type) {
        Class<?> raw = (Class<?>)
                (type.getType() instanceof ParameterizedType generic ? generic.getRawType() : type.getType());
        if (specialTypes.get(raw.getSimpleName()) instanceof ObjectNode special) {
            return special.deepCopy();
        }
        ObjectNode schema = Json.object();
        if (raw.isEnum()) {
            ArrayNode values = schema.putArray("enum");
            Arrays.stream(raw.getEnumConstants()).map(Object::toString).forEach(values::add);
        } else if (Collection.class.isAssignableFrom(raw) && type instanceof AnnotatedParameterizedType collection) {
            schema.put("type", "array").set("items", valueSchema(collection.getAnnotatedActualTypeArguments()[0]));
        } else {
            schema.put("type", Map.class.isAssignableFrom(raw) ? "object" : SCALAR_TYPES.getOrDefault(raw, "string"));
        }
        return schema;
    }

    /// Turns every schema with `properties` into an object that requires all but its `optional` properties.
    private static void expandShorthand(JsonNode node) {
        if (!(node instanceof ObjectNode schema) || !(schema.get("properties") instanceof ObjectNode properties)) {
            node.forEach(EventSchemaGenerator::expandShorthand);
            return;
        }
        properties.forEach(EventSchemaGenerator::expandShorthand);
        List<String> optional =
                schema.path("optional").valueStream().map(JsonNode::asString).toList();
        schema.remove(List.of("optional", "properties"));
        schema.putIfAbsent("type", Json.of("object"));

        schema.set("properties", properties);
        ArrayNode required = schema.putArray("required");
        properties.propertyNames().stream()
                .filter(name -> !optional.contains(name))
                .forEach(required::add);
    }

    /// Prints one line per event, and one line per property in the other definitions.
    private static String print(JsonNode node, String indent, boolean multiline) {
        if (!multiline) {
            return node.toString();
        }
        String inner = indent + "  ";
        Stream<String> entries = node.isArray()
                ? node.valueStream().map(JsonNode::toString)
                : node.propertyStream()
                        .map(entry -> Json.of(entry.getKey()) + ": "
                                + print(entry.getValue(), inner, isMultiline(entry.getKey(), entry.getValue())));
        String body = entries.collect(joining(",\n" + inner, "\n" + inner, "\n" + indent));
        return node.isArray() ? "[" + body + "]" : "{" + body + "}";
    }

    private static boolean isMultiline(String key, JsonNode value) {
        boolean isEvent = value.path("properties").path("event").has("const");
        return MULTILINE_KEYWORDS.contains(key)
                || (!isEvent && MULTILINE_KEYWORDS.stream().anyMatch(keyword -> value.findValue(keyword) != null));
    }
}
