package io.faultline.source;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/// A part of a YAML file that is read again with values in place of each `{{name}}`.
///
/// Values are inserted after parsing, so they need no quoting, and problems keep their file and line. A template is
/// immutable: every reading gets its own copy.
public final class YamlTemplate {
    private static final Pattern NAME = Pattern.compile("\\{\\{\\s*([A-Za-z][A-Za-z0-9]*)\\s*}}");

    private final String file;
    private final Node root;

    YamlTemplate(String file, Node root) {
        this.file = file;
        this.root = root;
    }

    public String file() {
        return file;
    }

    /// Returns the names of the placeholders in a text.
    public static List<String> placeholders(String text) {
        return NAME.matcher(text).results().map(found -> found.group(1)).toList();
    }

    /// Reads a copy with the values. Other placeholders remain.
    ///
    /// @throws ProblemException with all problems that the reader reports
    public <T> T read(Map<String, String> values, Function<YamlNode, T> reader) {
        return read(values, List.of(), reader);
    }

    /// Reads a copy with the values, and with some scalars replaced.
    public <T> T read(Map<String, String> values, List<Replacement> replacements, Function<YamlNode, T> reader) {
        Node copy = copy(root, scalar -> fill(scalar, values));
        var problems = new Problems();
        replacements.forEach(replacement -> replacement.into(copy, problems));
        problems.orThrow();
        return Yaml.apply(YamlNode.root(file, copy, problems), reader);
    }

    /// Returns the layout with this map's value of `key` in place of each scalar `$key`, or else an empty list.
    public YamlTemplate arrangedAs(YamlTemplate layout) {
        return new YamlTemplate(
                file,
                copy(
                        layout.root,
                        scalar -> scalar.getValue().startsWith("$")
                                ? valueOf(scalar.getValue().substring(1))
                                : scalar));
    }

    private Node valueOf(String key) {
        List<NodeTuple> entries = root instanceof MappingNode map ? map.getValue() : List.of();
        return entries.stream()
                .filter(entry -> entry.getKeyNode() instanceof ScalarNode name
                        && name.getValue().equals(key))
                .map(NodeTuple::getValueNode)
                .filter(value -> !value.getTag().equals(Tag.NULL))
                .findFirst()
                .orElseGet(() -> new SequenceNode(
                        Tag.SEQ,
                        true,
                        List.of(),
                        root.getStartMark(),
                        root.getEndMark(),
                        DumperOptions.FlowStyle.FLOW));
    }

    /// Returns a text with the values in place of their placeholders.
    public static String fill(String text, Map<String, String> values) {
        return NAME.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(values.getOrDefault(found.group(1), found.group())));
    }

    private static Node fill(ScalarNode scalar, Map<String, String> values) {
        if (!scalar.getValue().contains("{{")) {
            return scalar;
        }
        String text = fill(scalar.getValue(), values);
        return new ScalarNode(
                scalar.getTag(), text, scalar.getStartMark(), scalar.getEndMark(), scalar.getScalarStyle());
    }

    private static Node copy(Node node, Function<ScalarNode, Node> scalars) {
        return switch (node) {
            case ScalarNode scalar -> scalars.apply(scalar);
            case SequenceNode list ->
                new SequenceNode(
                        list.getTag(),
                        true,
                        list.getValue().stream()
                                .map(item -> copy(item, scalars))
                                .toList(),
                        list.getStartMark(),
                        list.getEndMark(),
                        list.getFlowStyle());
            case MappingNode map ->
                new MappingNode(
                        map.getTag(),
                        true,
                        map.getValue().stream()
                                .map(entry -> new NodeTuple(
                                        copy(entry.getKeyNode(), scalars), copy(entry.getValueNode(), scalars)))
                                .toList(),
                        map.getStartMark(),
                        map.getEndMark(),
                        map.getFlowStyle());
            default -> node;
        };
    }
}
