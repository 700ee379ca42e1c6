package io.faultline.lab.incident;

import io.faultline.blueprint.ScriptLine;
import io.faultline.source.Replacement;
import io.faultline.source.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The texts and scripts of a cause for one object.
///
/// @param overrides its changes to the blueprint
/// @param repairHint the last hint, which names the kind of repair
public record CauseDetails(
        List<Replacement> overrides,
        List<ScriptLine> setup,
        List<Evidence> evidence,
        List<ScriptLine> repair,
        Optional<String> repairHint,
        List<Approach> alternatives,
        List<Approach> workarounds,
        String explanation,
        String prevention) {
    /// A query whose output differs because of the cause.
    ///
    /// @param present whether the cause adds the marker to the output, or removes it
    /// @param look the first hint, which says where to look; only the main evidence of a cause can have one
    public record Evidence(ScriptLine query, String marker, boolean present, String text, Optional<String> look) {

        public boolean isShownBy(String output) {
            return pattern().matcher(output).find() == present;
        }

        /// Returns a pattern for the marker that ignores letter case and repeated spaces.
        public Pattern pattern() {
            return Pattern.compile(
                    Stream.of(marker.split("\\s+", -1)).map(Pattern::quote).collect(Collectors.joining("\\s+")),
                    Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
        }
    }

    /// Something else that a learner might do.
    ///
    /// @param finish whether the `finish` script of the symptom follows
    public record Approach(String name, int line, List<ScriptLine> script, boolean finish) {}

    /// Returns the evidence that the hints lead to: the one with a `look`, or else the first.
    public Evidence mainEvidence() {
        return evidence.stream()
                .filter(one -> one.look().isPresent())
                .findFirst()
                .orElse(evidence.getFirst());
    }

    static CauseDetails read(YamlNode root, Map<String, String> values) {
        CatalogFields.list(root, "evidence").stream()
                .filter(node -> node.has("look"))
                .skip(1)
                .forEach(node -> node.required("look")
                        .report(
                                "Only one entry of 'evidence' can have 'look'.",
                                "Keep it on the entry that the hints should lead to."));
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
                root.optional("repairHint").map(hint -> CatalogFields.text(hint, values)),
                readApproaches(root, "alternatives", values),
                readApproaches(root, "workarounds", values),
                CatalogFields.text(root.required("explanation"), values),
                CatalogFields.text(root.required("prevention"), values));
    }

    private static Evidence readEvidence(YamlNode node, Map<String, String> values) {
        node.onlyKeys("query", "shows", "lacks", "text", "look");
        boolean present = !node.has("lacks");
        if (!present && node.has("shows")) {
            node.required("lacks").report("'lacks' cannot be combined with 'shows'.", "Remove one of the two keys.");
        }
        return new Evidence(
                CatalogFields.script(List.of(node.required("query")), values).getFirst(),
                CatalogFields.text(node.required(present ? "shows" : "lacks"), values),
                present,
                CatalogFields.text(node.required("text"), values),
                node.optional("look").map(look -> CatalogFields.text(look, values)));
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
