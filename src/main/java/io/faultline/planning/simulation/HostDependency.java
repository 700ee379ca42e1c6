package io.faultline.planning.simulation;

import io.faultline.connectivity.VmLink;
import io.faultline.fabric.HostId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmHardware;
import io.faultline.planning.result.verdict.MissCause;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.SimulatedMiss;
import io.faultline.precondition.StartCheck;
import java.util.List;
import java.util.Optional;

/// Finds what a VM needs that only some hosts have: local disks, a local ISO file or a virtual switch.
public final class HostDependency {
    private HostDependency() {}

    /// Returns why a VM can run on none of some hosts; empty if one has all that it needs, or if none is given.
    public static Optional<SimulatedMiss> find(FabricState state, Vm vm, List<HostId> hosts) {
        List<SimulatedMiss> missing = hosts.stream()
                .flatMap(host -> find(state, vm, host, hosts).stream())
                .toList();
        return missing.stream().findFirst().filter(_ -> missing.size() == hosts.size());
    }

    /// Returns why a VM can run on no other node of its host's cluster.
    public static Optional<SimulatedMiss> findInCluster(FabricState state, Vm vm) {
        return state.isNode(vm.owner())
                ? find(
                        state,
                        vm,
                        state.clusterOf(vm.owner()).nodes().stream()
                                .filter(node -> !node.equals(vm.owner()))
                                .toList())
                : Optional.empty();
    }

    /// Returns whether users could not reach a VM that runs on a host.
    static boolean isIsolated(FabricState state, Vm vm, HostId host) {
        VmHardware hardware = vm.spec().hardware();
        return (!hardware.virtualSwitch().isEmpty() || hardware.disconnected())
                && VmLink.on(state, vm, host) == VmLink.ISOLATED;
    }

    static SimulatedMiss isolatedOn(Vm vm, HostId host) {
        return new SimulatedMiss(
                vm.id().title(),
                MissCause.ISOLATED_SWITCH,
                "It is not connected to an external virtual switch on " + host + ".");
    }

    private static Optional<SimulatedMiss> find(FabricState state, Vm vm, HostId host, List<HostId> all) {
        String name = vm.id().title();
        Optional<Volume> local = vm.spec().volumes().stream()
                .map(state::volume)
                .filter(volume -> !volume.isOnSharedStorage() && !host.equals(volume.coordinator()))
                .findFirst();
        if (local.isPresent()) {
            return Optional.of(new SimulatedMiss(
                    name,
                    MissCause.LOCAL_DISKS,
                    "Its disks are on " + local.get().id() + ", a local volume of "
                            + local.get().coordinator() + "."));
        }
        if (!StartCheck.hasIsoFile(vm, host)) {
            return Optional.of(new SimulatedMiss(
                    name,
                    MissCause.LOCAL_ISO,
                    "Its DVD drive holds " + vm.spec().hardware().iso() + ", which only one host can read."));
        }
        if (StartCheck.hasSwitch(state, vm, host)) {
            return Optional.of(isolatedOn(vm, host))
                    .filter(_ -> isIsolated(state, vm, host) && !isIsolated(state, vm, vm.owner()));
        }
        List<String> without = all.stream()
                .filter(other -> !StartCheck.hasSwitch(state, vm, other))
                .map(HostId::name)
                .toList();
        return Optional.of(new SimulatedMiss(
                name,
                MissCause.MISSING_SWITCH,
                "Its virtual switch " + vm.spec().hardware().virtualSwitch() + " does not exist on "
                        + Phrases.shortList(without) + "."));
    }
}
