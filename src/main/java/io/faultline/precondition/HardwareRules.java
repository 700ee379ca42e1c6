package io.faultline.precondition;

import io.faultline.connectivity.VmLink;
import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.host.WindowsFeature;
import io.faultline.fabric.migration.MigrationType;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.state.HostFirewall;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmState;
import java.util.List;
import java.util.Optional;

/// What a VM asks of a host besides room: its configuration version, its virtual switch, the image in its drive.
public final class HardwareRules {
    private HardwareRules() {}

    /// Checks that the Hyper-V role runs on a host that is to get a VM.
    public static Optional<Refusal> role(FabricState state, HostId host) {
        return HostValidation.hasFeature(state.host(host), WindowsFeature.HYPER_V)
                ? Optional.empty()
                : Optional.of(new Refusal(
                        "Unspecified",
                        "HyperVNotInstalled",
                        "The Hyper-V role is not installed on the destination host '" + host + "'."));
    }

    /// All that stands against it there; an image is asked of a VM that runs or is saved.
    static void refusals(FabricState state, Vm vm, HostId to, MigrationType type, List<Refusal> found) {
        virtualSwitch(state, vm, to).ifPresent(found::add);
        if (vm.state() != VmState.OFF) {
            image(vm, to).ifPresent(found::add);
        }
        if (type == MigrationType.LIVE || type == MigrationType.QUICK || vm.isRunning()) {
            HostRights.refusal(state, vm, to).ifPresent(found::add);
        }
        if (type == MigrationType.LIVE) {
            port(state, vm.owner(), to).ifPresent(found::add);
        }
    }

    /// `06_live_migration/10698`
    static Optional<Refusal> version(FabricState state, Vm vm, HostId to) {
        WindowsVersion windows = state.host(to).windows();
        return windows.takesConfiguration(vm.spec().hardware().configuration())
                ? Optional.empty()
                : Optional.of(new Refusal(
                        "10698",
                        "ConfigurationVersion",
                        "Virtual machine migration operation for '" + vm.id() + "' failed: configuration version "
                                + vm.spec().hardware().version() + " is not supported on " + to
                                + ", which runs Windows Server " + windows + "."));
    }

    /// `06_live_migration/21502/21125, 33012`
    private static Optional<Refusal> virtualSwitch(FabricState state, Vm vm, HostId to) {
        String name = vm.spec().hardware().virtualSwitch();
        if (VmLink.failsProtection(state, vm, to)) {
            return Optional.of(switchDisconnected(vm, to));
        }
        return name.isEmpty() || state.host(to).software().hyperV().has(name)
                ? Optional.empty()
                : Optional.of(new Refusal(
                        "33012",
                        "SwitchMissing",
                        "The migration of '" + vm.id() + "' failed (21502): could not find Ethernet switch '" + name
                                + "' on " + to + "."));
    }

    private static Optional<Refusal> image(Vm vm, HostId to) {
        return vm.spec().hardware().hasLocalImage()
                ? Optional.of(new Refusal(
                                "0xC03A0014",
                                "IsoAttached",
                                "A virtual disk support provider for the specified file was not found: the DVD drive of '"
                                        + vm.id() + "' contains '"
                                        + vm.spec().hardware().iso() + "', which " + to + " cannot access.")
                        .reportedAs("Failed to open attachment '"
                                + vm.spec().hardware().iso()
                                + "'. A virtual disk support provider for the specified file was not found"))
                : Optional.empty();
    }

    /// `06_live_migration/0x8007271D / 0x8007274D / 0x80072746 / 0x8007274C`: a source that may not send is told at
    /// once, a destination that drops what comes lets it time out. A migration over SMB is also set up on this port
    /// (`06_live_migration/ports`).
    private static Optional<Refusal> port(FabricState state, HostId from, HostId to) {
        if (from.equals(to)) {
            return Optional.empty();
        }
        if (!new HostFirewall(state, from).allowsMigration()) {
            return Optional.of(new Refusal(
                    "0x8007271D",
                    "Firewall",
                    "An attempt was made to access a socket in a way forbidden by its access permissions: the firewall"
                            + " of " + from + " blocks TCP 6600."));
        }
        return new HostFirewall(state, to).allowsMigration()
                ? Optional.empty()
                : Optional.of(
                        new Refusal(
                                        "0x8007274C",
                                        "Firewall",
                                        "A connection attempt failed because the connected party did not properly respond after a"
                                                + " period of time: the firewall of " + to + " drops TCP 6600.")
                                .reportedAs(
                                        "Failed to establish a connection with host '" + to
                                                + "': A connection attempt failed because the connected party did not properly respond after a period of time, or established connection failed because connected host has failed to respond"));
    }

    /// Returns the error for connecting a VM to a virtual switch that its host does not have.
    public static Refusal switchNotFound(String name, HostId host) {
        return new Refusal(
                "InvalidParameter",
                "SwitchNotFound",
                "Hyper-V was unable to find a virtual switch with name \"" + name + "\" on " + host + ".");
    }

    /// Returns the error for moving a VM to a node on which its protected network is not available.
    public static Refusal switchDisconnected(Vm vm, HostId node) {
        return new Refusal(
                "21145",
                "SwitchDisconnected",
                "The virtual switch '" + vm.spec().hardware().virtualSwitch() + "' that '" + vm.id()
                        + "' uses is disconnected on " + node + ".");
    }

    /// Returns the newest configuration version that the host of a VM supports, and its cluster if it has one.
    public static int newestVersion(FabricState state, Vm vm) {
        int here = state.host(vm.owner()).windows().newestConfiguration();
        return Optional.ofNullable(vm.spec().cluster())
                .map(c -> Math.min(here, state.cluster(c).version().newestConfiguration()))
                .orElse(here);
    }
}
