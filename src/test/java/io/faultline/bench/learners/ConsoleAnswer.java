package io.faultline.bench.learners;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/// What became of a command that prints nothing when it succeeds.
///
/// @param problem why it does not count as acknowledged; empty if it does
record ConsoleAnswer(String problem) {
    static final ConsoleAnswer ACKNOWLEDGED = new ConsoleAnswer("");

    private static final ObjectReader JSON =
            JsonMapper.shared().reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    boolean isAcknowledged() {
        return problem.isEmpty();
    }

    /// Looks for the line in a message of the server. It is acknowledged if the console shows it without any output.
    static Optional<ConsoleAnswer> find(String message, String line) {
        if (!message.contains(line)) {
            return Optional.empty();
        }
        // A pushed message has its length in front.
        for (JsonNode entries : findEntries(JSON.readTree(message.substring(message.indexOf('{'))))) {
            for (Map.Entry<String, JsonNode> entry : entries.properties()) {
                if (entry.getValue().path("text").asString("").equals(line)) {
                    JsonNode output = entries.path(Long.toString(Long.parseLong(entry.getKey()) + 1));
                    return Optional.of(
                            output.isObject()
                                    ? new ConsoleAnswer(
                                            "refused: " + output.path("text").asString(""))
                                    : ACKNOWLEDGED);
                }
            }
        }
        return Optional.empty();
    }

    /// A frame is a string, but an object if the server is a baseline of 0.6.0 or earlier.
    private static List<JsonNode> findEntries(JsonNode message) {
        return message.path("execute")
                .valueStream()
                .flatMap(JsonNode::valueStream)
                .map(argument -> argument.isString() && argument.asString().startsWith("{\"seq\":")
                        ? JSON.readTree(argument.asString())
                        : argument)
                .flatMap(frame -> frame.findValues("entries").stream())
                .toList();
    }
}
