package io.faultline.planning.inventory.reader;

import io.faultline.source.ProblemException;
import io.faultline.source.table.SourceTable;
import io.faultline.source.table.TableRow;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/// Collects JSON objects into tables, one for each name of an array and kind of object.
final class JsonObjects {

    private static final int MAX_ARRAYS = 1_000;

    /// A property of an object that lists further objects, as a host lists its VMs.
    private static final Pattern CHILDREN = Pattern.compile(
            "(?i).*(vms|machines|guests|servers|instances|hosts|nodes|clusters|datacenters|sites|workloads|vm_?list)|inventory|items|data");

    private static final Pattern NAME = Pattern.compile("(?i)(vm_?|host_?)?name");
    private static final Pattern SIZE = Pattern.compile("(?i)(vm_?|num_?)?(mem(?!ber)|v?ram|v?cpu|cores).*");

    private record GroupKey(String array, String kind) {}

    private final String file;
    private final SequencedMap<GroupKey, Group> groups = new LinkedHashMap<>();
    private int count;
    private long cellCount;

    private record Group(SequencedMap<String, Integer> columns, List<TableRow> rows) {}

    JsonObjects(String file) {
        this.file = file;
    }

    /// Adds an object, or the objects in a wrapper such as `{"value": […], "Count": 2}` or `{"VMs": […]}`.
    void addRoot(JsonNode root) {
        if (root.valueStream().noneMatch(JsonNode::isContainer)) {
            add(root);
        } else {
            search(root, "", Map.of());
        }
    }

    /// Adds an element of the outermost array.
    void add(JsonNode node) {
        addObject(node, "", Map.of());
    }

    /// Finds the objects in and below a node.
    ///
    /// @param inherited the host and cluster that contain it
    private void search(JsonNode node, String array, Map<String, String> inherited) {
        if (node.isArray()) {
            for (JsonNode element : node) {
                if (element.isObject()) {
                    addObject(element, array, inherited);
                } else {
                    search(element, array, inherited);
                }
            }
        } else if (has(node, NAME)) {
            addObject(node, array, inherited);
        } else {
            for (Map.Entry<String, JsonNode> property : node.properties()) {
                JsonNode value = property.getValue();
                if (has(value, NAME) || has(value, SIZE)) {
                    // The keys of a map are the names of its objects.
                    Map<String, String> named = new LinkedHashMap<>(inherited);
                    if (!has(value, NAME)) {
                        named.put("Name", property.getKey());
                    }
                    addObject(value, array, named);
                } else {
                    search(value, property.getKey(), inherited);
                }
            }
        }
    }

    private static boolean has(JsonNode object, Pattern key) {
        return object.properties().stream()
                .anyMatch(property -> property.getValue().isValueNode()
                        && key.matcher(property.getKey()).matches());
    }

    private void addObject(JsonNode node, String array, Map<String, String> inherited) {
        Map<String, Object> values = JsonCells.of(node);
        inherited.forEach((key, value) -> {
            if (values.keySet().stream().noneMatch(key::equalsIgnoreCase)) {
                values.put(key, value);
            }
        });
        String kind = node.has("MemoryCapacity") || node.has("LogicalProcessorCount")
                ? "hosts"
                : node.has("NodeWeight") ? "nodes" : "other";
        addRow(new GroupKey(array, kind), values);
        for (Map.Entry<String, JsonNode> property : node.properties()) {
            if (listsChildren(property.getKey(), property.getValue())) {
                search(property.getValue(), property.getKey(), placement(array, values));
            }
        }
    }

    private static boolean listsChildren(String key, JsonNode value) {
        // A checkpoint has the properties of its VM.
        boolean sized =
                has(value.path(0), NAME) && has(value.path(0), SIZE) && !key.matches("(?i).*(snapshot|checkpoint).*");
        return sized || (value.isContainer() && CHILDREN.matcher(key).matches());
    }

    /// Returns the host and cluster that an object states or is.
    private static Map<String, String> placement(String array, Map<String, Object> values) {
        Map<String, String> placement = new TreeMap<>();
        values.forEach((key, value) -> {
            String subject = TableHeader.key(key.equalsIgnoreCase("name") ? array : key);
            if (value instanceof String name
                    && !name.isEmpty()
                    && subject.matches("(esxi?)?(host|node|cluster)(s|name)?")) {
                placement.putIfAbsent(subject.contains("cluster") ? "Cluster" : "Host", name);
            }
        });
        return placement;
    }

    private void addRow(GroupKey key, Map<String, Object> values) {
        if (++count > InventoryLimits.ROWS) {
            throw InventoryLimits.exceeded(file, "It has more than " + Units.count(InventoryLimits.ROWS) + " objects.");
        }
        Group group = groups.computeIfAbsent(key, _ -> new Group(new LinkedHashMap<>(), new ArrayList<>()));
        if (groups.size() > MAX_ARRAYS) {
            throw InventoryLimits.exceeded(
                    file, "It has more than " + Units.count(MAX_ARRAYS) + " differently named arrays.");
        }
        List<Object> cells = new ArrayList<>();
        values.forEach((heading, value) -> {
            if (group.columns().size() < InventoryLimits.COLUMNS) {
                group.columns().putIfAbsent(heading, group.columns().size());
            }
            Integer column = group.columns().get(heading);
            if (column != null) {
                cells.addAll(Collections.nCopies(Math.max(0, column + 1 - cells.size()), ""));
                cells.set(column, value);
            }
        });
        cellCount += cells.size();
        if (cellCount > InventoryLimits.JSON_VALUES) {
            throw tooLarge(file);
        }
        group.rows().add(TableRow.of(group.rows().size() + 1, cells));
    }

    static ProblemException tooLarge(String file) {
        return InventoryLimits.refused(
                file,
                "The JSON has more than " + Units.count(InventoryLimits.JSON_VALUES)
                        + " values, or is nested too deeply.",
                "Export it with ConvertTo-Json -Depth 1 or with Export-Csv.");
    }

    List<SourceTable> tables() {
        return groups.entrySet().stream()
                .map(entry -> table(entry.getKey().array(), entry.getValue()))
                .toList();
    }

    private SourceTable table(String array, Group group) {
        String label = array.isEmpty() ? file : file + ", array " + ImportNotes.quote(array);
        return new SourceTable(label, array.isEmpty() ? file : array, false, false, (receiver, _) -> {
            // The header is not in the file, so it has no position.
            boolean more =
                    receiver.test(TableRow.of(-1, List.copyOf(group.columns().keySet())));
            for (int row = 0; more && row < group.rows().size(); row++) {
                more = receiver.test(group.rows().get(row));
            }
        });
    }
}
