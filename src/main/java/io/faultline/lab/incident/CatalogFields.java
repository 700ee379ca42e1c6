package io.faultline.lab.incident;

import io.faultline.blueprint.ScriptLine;
import io.faultline.blueprint.Wait;
import io.faultline.source.Problem;
import io.faultline.source.YamlEntry;
import io.faultline.source.YamlNode;
import io.faultline.source.YamlTemplate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Reads the kinds of values that the files of the catalog have in common.
final class CatalogFields {
    private CatalogFields() {}

    static List<YamlNode> list(YamlNode parent, String key) {
        return parent.optional(key).map(YamlNode::list).orElse(List.of());
    }

    static List<YamlNode> nonEmpty(YamlNode node) {
        List<YamlNode> items = node.list();
        if (node.isList() && items.isEmpty()) {
            node.report("The list '" + node.path() + "' is empty.", "Add at least one entry.");
        }
        return items;
    }

    static List<String> words(YamlNode parent, String key) {
        return list(parent, key).stream().map(YamlNode::text).toList();
    }

    /// Reads a map of placeholder values. `tags` is not one of them.
    static Map<String, String> values(YamlNode node) {
        Map<String, String> values = new TreeMap<>();
        for (YamlEntry entry : node.entries()) {
            if (!entry.key().matches("[A-Za-z][A-Za-z0-9]*")) {
                node.report(
                        Problem.at(node.file(), entry.line(), entry.key(), "'" + entry.key() + "' is not a valid name.")
                                .maybe("Use letters and digits, and start with a letter."));
            } else if (!entry.key().equals("tags")) {
                values.put(entry.key(), entry.value().text());
            }
        }
        return Collections.unmodifiableMap(values);
    }

    static Map<String, String> merge(Map<String, String> defaults, Map<String, String> overrides) {
        Map<String, String> values = new TreeMap<>(defaults);
        values.putAll(overrides);
        return Collections.unmodifiableMap(values);
    }

    /// Reads a text into which the values were inserted, and reports placeholders that remain.
    static String text(YamlNode node, Map<String, String> values) {
        for (String name : YamlTemplate.placeholders(node.text())) {
            node.report(Problem.unknown(node.file(), node.line(), "The placeholder", name, values.keySet()));
        }
        if (node.text().contains("{{") && YamlTemplate.placeholders(node.text()).isEmpty()) {
            node.report(
                    "Only drawn values, not expressions, can be used in '" + node.text() + "'.",
                    "In a command, use PowerShell instead, such as (Get-ClusterGroup {{vm}}).OwnerNode.");
        }
        return node.text().strip();
    }

    static List<ScriptLine> script(List<YamlNode> lines, Map<String, String> values) {
        List<ScriptLine> script = new ArrayList<>();
        for (YamlNode node : lines) {
            String text = text(node, values);
            ScriptLine line = ScriptLine.of(node);
            if (line.when() instanceof Wait.Until) {
                node.report(
                        "'" + text + "' waits for a fixed time, but the times of an incident are drawn.",
                        "Use a relative wait, such as +5m.");
            }
            script.add(line);
        }
        return List.copyOf(script);
    }
}
