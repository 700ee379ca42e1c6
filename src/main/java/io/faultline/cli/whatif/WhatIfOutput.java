package io.faultline.cli.whatif;

import io.faultline.cli.rules.UntestedRules;
import io.faultline.planning.report.ReportText;
import io.faultline.planning.report.json.EvidenceJson;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.whatif.WhatIfAnswer;
import io.faultline.planning.whatif.WhatIfRules;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.planning.whatif.WhatIfValues;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Writes an answer as text, or as the JSON that `what-if.schema.json` describes.
final class WhatIfOutput {

    private static final String FORMAT = "faultline/what-if/1";

    private WhatIfOutput() {}

    /// Returns the headline on one line, then the details, the assumptions and the IDs of the rules.
    static String text(WhatIfAnswer answer, WhatIfRules rules) {
        List<String> details = answer.details().stream()
                .flatMap(line -> isPreformatted(line) ? Stream.of(line) : wrap(line).stream())
                .toList();
        List<String> notes = new ArrayList<>();
        if (!answer.readings().isEmpty()) {
            notes.addAll(wrap(answer.readings().entrySet().stream()
                    .map(read -> read.getKey().label() + " " + read.getValue())
                    .collect(Collectors.joining("; ", "Read as: ", "."))));
        }
        if (!answer.assumptions().isEmpty()) {
            notes.addAll(wrap(answer.assumptions()));
        }
        notes.addAll(list("Rules", answer.trace().stream().map(Check::rule)));
        notes.addAll(list("Disabled rules", rules.context().off().stream()));
        String text = Stream.of(List.of(answer.headline()), details, notes)
                .filter(lines -> !lines.isEmpty())
                .map(lines -> String.join("\n", lines) + "\n")
                .collect(Collectors.joining("\n"));
        return UntestedRules.of(rules.advisor()).mark(ReportText.withPlainPunctuation(text));
    }

    static ObjectNode json(WhatIfTopic topic, WhatIfValues values, WhatIfAnswer answer, WhatIfRules rules) {
        ObjectNode root = JsonNodeFactory.instance
                .objectNode()
                .put("format", FORMAT)
                .put("topic", topic.key())
                .put("headline", answer.headline())
                .put("assumptions", answer.assumptions());
        root.set(topic.key(), answer.json());
        root.set("trace", EvidenceJson.checks(answer.trace()));
        ObjectNode inputs = root.putObject("values");
        values.byName().forEach((name, entered) -> entered.forEach(inputs.putArray(name)::add));
        ObjectNode readings = root.putObject("readAs");
        answer.readings().forEach((option, text) -> readings.put(option.name(), text));
        root.put("page", "/" + topic.path(values));
        root.put("rules", rules.advisor().library().revision());
        rules.context().off().forEach(root.putArray("off")::add);
        return UntestedRules.of(rules.advisor()).mark(root);
    }

    /// Table rows are aligned with spaces, and commands are indented. Wrapping would break both.
    private static boolean isPreformatted(String line) {
        return line.contains("  ");
    }

    private static List<String> list(String heading, Stream<String> ids) {
        String joined = ids.filter(id -> !id.isEmpty()).distinct().collect(Collectors.joining(", "));
        return joined.isEmpty() ? List.of() : wrap(heading + ": " + joined);
    }

    private static List<String> wrap(String paragraph) {
        return ReportText.wrap("", "    ", paragraph, ReportText.WIDTH);
    }
}
