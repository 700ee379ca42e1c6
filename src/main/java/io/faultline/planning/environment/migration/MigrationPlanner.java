package io.faultline.planning.environment.migration;

import io.faultline.advisor.TargetHardware;
import io.faultline.fabric.WindowsVersion;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.migration.MigrationTask.Kind;
import io.faultline.planning.environment.migration.VmReadiness.Support;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVm.Firmware;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Derives the tasks of a [MigrationPlan] from the VMs that are in scope.
final class MigrationPlanner {
    static final String CONVERSION_PAGE = "https://learn.microsoft.com/system-center/vmm/vm-convert-vmware";

    private final Environment environment;
    private final WindowsVersion windows;
    private final VmScope scope;
    private final int usedHosts;
    private final List<VmScope.Member> vms;
    private final List<VmReadiness> readiness;
    private final List<MigrationTask> work = new ArrayList<>();

    MigrationPlanner(Environment environment, WindowsVersion windows) {
        this(environment, windows, environment.hosts().size());
    }

    MigrationPlanner(Environment environment, WindowsVersion windows, int usedHosts) {
        this.usedHosts = usedHosts;
        this.environment = environment;
        this.windows = windows;
        scope = VmScope.of(environment);
        vms = scope.inScope();
        readiness = vms.stream()
                .map(vm -> GuestLookup.readiness(vm.name(), vm.source(), windows))
                .toList();
    }

    MigrationPlan plan() {
        return plan(environment.scenario().target().is(TargetHardware.Strategy.REPLACE));
    }

    private MigrationPlan plan(boolean replaced) {
        List<String> unsupported = guests(vm -> vm.support() == Support.NOT_SUPPORTED);
        List<String> unknown = guests(vm -> vm.support() == Support.UNKNOWN);
        addHosts(replaced);
        addFor(
                guests(vm -> !vm.appliance().isEmpty()),
                Kind.APPLIANCES,
                "Review",
                "likely VMware appliance",
                "Hyper-V does not need them, but they are sized and counted until you leave them out of scope.");
        addFor(
                unsupported,
                Kind.UNSUPPORTED_GUESTS,
                "Upgrade, reconfigure or retire",
                "unsupported guest",
                "They may run on Windows Server " + windows + ", but Microsoft does not list them as they are.");
        addFor(
                unknown,
                Kind.UNKNOWN_GUESTS,
                "Check the support of",
                "guest",
                "The inventory and Microsoft's lists do not decide whether they are supported.");
        add(
                Kind.TOOLS,
                "Remove VMware Tools",
                "Virtual Machine Manager requires this before it converts a VM. Note static IP addresses first, and "
                        + "check that Linux guests have the Hyper-V drivers.");
        addFirmware();
        addDisks(
                Kind.RAW_DISKS,
                InventoryVm.Devices::rawDisks,
                "raw device mappings",
                "Copy each to a virtual hard disk, or connect its LUN to the guest by iSCSI or virtual Fibre Channel.");
        addDisks(
                Kind.SHARED_DISKS,
                InventoryVm.Devices::sharedDisks,
                "shared disks",
                "A guest cluster needs VHD Sets, iSCSI or virtual Fibre Channel, and its nodes move together.");
        addConversion();
        addFor(
                environment.omitted().stream()
                        .filter(vm -> vm.source().status() == InventoryVm.Status.TEMPLATE)
                        .map(Environment.OmittedVm::name)
                        .toList(),
                Kind.TEMPLATES,
                "Rebuild or retire",
                "template",
                "Templates are neither sized nor counted as VMs.");
        addFor(
                scope.namesOutOfScope(),
                Kind.OUT_OF_SCOPE,
                "Retire or relocate",
                "out-of-scope VM",
                "No design has capacity for them.");
        add(
                Kind.OPERATIONS,
                "Set up networks, backup and monitoring for Hyper-V",
                "Port groups, firewall rules, snapshots, passthrough devices and backup jobs were not checked.");
        String summary = "Leaving VMware is additional work: " + (replaced ? "replace " : "rebuild ") + hosts()
                + " and convert " + conversion() + " (guests: "
                + Units.count(vms.size() - unsupported.size() - unknown.size()) + " supported, "
                + Units.count(unsupported.size()) + " not supported, " + Units.count(unknown.size()) + " unknown).";
        return new MigrationPlan(windows, summary, List.copyOf(work), readiness);
    }

    /// Extends the plan of the primary site with the work on this cluster, which is its second site.
    MigrationPlan addAsSecondSite(MigrationPlan primary, boolean replaced) {
        Stream<MigrationTask> own = plan(replaced).work().stream()
                .filter(task -> switch (task.kind()) {
                    case HOSTS, TEMPLATES -> true;
                    case UNSUPPORTED_GUESTS, UNKNOWN_GUESTS, FIRMWARE, RAW_DISKS, SHARED_DISKS, CONVERSION ->
                        !vms.isEmpty();
                    // These are stated once for both sites, or concern the scope of the assessed cluster.
                    case STORAGE, TOOLS, OPERATIONS, APPLIANCES, OUT_OF_SCOPE -> false;
                })
                .map(task -> new MigrationTask(task.kind(), "Second site: " + task.title(), task.detail(), task.vms()));
        String summary = primary.summary() + " At the second site, " + (replaced ? "replace " : "rebuild ") + hosts()
                + (vms.isEmpty() ? "" : " and convert " + conversion()) + ".";
        return new MigrationPlan(
                primary.windows(),
                summary,
                Stream.concat(primary.work().stream(), own).toList(),
                primary.vms());
    }

