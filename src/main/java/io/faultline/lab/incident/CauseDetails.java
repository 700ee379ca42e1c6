package io.faultline.lab.incident;

import io.faultline.blueprint.ScriptLine;
import io.faultline.source.Replacement;
import io.faultline.source.YamlNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The texts and scripts of a cause for one object.
///
/// @param overrides its changes to the blueprint
public record CauseDetails(
        List<Replacement> overrides,
        List<ScriptLine> setup,
        List<Evidence> evidence,
        List<ScriptLine> repair,
        List<Approach> alternatives,
        List<Approach> workarounds,
        String explanation,
        String prevention) {
    /// A query whose output differs because of the cause.
    ///
    /// @param present whether the cause adds the marker to the output, or removes it
    public record Evidence(ScriptLine query, String marker, boolean present, String text) {
        public boolean isShownBy(String output) {
            return normalize(output).contains(normalize(marker)) == present;
        }

        private static String normalize(String text) {
            return text.replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
        }
    }

    /// Something else that a learner might do.
    ///
    /// @param finish whether the `finish` script of the symptom follows
    public record Approach(String name, int line, List<ScriptLine> script, boolean finish) {}

    static CauseDetails read(YamlNode root, Map<String, String> values) {
        return new CauseDetails(
                root.optional("set").map(YamlNode::entries).orElse(List.of()).stream()
                        .map(entry -> new Replacement(
                                entry.key(), CatalogFields.text(entry.value(), values), root.file(), entry.line()))
                        .toList(),
                CatalogFields.script(CatalogFields.list(root, "setup"), values),
                CatalogFields.nonEmpty(root.required("evidence")).stream()
                        .map(node -> readEvidence(node, values))
                        .toList(),
                CatalogFields.script(CatalogFields.nonEmpty(root.required("repair")), values),
                readApproaches(root, "alternatives", values),
                readApproaches(root, "workarounds", values),
                CatalogFields.text(root.required("explanation"), values),
                CatalogFields.text(root.required("prevention"), values));
    }

    private static Evidence readEvidence(YamlNode node, Map<String, String> values) {
        node.onlyKeys("query", "shows", "lacks", "text");
        boolean present = !node.has("lacks");
        if (!present && node.has("shows")) {
            node.required("lacks").report("'lacks' cannot be combined with 'shows'.", "Remove one of the two keys.");
        }
        return new Evidence(
                CatalogFields.script(List.of(node.required("query")), values).getFirst(),
                CatalogFields.text(node.required(present ? "shows" : "lacks"), values),
                present,
                CatalogFields.text(node.required("text"), values));
    }

    private static List<Approach> readApproaches(YamlNode root, String key, Map<String, String> values) {
        return CatalogFields.list(root, key).stream()
                .map(node -> node.onlyKeys("name", "script", "finish"))
                .map(node -> new Approach(
                        node.required("name").text(),
                        node.line(),
                        CatalogFields.script(node.required("script").list(), values),
                        node.optional("finish").map(YamlNode::bool).orElse(true)))
                .toList();
    }
}
