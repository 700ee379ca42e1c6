package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the hosts from the tables that remain after the VMs, and notes why each other table is skipped.
final class OtherTables {
    private static final Pattern HOST_LIST = Pattern.compile(
            "(?i)(.*[ _-]|.*tab)?(v|vm|esxi?|physical|hyper-?v|cluster)?(hosts?|hypervisors?|nodes|esxi?)"
                    + "[ _-]?(list|inventory|info|details|report|summary|servers)?(\\.\\w+)?");
    private static final Pattern VM_NAME = Pattern.compile("(vm|virtualmachine|guest)(name)?");

    private final Set<String> hostsOfVms;
    private final Set<String> vmNames;
    private final Set<String> listed;
    private final List<String> clusters;
    private final ImportNotes notes;
    private final VmwareTables hosts = new VmwareTables();
    private final List<TablePreview> hostTables = new ArrayList<>();

    OtherTables(List<Inventory> parts, List<InventoryVm> mapped, ImportNotes notes) {
        this.notes = notes;
        List<InventoryVm> vms = Stream.concat(parts.stream().flatMap(part -> part.vms().stream()), mapped.stream())
                .toList();
        hostsOfVms = keys(vms.stream().map(InventoryVm::host));
        vmNames = keys(vms.stream().map(InventoryVm::name));
        clusters = vms.stream().map(InventoryVm::cluster).distinct().toList();
        listed = keys(parts.stream().flatMap(part -> part.hosts().stream()).map(InventoryHost::name));
    }

    private static Set<String> keys(Stream<String> names) {
        return names.filter(name -> !name.isEmpty())
                .map(HyperVExportFormat::key)
                .collect(Collectors.toSet());
    }

    /// Returns the hosts that the tables list.
    ///
    /// @param expected whether the user expects a table to be read, and so must be told if it is not
    List<InventoryHost> read(List<MappedTable> tables, Predicate<MappedTable> expected) {
        Set<String> others = new LinkedHashSet<>();
        for (MappedTable table : tables) {
            if (listsHosts(table)) {
                readHosts(table);
            } else if (expected.test(table)
                    && table.seemsToListVms()
                    && table.proposal().has(VmField.MEMORY)) {
                notes.add(
                        table.source().label()
                                + " is skipped, although it may list more VMs. To add them, copy them into the table that was read.");
            } else if (expected.test(table)) {
                others.add(table.name());
            }
        }
        if (!others.isEmpty()) {
            notes.add("These tables are not used: " + ImportNotes.quoteAll(others, 20)
                    + ". They do not seem to list VMs or hosts with their sizes.");
        }
        List<InventoryHost> read = hosts.inventory(InventorySource.TABLE, notes).hosts();
        if (!read.isEmpty()
                && clusters.size() == 1
                && !clusters.getFirst().isEmpty()
                && read.stream().allMatch(host -> host.cluster().isEmpty())) {
            notes.add("The host table names no cluster, so its hosts count as members of "
                    + ImportNotes.quote(clusters.getFirst()) + ".");
            return read.stream()
                    .map(host -> host.withCluster(clusters.getFirst()))
                    .toList();
        }
        return read;
    }

    /// Returns the tables from which hosts have been read.
    List<TablePreview> hostTables() {
        return hostTables;
    }

    private boolean listsHosts(MappedTable table) {
        TablePreview preview = table.preview();
        boolean hostNames = nameColumns(table).limit(1).anyMatch(heading -> namesHostsOfVms(preview, heading));
        return preview.headingsLike(VM_NAME).findAny().isEmpty()
                && (HOST_LIST.matcher(table.name()).matches()
                        || (hostNames && HostField.MEMORY.findIn(preview).isPresent()));
    }

    private static Stream<String> nameColumns(MappedTable table) {
        return Stream.of(VmField.NAME, VmField.HOST)
                .filter(table.proposal()::has)
                .map(table.proposal()::heading);
    }

    private boolean namesHostsOfVms(TablePreview table, String heading) {
        return !Collections.disjoint(hostsOfVms, keys(table.values(heading).stream()));
    }

    private void readHosts(MappedTable table) {
        TablePreview preview = table.preview();
        String names = nameColumns(table)
                .min(Comparator.comparing(heading -> !namesHostsOfVms(preview, heading)))
                .orElse("");
        Optional<String> obstacle = obstacle(table, names);
        if (obstacle.isPresent()) {
            notes.add(preview.label() + " is not read as hosts, because " + obstacle.get() + ".");
            return;
        }
        var cursor = new TableCursor(table.source(), table.header(), notes, InventoryLimits.ROWS);
        cursor.noteTable("Each row is read as a host, named by " + ImportNotes.quote(names) + ".");
        hosts.hosts().read(cursor, cursor.column(names));
        hostTables.add(preview);
    }

    private Optional<String> obstacle(MappedTable table, String heading) {
        TablePreview preview = table.preview();
        if (heading.isEmpty()) {
            return Optional.of("it has no column such as 'Host name'");
        }
        List<String> names = preview.values(heading);
        Set<String> keys = keys(names.stream());
        String column = "column " + ImportNotes.quote(heading);
        if (Stream.of(HostField.MEMORY, HostField.CORES)
                .allMatch(field -> field.findIn(preview).isEmpty())) {
            return Optional.of("it has no column such as 'Memory (GB)' or 'Cores'");
        } else if (2 * Set.copyOf(names).size() <= names.size()) {
            return Optional.of(column + " does not name one host in each row");
        } else if (listed.containsAll(keys)) {
            return Optional.of("another table lists the same hosts");
        } else if (vmNames.containsAll(keys)) {
            return Optional.of(column + " has the names of VMs");
        } else if (!hostsOfVms.isEmpty() && !namesHostsOfVms(preview, heading)) {
            return Optional.of(column + " has none of the host names that the VMs state");
        }
        return Optional.empty();
    }
}
