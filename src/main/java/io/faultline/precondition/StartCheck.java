package io.faultline.precondition;

import io.faultline.connectivity.StorageAccess;
import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmHardware;
import io.faultline.processor.CpuCompatibility;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Decides whether a VM can start on a host. Failover, placement, menus and cmdlets all use this check.
public final class StartCheck {
    /// The reason for an attached file that the host cannot open.
    private static final String FILE_NOT_FOUND = "FileNotFound";

    /// The reason for a network adapter whose virtual switch the host does not have.
    private static final String SWITCH_NOT_FOUND = "AdapterSwitchNotFound";

    private StartCheck() {}

    /// Returns why a VM cannot start on a host; empty if it can.
    public static List<Refusal> refusals(FabricState state, Vm vm, HostId host) {
        List<Refusal> refusals = new ArrayList<>(0);
        addHostRefusals(state, vm, host, state.memoryFree(host), refusals);
        addDeviceRefusals(state, vm, host, refusals);
        return refusals;
    }

    public static boolean passes(FabricState state, Vm vm, HostId host) {
        return refusals(state, vm, host).isEmpty();
    }

    /// Returns whether a refusal concerns an ISO file or a virtual switch, which only a start finds missing.
    public static boolean isMissingDevice(Refusal refusal) {
        return refusal.reason().equals(FILE_NOT_FOUND) || refusal.reason().equals(SWITCH_NOT_FOUND);
    }

    /// Adds why a role cannot be placed on a node. An offline role moves without its ISO file and its virtual switch,
    /// and the migration of a running one has its own errors for them.
    static void addRefusals(FabricState state, Vm vm, HostId node, long freeBytes, List<Refusal> refusals) {
        addHostRefusals(state, vm, node, freeBytes, refusals);
        if ((vm.wanted() || node.equals(vm.owner()))
                && !(vm.holdsMemory() && state.host(vm.owner()).isRunning())) {
            addDeviceRefusals(state, vm, node, refusals);
        }
    }

    private static void addDeviceRefusals(FabricState state, Vm vm, HostId host, List<Refusal> refusals) {
        isoFile(vm, host).ifPresent(refusals::add);
        virtualSwitch(state, vm, host).ifPresent(refusals::add);
    }

    /// A VM that already runs on the host needs neither more memory nor a new worker process.
    private static void addHostRefusals(FabricState state, Vm vm, HostId host, long freeBytes, List<Refusal> refusals) {
        storage(state, vm, host).ifPresent(refusals::add);
        if (vm.owner().index() != host.index() || !vm.holdsMemory()) {
            memory(vm, host, freeBytes).ifPresent(refusals::add);
            HostRights.refusal(state, vm, host).ifPresent(refusals::add);
        }
        CpuCompatibility.savedRefusal(state, vm, host).ifPresent(refusals::add);
    }

    private static Optional<Refusal> storage(FabricState state, Vm vm, HostId host) {
        if (vm.isClustered()) {
            return StorageAccess.refusal(state, vm, host);
        }
        return StorageAccess.isGone(state, vm, host)
                ? Optional.of(new Refusal(
                        "0x80070002",
                        "StorageUnavailable",
                        "'" + vm.id() + "' failed to start: the system cannot find the file specified."))
                : Optional.empty();
    }

    private static Optional<Refusal> memory(Vm vm, HostId host, long freeBytes) {
        if (vm.isClustered()) {
            return PlacementRules.memory(vm, host, freeBytes);
        }
        return freeBytes < vm.needs()
                ? Optional.of(new Refusal(
                                "0x8007000E",
                                "NotEnoughMemory",
                                "'" + vm.id() + "' could not initialize: not enough memory in the system.")
                        .reportedAs("Not enough memory in the system to start the virtual machine"))
                : Optional.empty();
    }

    /// Returns whether a host has a VM's virtual switch. An environment in which no host has one does not
    /// simulate them.
    public static boolean hasSwitch(FabricState state, Vm vm, HostId host) {
        String name = vm.spec().hardware().virtualSwitch();
        return name.isEmpty()
                || state.host(host).software().hyperV().has(name)
                || state.hosts().stream()
                        .allMatch(any -> any.software().hyperV().switches().isEmpty());
    }

    /// Returns whether a host can read the ISO file of a VM, if it has one.
    public static boolean hasIsoFile(Vm vm, HostId host) {
        VmHardware hardware = vm.spec().hardware();
        return !hardware.hasLocalImage() || host.equals(hardware.isoHost() == null ? vm.owner() : hardware.isoHost());
    }

    private static Optional<Refusal> virtualSwitch(FabricState state, Vm vm, HostId host) {
        if (hasSwitch(state, vm, host)) {
            return Optional.empty();
        }
        String name = vm.spec().hardware().virtualSwitch();
        return Optional.of(
                new Refusal(
                                "0x800705AA",
                                SWITCH_NOT_FOUND,
                                "'" + vm.id() + "' failed to start. The virtual switch '" + name
                                        + "' does not exist on " + host + ".")
                        .reportedAs(
                                "Failed to allocate resources while connecting to a virtual network. The Ethernet switch may not exist"));
    }

    private static Optional<Refusal> isoFile(Vm vm, HostId host) {
        VmHardware hardware = vm.spec().hardware();
        return !hasIsoFile(vm, host)
                ? Optional.of(new Refusal(
                        "0x80070002",
                        FILE_NOT_FOUND,
                        "'" + vm.id() + "' failed to start. Attachment '" + hardware.iso()
                                + "' could not be found: The system cannot find the file specified (0x80070002)."))
                : Optional.empty();
    }
}
