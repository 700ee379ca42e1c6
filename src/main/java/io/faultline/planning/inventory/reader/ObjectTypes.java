package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.InventoryVm;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Separates VMs from other objects in a table with a column such as `Type` or `CI class`.
final class ObjectTypes {

    private static final Pattern HEADING = Pattern.compile(
            "(object|entity|asset|device|resource|ci|server|machine|item|record|sys|system|host)?(type|class(name)?|kind|category)"
                    + "|(is)?(virtual|physical)|physical(or)?virtual|virtual(or)?physical");
    private static final Pattern VM = Pattern.compile(
            "(cmdbci|vmware|hyperv)?(vm|virtual|qemu|guest)(server|instance)?|.*virtualmachines?|(cmdbci)?vmwareinstance");
    private static final Pattern NEVER_VM = Pattern.compile(
            "(cmdbci|vmware|virtual|physical|network|ip|vm|v)?"
                    + "((esxi?|hyperv|hypervisor)?host(system)?|esxi?(server)?|hypervisor|switch|datastore|cluster|datacenter|folder"
                    + "|(resource)?pool|printer|laptop|ups|pdu|rack|accesspoint|storagearray|template|snapshot|disk|lxc|container)");

    /// These can also be the role of a VM, so they count only in a column that calls other rows VMs.
    private static final Pattern OTHER =
            Pattern.compile("node|storage|network(device)?|sdn|router|firewall|san|nas|application|database");

    private final TableCursor table;
    private final Map<String, List<String>> valuesByHeading = new LinkedHashMap<>();

    ObjectTypes(TableCursor table, TablePreview preview) {
        this.table = table;
        preview.headingsLike(HEADING).forEach(heading -> valuesByHeading.put(heading, new ArrayList<>()));
    }

    void readRow() {
        valuesByHeading.forEach((heading, values) -> values.add(table.reference(table.column(heading))));
    }

    /// Returns the VMs among the rows that were read.
    List<InventoryVm> keepVms(List<InventoryVm> rows, Consumer<String> doubt) {
        for (Map.Entry<String, List<String>> column : valuesByHeading.entrySet()) {
            if (!matching(column.getValue(), VM).isEmpty()) {
                return separate(rows, ImportNotes.quote(column.getKey()), column.getValue());
            }
        }
        valuesByHeading.forEach((heading, values) -> {
            Set<String> others = matching(values, NEVER_VM);
            String key = HeadingWords.key(heading);
            String physical = key.matches("(is)?virtual")
                    ? "false|no?|0"
                    : key.matches("(is)?physical") ? "true|y(es)?|1" : "physical.*";
            if (!others.isEmpty()) {
                doubt.accept("Column " + ImportNotes.quote(heading) + " names other objects than VMs: "
                        + ImportNotes.quoteAll(others, 5) + ".");
            } else if (!matching(values, Pattern.compile(physical)).isEmpty()) {
                table.noteTable("Physical servers are imported as VMs.");
            }
        });
        return rows;
    }

    private List<InventoryVm> separate(List<InventoryVm> rows, String heading, List<String> types) {
        Set<String> others = matching(types, NEVER_VM);
        others.addAll(matching(types, OTHER));
        Set<String> uncertain = new LinkedHashSet<>(types);
        uncertain.removeAll(others);
        uncertain.removeAll(matching(types, VM));
        note(heading, types, others, "are not VMs and are left out");
        note(heading, types, uncertain, "are imported as VMs");
        return IntStream.range(0, rows.size())
                .filter(row -> !others.contains(types.get(row)))
                .mapToObj(rows::get)
                .toList();
    }

    private void note(String heading, List<String> types, Set<String> selected, String result) {
        if (!selected.isEmpty()) {
            table.noteTable("Rows with " + ImportNotes.quoteAll(selected, 8) + " in column " + heading + " " + result
                    + ": "
                    + Units.count(types.stream().filter(selected::contains).count()) + " of "
                    + Units.count(types.size()) + ".");
        }
    }

    private static Set<String> matching(List<String> values, Pattern key) {
        Set<String> distinct = new LinkedHashSet<>(values);
        distinct.removeIf(value -> !key.matcher(TableHeader.key(value)).matches());
        return distinct;
    }
}
