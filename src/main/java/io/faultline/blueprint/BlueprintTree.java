package io.faultline.blueprint;

import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.vm.Vm;
import io.faultline.source.ProblemException;
import io.faultline.source.Yaml;
import io.faultline.source.YamlNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An editable copy of the YAML of a blueprint. Each node is a map, a list or a scalar. Comments are not
/// kept.
public final class BlueprintTree {

    private static final Pattern PLAIN = Pattern.compile("(?!(?i:null)$)\\w[\\w./-]*");
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\x{FFFE}\\x{FFFF}]");
    private static final int READABLE_WIDTH = 110;

    private final Map<String, BlueprintTree> entries = new LinkedHashMap<>();
    private final List<BlueprintTree> items = new ArrayList<>();
    private String text = "";

    /// What is written while this node has no content, such as `[]`. If that is empty too, its key is left
    /// out.
    private String placeholder = "";

    /// Reads a generated blueprint, in which an empty value means the same as none.
    public static BlueprintTree parse(String yaml) {
        return Yaml.readLarge("design.yaml", yaml, List.of(), root -> of(root, false));
    }

    /// Reads a blueprint and keeps its empty values, such as `volumes: []`, which override a default.
    ///
    /// @throws ProblemException if the text is not YAML
    public static BlueprintTree parseExactly(String file, String yaml) {
        return Yaml.read(file, yaml, root -> of(root, true));
    }

    private static BlueprintTree of(YamlNode node, boolean keepEmpty) {
        BlueprintTree tree = new BlueprintTree();
        if (node.isMap()) {
            node.entries().forEach(entry -> tree.entries.put(entry.key(), of(entry.value(), keepEmpty)));
        } else if (node.isList()) {
            node.list().forEach(item -> tree.items.add(of(item, keepEmpty)));
        } else if (node.isText()) {
            tree.text = node.text();
        }
        if (keepEmpty && !node.isNothing()) {
            tree.placeholder = node.isMap() ? "{}" : node.isList() ? "[]" : "''";
        }
        return tree;
    }

    /// Returns the value of a key. A missing one is added, and is written only once it has content.
    public BlueprintTree at(String key) {
        return entries.computeIfAbsent(key, _ -> new BlueprintTree());
    }

    public List<BlueprintTree> items() {
        return items;
    }

    /// Adds an item to this list and returns it.
    public BlueprintTree append() {
        items.add(new BlueprintTree());
        return items.getLast();
    }

    /// Sets a key to a scalar; an empty text removes it.
    public BlueprintTree put(String key, Object value) {
        remove(key);
        at(key).text = value.toString();
        return this;
    }

    /// Sets a key to a list of one scalar.
    public void putList(String key, String value) {
        remove(key);
        at(key).append().text = value;
    }

    /// Sets a key to a list, which is written even if it is empty.
    public void putItems(String key, List<BlueprintTree> newItems) {
        BlueprintTree list = new BlueprintTree();
        list.items.addAll(newItems);
        list.placeholder = "[]";
        entries.put(key, list);
    }

    /// Returns the text of this node; empty unless it is a scalar.
    public String scalar() {
        return text;
    }

    public BlueprintTree setScalar(String value) {
        text = value;
        return this;
    }

    /// Turns the short form `HV01` into the map `{ key: HV01 }`. A map stays as it is.
    public void expand(String key) {
        if (!text.isEmpty()) {
            put(key, text);
            text = "";
        }
    }

    public boolean has(String key) {
        BlueprintTree value = entries.get(key);
        return value != null && !value.isEmpty();
    }

    /// Returns the nodes at a path of keys, such as `storage.volumes`. Each list on the way stands for its
    /// items.
    public List<BlueprintTree> select(String path) {
        Stream<BlueprintTree> nodes = Stream.of(this);
        for (String key : path.split("\\.", -1)) {
            nodes = nodes.filter(node -> node.has(key))
                    .map(node -> node.at(key))
                    .flatMap(node -> node.isList() ? node.items.stream() : Stream.of(node));
        }
        return nodes.toList();
    }

    /// Removes nodes, wherever they are below this one.
    public void removeNodes(Collection<BlueprintTree> nodes) {
        items.removeAll(nodes);
        entries.values().removeAll(nodes);
        items.forEach(item -> item.removeNodes(nodes));
        entries.values().forEach(value -> value.removeNodes(nodes));
    }

    /// Returns the number of characters in all keys and scalars. YAML aliases can make it exceed that of the
    /// file.
    public long contentLength() {
        return text.length()
                + items.stream().mapToLong(BlueprintTree::contentLength).sum()
                + entries.entrySet().stream()
                        .mapToLong(entry ->
                                entry.getKey().length() + entry.getValue().contentLength())
                        .sum();
    }

    public void remove(String... keys) {
        Stream.of(keys).forEach(entries::remove);
    }

    public String text(String key) {
        return at(key).text;
    }

    public BlueprintTree cluster(Cluster cluster) {
        return clusters().get(cluster.id().index());
    }

    /// Turns the last nodes of the last cluster into standalone hosts. A cluster without nodes is removed.
    public void detachNodes(int count) {
        BlueprintTree cluster = clusters().getLast();
        List<BlueprintTree> nodes = cluster.at("nodes").items;
        for (int left = count; left > 0; left--) {
            at("hosts")
                    .items
                    .addFirst(nodes.removeLast().put("nodeWeight", "").put("windows", cluster.text("windows")));
        }
        if (nodes.isEmpty()) {
            remove("cluster");
            at("clusters").items.remove(cluster);
        }
    }

    /// Makes an edit unless the simulator refuses the result, and returns whether it was made.
    public boolean tryEdit(Consumer<BlueprintTree> edit) {
        BlueprintTree copy = parse(toYaml());
        edit.accept(copy);
        try {
            Blueprint.read("design.yaml", copy.toYaml());
        } catch (ProblemException _) {
            return false;
        }
        edit.accept(this);
        return true;
    }

    public List<BlueprintTree> clusters() {
        return at("cluster").isEmpty() ? at("clusters").items : List.of(at("cluster"));
    }

    public BlueprintTree vm(Vm vm) {
        return at("vms").items.get(vm.id().index());
    }

    /// Returns whether nothing is written for this node.
    public boolean isEmpty() {
        return placeholder.isEmpty() && !hasContent();
    }

    private boolean hasContent() {
        return !text.isEmpty() || !items.isEmpty() || entries.keySet().stream().anyMatch(this::has);
    }

    private boolean isList() {
        return !items.isEmpty() || placeholder.equals("[]");
    }

    /// Returns the blueprint with one line for each top-level key or item of its list.
    public String toYaml() {
        return block(Integer.MAX_VALUE);
    }

    /// Returns the blueprint for people to read: sections in the order of the manual, and long values on
    /// several lines.
    public String toReadableYaml() {
        BlueprintTree sorted = new BlueprintTree();
        Keys.ROOT.forEach(sorted::at);
        sorted.entries.putAll(entries);
        return sorted.block(READABLE_WIDTH);
    }

    private String block(int width) {
        StringBuilder yaml = new StringBuilder();
        for (BlueprintTree item : items) {
            yaml.append("- ")
                    .append(
                            item.fits(width)
                                    ? item.inline() + "\n"
                                    : item.block(width).indent(2).substring(2));
        }
        entries.forEach((key, value) -> {
            if (!value.isEmpty()) {
                boolean oneLine = value.items.isEmpty() && value.fits(width);
                yaml.append(quote(key))
                        .append(
                                oneLine
                                        ? ": " + value.inline() + "\n"
                                        : ":\n" + value.block(width).indent(2));
            }
        });
        return yaml.toString();
    }

    private boolean fits(int width) {
        return !text.isEmpty() || inline().length() <= width;
    }

    private String inline() {
        if (!hasContent()) {
            return placeholder;
        }
        if (!text.isEmpty()) {
            return quote(text);
        }
        return items.isEmpty()
                ? entries.entrySet().stream()
                        .filter(entry -> !entry.getValue().isEmpty())
                        .map(entry ->
                                quote(entry.getKey()) + ": " + entry.getValue().inline())
                        .collect(Collectors.joining(", ", "{ ", " }"))
                : items.stream().map(BlueprintTree::inline).collect(Collectors.joining(", ", "[", "]"));
    }

    private static String quote(String value) {
        return PLAIN.matcher(value).matches()
                ? value
                : "'" + UNPRINTABLE.matcher(value.replace("'", "''")).replaceAll(" ") + "'";
    }
}