    private void addHosts(boolean replaced) {
        if (replaced) {
            add(
                    Kind.HOSTS,
                    "Replace " + hosts(),
                    "Install Windows Server " + windows + " on the new hosts. Both "
                            + "platforms run until the last VM is converted.");
        } else {
            add(
                    Kind.HOSTS,
                    "Rebuild " + hosts() + " with Windows Server " + windows,
                    "Rebuilding erases a host, so its VMs run on other ESXi hosts until they are converted. Ask "
                            + "the vendor whether the hardware is certified for this version.");
        }
        add(
                Kind.STORAGE,
                "Place the converted disks on the storage of this design",
                "Hyper-V cannot use VMFS, vSAN or NFS datastores. Temporary space is needed only if their drives "
                        + "are reused, which erases them.");
    }

    /// States a number only if the inventory names hosts; otherwise they are assumed.
    private String hosts() {
        boolean listed = environment.hosts().stream()
                        .anyMatch(host -> host.source().memoryBytes() != null)
                || scope.members().stream().anyMatch(vm -> !vm.source().host().isEmpty());
        String part = usedHosts < environment.hosts().size() ? usedHosts + " of the " : "";
        return listed ? part + Plural.grouped(environment.hosts().size(), "ESXi host") : "the ESXi hosts";
    }

    private void addFirmware() {
        int bios = names(vm -> vm.devices().firmware() == Firmware.BIOS).size();
        int uefi = names(vm -> vm.devices().firmware() == Firmware.UEFI).size();
        int unknown = vms.size() - bios - uefi;
        add(
                Kind.FIRMWARE,
                "Match each VM's generation to its firmware",
                "BIOS becomes generation 1 and UEFI generation 2, which cannot be changed later. VMs: "
                        + Units.count(bios) + " BIOS, " + Units.count(uefi) + " UEFI"
                        + (unknown == 0 ? "." : ", " + Units.count(unknown) + " unknown."));
    }

    private void addDisks(
            Kind kind, Function<InventoryVm.Devices, @Nullable Boolean> has, String disks, String remedy) {
        addFor(
                names(vm -> Objects.equals(has.apply(vm.devices()), true)),
                kind,
                "Move the " + disks + " of",
                "VM",
                remedy);
        List<String> unknown = names(vm -> has.apply(vm.devices()) == null);
        if (!unknown.isEmpty()) {
            work.add(new MigrationTask(
                    kind,
                    "Check " + Plural.grouped(unknown.size(), "VM") + " for " + disks,
                    "The inventory does not say whether they have any.",
                    unknown.size() == vms.size() ? List.of() : unknown));
        }
    }

    private void addConversion() {
        int off = names(vm -> vm.status() == InventoryVm.Status.POWERED_OFF).size();
        int unsized = names(vm -> vm.disks().provisionedBytes() == null).size();
        add(
                Kind.CONVERSION,
                "Convert " + conversion(),
                "There is no live migration from ESXi, so each VM has an outage. Virtual Machine Manager needs the VM "
                        + "off for the whole copy."
                        + (off == 0 ? "" : " The count includes " + Plural.grouped(off, "powered-off VM") + ".")
                        + (unsized == 0 ? "" : " The disk size of " + Plural.grouped(unsized, "VM") + " is unknown."));
    }

    private String conversion() {
        LongSummaryStatistics sizes = vms.stream()
                .flatMap(vm -> Stream.ofNullable(vm.source().disks().provisionedBytes()))
                .mapToLong(Long::longValue)
                .summaryStatistics();
        String amount = (sizes.getCount() < vms.size() ? "at least " : "") + Units.storage(sizes.getSum());
        return Plural.grouped(vms.size(), "VM") + (sizes.getCount() == 0 ? "" : " with " + amount + " of disks");
    }

    private List<String> names(Predicate<InventoryVm> selected) {
        return vms.stream()
                .filter(vm -> selected.test(vm.source()))
                .map(VmScope.Member::name)
                .toList();
    }

    private List<String> guests(Predicate<VmReadiness> selected) {
        return readiness.stream().filter(selected).map(VmReadiness::name).toList();
    }

    private void add(Kind kind, String title, String detail) {
        work.add(new MigrationTask(kind, title, detail, List.of()));
    }

    private void addFor(List<String> names, Kind kind, String action, String noun, String detail) {
        if (!names.isEmpty()) {
            work.add(new MigrationTask(kind, action + " " + Plural.grouped(names.size(), noun), detail, names));
        }
    }
}
