package io.faultline.planning.inventory.reader;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds signs in the name and the headings of a table that a row is something other than one VM.
final class TableDoubts {

    /// Headings of a disk, an adapter, a snapshot or a measurement.
    static final Pattern DETAIL = Pattern.compile("(hard|v)?disk(name|label|id|number|key|path|file|type|mode)|filename"
            + "|(vhdx?|vmdk)(path|file|type|format)|partition|mountpoint|drive(letter)?|mac(address)?|nic(name)?"
            + "|(network)?adapter(name)?|(snapshot|checkpoint)(name|id|size.*)?|time(stamp)?|date(time)?|metric(id)?");

    private static final Pattern SNAPSHOT = Pattern.compile("snapshottype|quiesced");
    private static final Pattern OF_HOST = Pattern.compile("(#|num|number|no|total|running|guest)(of)?(vms|hosts)"
            + "|(guest)?(vm|host)s?count|cputotalmhz|(esxi?|hypervisor)(version|build)|(in)?maintenancemode|maxevc(mode)?"
            + "|hyperthreading(active)?|(ilo|idrac|bmc|ipmi)(ip|address)?|vms|vmlist|virtualmachines|guests|domains");
    private static final Pattern QUANTITY = Pattern.compile(
            "count|qty|quantity|instances|anzahl|(#|num|number|no)(of)?(vms|servers|instances)|(vm|server|instance)count");
    private static final Pattern HOST_NAME =
            Pattern.compile("(?i)esx|(?<![a-z])(hv|hyper-?v|pve)[-_]?(host|node)?[-_]?\\d");
    private static final Pattern VM_WORD = Pattern.compile("(?!vms$|vmhost$)(vm|virtual|guest).*");
    private static final Pattern OTHER_OBJECTS = Pattern.compile("(?i)(?:v|vm|esxi?|physical|hyper-?v)?[ _-]?"
            + "(hosts?|hypervisors|nodes|clusters?|datastores?|templates|images|flavors|snapshots?|checkpoints|disks?"
            + "|partitions?|volumes|networks?|nets|nics?|switches)(?:\\.\\w+)?");

    private TableDoubts() {}

    /// Returns a sentence that states the doubt.
    ///
    /// @param merged whether rows were merged by VM ID, so that they may describe devices
    static Optional<String> of(MappedTable table, ColumnMapping mapping, boolean merged) {
        TablePreview preview = table.preview();
        boolean sized = mapping.has(VmField.MEMORY) || mapping.has(VmField.PROCESSORS);
        boolean named = mapping.has(VmField.NAME);
        boolean saysVm = VM_WORD.matcher(HeadingWords.key(mapping.heading(named ? VmField.NAME : VmField.MEMORY)))
                .matches();
        boolean guests = saysVm
                || (named
                        && mapping.has(VmField.HOST)
                        && !preview.values(mapping.heading(VmField.HOST)).isEmpty());
        if (OTHER_OBJECTS.matcher(table.name()).matches()
                && !(merged && guests && table.name().matches("(?i).*(disk|partition|nic|network).*"))
                && !(guests && sized && table.name().matches("(?i).*(host|node|cluster).*"))) {
            return Optional.of(
                    "The name " + ImportNotes.quote(table.name()) + " suggests a list of other objects than VMs.");
        } else if (mapping.columns().size() == 1
                && mapping.equals(table.proposal())
                && !saysVm
                && preview.headings().size() > 1) {
            return Optional.of("No column describes a VM, such as its memory, disks or host.");
        } else if (!named && !saysVm && !mapping.has(VmField.STATE) && !mapping.has(VmField.OS)) {
            return Optional.of("No column has VM names, power states or operating systems.");
        } else if (!guests
                && mapping.has(VmField.OS)
                && preview.values(mapping.heading(VmField.OS)).stream()
                        .anyMatch(system -> system.matches("(?i)(vmware )?esxi\\b.*"))) {
            return suggests(Stream.of(mapping.heading(VmField.OS)), "some rows are ESXi hosts");
        } else if (named
                && !guests
                && 2
                                * preview.values(mapping.heading(VmField.NAME)).stream()
                                        .filter(HOST_NAME.asPredicate())
                                        .count()
                        > preview.rows().size()) {
            return suggests(Stream.of(mapping.heading(VmField.NAME)), "a row is a host");
        } else if (!named
                && !saysVm
                && mapping.has(VmField.HOST)
                && Set.copyOf(preview.values(mapping.heading(VmField.HOST))).size()
                        == preview.rows().size()) {
            return suggests(Stream.of(mapping.heading(VmField.HOST)), "a row is a host");
        }
        return suggests(
                        preview.headingsLike(OF_HOST)
                                .filter(heading ->
                                        !guests && !mapping.headings().contains(heading)),
                        "a row is a host or a group of VMs")
                .or(() -> suggests(
                        preview.headingsLike(QUANTITY)
                                .filter(heading -> preview.numbers(heading).anyMatch(count -> count > 1)),
                        "a row stands for several VMs"))
                .or(() -> suggests(
                        preview.headingsLike(merged || (sized && named) ? SNAPSHOT : DETAIL),
                        "a row is a disk, adapter, snapshot or measurement"));
    }

    private static Optional<String> suggests(Stream<String> headings, String conclusion) {
        return headings.findFirst()
                .map(heading -> "Column " + ImportNotes.quote(heading) + " suggests that " + conclusion + ".");
    }
}
