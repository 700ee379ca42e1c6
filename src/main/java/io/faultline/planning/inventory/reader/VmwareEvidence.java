package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.InventorySource;
import java.util.List;
import java.util.regex.Pattern;

/// Decides whether tables that no known tool wrote describe a vSphere environment.
final class VmwareEvidence {
    private static final Pattern HEADING = Pattern.compile(
            "(vcenter|vsphere|esxi?)(host|server|cluster)?(name|version|build)?|visdkserver|vmwaretools(status|version)?");
    private static final Pattern VALUE = Pattern.compile("(?i)vmx-\\d+|VirtualMachine-vm-\\d+|\\[[^]]+] .*\\.(vmx|vmdk)"
            + "|EagerZeroedThick|guestTools(Not)?Running|tools(Ok|Old|NotRunning|NotInstalled)");
    private static final Pattern PLATFORM =
            Pattern.compile("(source)?(hypervisor|platform|provider|virtuali[sz]ation)(type|platform)?");
    private static final Pattern VMWARE = Pattern.compile("(?i)vmware|vsphere|vcenter|(?<![a-z])esx");
    private static final Pattern OTHER =
            Pattern.compile("(?i)hyper-?v\\b|kvm(?!ware)|xen|proxmox|\\bahv|azure|aws|physical");

    private VmwareEvidence() {}

    /// Returns the source of the tables, and notes the column that shows it.
    static InventorySource sourceOf(List<TablePreview> tables, ImportNotes notes) {
        for (TablePreview table : tables) {
            for (String heading : table.headingsLike(PLATFORM).toList()) {
                if (table.values(heading).stream().anyMatch(OTHER.asPredicate())) {
                    if (table.values(heading).stream().anyMatch(VMWARE.asPredicate())) {
                        notes.add(table.label() + ": Column " + ImportNotes.quote(heading) + " names VMware and other "
                                + "platforms. To see the conversion work, import the VMware rows by themselves.");
                    }
                    return InventorySource.TABLE;
                }
            }
        }
        for (TablePreview table : tables) {
            String hosts = table.proposal().heading(VmField.HOST);
            for (String heading : table.headings()) {
                if (2 * vmwareRows(table, heading, heading.equals(hosts))
                        > table.rows().size()) {
                    notes.add(table.label() + ": Column " + ImportNotes.quote(heading)
                            + " indicates that the VMs run on VMware.");
                    return InventorySource.VMWARE_TABLE;
                }
            }
        }
        return InventorySource.TABLE;
    }

    private static long vmwareRows(TablePreview table, String heading, boolean hosts) {
        String key = HeadingWords.key(heading);
        boolean own = HEADING.matcher(key).matches();
        boolean platform = hosts || PLATFORM.matcher(key).matches();
        return table.values(heading).stream()
                .filter(value -> !value.matches("(?i)no|false|0|not installed"))
                .filter(value -> own
                        || VALUE.matcher(value).matches()
                        || (platform && VMWARE.matcher(value).find()))
                .count();
    }
}
