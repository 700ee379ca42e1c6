package io.faultline.lab.incident;

import io.faultline.blueprint.ScriptLine;
import io.faultline.source.YamlEntry;
import io.faultline.source.YamlNode;
import io.faultline.source.YamlTemplate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A healthy blueprint with a pool of harmless past activity.
///
/// @param history the length of the past
public record IncidentEnvironment(
        String id, DurationRange history, YamlTemplate blueprint, List<YamlTemplate> activity) {
    private static final DurationRange DEFAULT_HISTORY = DurationRange.of(Duration.ofDays(1), Duration.ofDays(4));

    /// A script that leaves unrelated entries in the logs.
    public record Activity(List<ScriptLine> script, boolean afterCause) {}

    /// Reads an environment file and returns its objects.
    static List<IncidentTarget> read(String id, YamlNode root) {
        root.onlyKeys("tags", "history", "values", "objects", "activity", "blueprint");
        var environment = new IncidentEnvironment(
                id,
                root.optional("history").map(DurationRange::read).orElse(DEFAULT_HISTORY),
                root.required("blueprint").asTemplate(),
                CatalogFields.list(root, "activity").stream()
                        .map(YamlNode::asTemplate)
                        .toList());
        Map<String, String> constants =
                root.optional("values").map(CatalogFields::values).orElse(Map.of());
        List<IncidentTarget> targets = new ArrayList<>();
        for (YamlEntry pool : root.required("objects").entries()) {
            int index = 0;
            for (YamlNode object : CatalogFields.nonEmpty(pool.value())) {
                Map<String, String> values = CatalogFields.merge(constants, CatalogFields.values(object));
                if (!values.containsKey("vm")) {
                    object.report(object.path() + " requires the key 'vm'.", "Name the VM that the incident affects.");
                }
                List<String> tags = Stream.of(root, object)
                        .flatMap(node -> CatalogFields.words(node, "tags").stream())
                        .toList();
                targets.add(new IncidentTarget(environment, pool.key(), index++, object.line(), values, tags));
            }
        }
        return targets;
    }

    public List<Activity> activityWith(Map<String, String> values) {
        return activity.stream()
                .map(template -> template.read(values, node -> readActivity(node, values)))
                .toList();
    }

    private static Activity readActivity(YamlNode node, Map<String, String> values) {
        node.onlyKeys("script", "afterCause");
        return new Activity(
                CatalogFields.script(CatalogFields.nonEmpty(node.required("script")), values),
                node.optional("afterCause").map(YamlNode::bool).orElse(true));
    }
}
