package io.faultline.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Reduces the output of a command to what a script can rely on: verdicts, refusal codes, and JSON keys and types.
@NullMarked
record OutputSummary(BehaviorRecord record, String caseName) {
    private static final Pattern OPTION = Pattern.compile("--[a-z][a-z-]+[a-z](?=[=\\]])");
    private static final Pattern TOTAL = Pattern.compile("\\d+ (host|VM)");

    void add(List<String> command, Ran result) {
        record.put(caseName, "exit code", String.valueOf(result.code()));
        if (command.contains("--help")) {
            OPTION.matcher(result.out())
                    .results()
                    .forEach(option -> record.addToSet(caseName, "options", option.group()));
        } else if (command.getFirst().equals("simulate")) {
            record.put(caseName, "results", addSimulation(result));
        } else if (command.getFirst().equals("import") && result.code() == 0) {
            record.put(
                    caseName,
                    "totals",
                    join(TOTAL.matcher(result.err()).results().limit(2).map(MatchResult::group)));
        } else if (command.getFirst().equals("what-if") && result.out().startsWith("{")) {
            addShape("JSON of what-if", "$", JsonMapper.shared().readTree(result.out()));
        } else if (result.out().startsWith("{")) {
            addAdvice(JsonMapper.shared().readTree(result.out()));
        }
    }

    /// Adds the shapes of the lines that `simulate` printed, and returns its query results and refusals in order.
    String addSimulation(Ran result) {
        var results = new ArrayList<String>();
        for (JsonNode line :
                result.out().lines().map(JsonMapper.shared()::readTree).toList()) {
            if (line.has("rows")) {
                results.add("rows("
                        + join(line.path("rows")
                                .valueStream()
                                .map(OutputSummary::type)
                                .distinct()) + ")");
                addShape(caseName, "rows", line.path("rows"));
            } else {
                addShape("JSON of simulate", line.path("event").asString("$"), line);
            }
            if (line.has("refused")) {
                results.add("refused(" + line.at("/refused/code").asString() + " "
                        + line.at("/refused/reason").asString() + ")");
            } else if (line.has("event")) {
                record.addToSet(caseName, "events", line.path("event").asString());
            }
        }
        return join(results.stream());
    }

    private void addAdvice(JsonNode advice) {
        addShape("JSON of advise", "$", advice);
        record.put(caseName, "recommended", strings(advice.path("recommended")));
        record.put(caseName, "verdicts", verdicts(advice));
        JsonNode first = advice.path("designs").path(0);
        record.put(caseName, "first design", strings(first.at("/design/technologies")));
        record.put(caseName, "first design's verdicts", verdicts(first));
        record.put(
                caseName,
                "first design's changes",
                join(first.path("toGet")
                        .valueStream()
                        .map(change -> change.path("piece").asString(""))
                        .sorted()));
    }

    private static String verdicts(JsonNode design) {
        return join(Stream.concat(
                design.path("requirements")
                        .valueStream()
                        .map(requirement -> (requirement.path("workload").asString("") + " "
                                                + requirement.path("need").asString())
                                        .strip()
                                + "=" + requirement.path("verdict").asString()),
                Stream.of("cpuCompatibility", "quorum")
                        .filter(design::has)
                        .map(topic ->
                                topic + "=" + design.path(topic).path("verdict").asString(""))));
    }

    private void addShape(String owner, String path, JsonNode node) {
        if (node.isArray()) {
            node.forEach(item -> addShape(owner, path + "[]", item));
        }
        for (var property : node.properties()) {
            JsonNode value = property.getValue();
            record.addToSet(owner, path, property.getKey() + ":" + type(value));
            // Each entry of a design's values has the same shape.
            addShape(owner, path + "." + (path.endsWith(".values") ? "*" : property.getKey()), value);
        }
    }

    private static String type(JsonNode value) {
        return value.getNodeType().name().toLowerCase(Locale.ROOT);
    }

    private static String strings(JsonNode array) {
        return join(array.valueStream().map(JsonNode::asString));
    }

    private static String join(Stream<String> values) {
        return values.collect(Collectors.joining(", "));
    }
}
