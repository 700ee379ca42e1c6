package io.faultline.planning.status;

import io.faultline.advisor.Processor;
import io.faultline.fabric.HostId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.VirtualDisk;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.DataDisk;
import io.faultline.fabric.vm.DynamicMemory;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.kernel.SimTime;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryCluster;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVolume;
import io.faultline.planning.result.verdict.SimulatedMiss;
import io.faultline.planning.simulation.HostDependency;
import io.faultline.replica.ReplicationCheck;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Exports a running environment as an inventory, as if every failed part were repaired. It has the sizes and settings
/// that the advisor reads, but no paused nodes, transfers or timers, so failures are never simulated from it.
public final class FabricInventory {
    private final FabricState state;
    private final SimTime now;
    private final List<Host> hosts;
    private final boolean severalSites;

    private FabricInventory(FabricState state, SimTime now) {
        this.state = state;
        this.now = now;
        hosts = state.hosts().stream().filter(host -> !state.isAzure(host.id())).toList();
        severalSites = hosts.stream().map(Host::site).distinct().count() > 1;
    }

    public static Inventory of(FabricState state, SimTime now) {
        return new FabricInventory(state, now).export();
    }

    /// Returns the name of a host's cluster; empty for a standalone host.
    static String clusterOf(Host host) {
        Node node = host.node();
        return node == null ? "" : node.cluster().name();
    }

    private Inventory export() {
        Map<String, List<Host>> groups = hosts.stream()
                .collect(Collectors.groupingBy(FabricInventory::clusterOf, LinkedHashMap::new, Collectors.toList()));
        List<InventoryCluster> clusters = new ArrayList<>();
        List<InventoryVolume> volumes = new ArrayList<>();
        groups.forEach((name, members) -> {
            var settings = new FabricSettings(state, members);
            clusters.add(settings.toCluster(name));
            settings.sharedVolumes().forEach(volume -> volumes.add(volume(volume, name)));
        });
        return new Inventory(
                InventorySource.SANDBOX,
                clusters,
                hosts.stream().map(this::host).toList(),
                state.vms().stream()
                        .filter(vm ->
                                !state.isAzure(vm.owner()) && !state.replicas().isTestVm(vm.id()))
                        .map(this::vm)
                        .toList(),
                volumes,
                state.vms().stream()
                        .flatMap(vm -> dependency(vm).stream()
                                .map(needs -> needs.vm() + " counts as having " + vm.owner()
                                        + " as its only possible owner. " + needs.explanation()))
                        .toList());
    }

    /// An inventory has neither virtual switches nor ISO files, so a VM that depends on its host gets no other owner.
    private List<String> possibleOwners(Vm vm) {
        return dependency(vm).isPresent()
                ? List.of(vm.owner().name())
                : vm.spec().policy().possibleOwners().stream().map(HostId::name).toList();
    }

    private Optional<SimulatedMiss> dependency(Vm vm) {
        return vm.isClustered() ? HostDependency.findInCluster(state, vm) : Optional.empty();
    }

    private InventoryHost host(Host host) {
        // A processor that lacks features of its generation belongs to none that the rules know.
        String generation = host.cpu().lacking().isEmpty() ? host.cpu().name() : "";
        Node node = host.node();
        return new InventoryHost(
                host.id().name(),
                clusterOf(host),
                severalSites ? host.site().name() : "",
                host.memoryBytes(),
                new Processor(host.cpu().vendor(), generation).words(),
                null,
                host.cpu().cores(),
                null,
                node == null || node.weight() > 0);
    }

    private InventoryVolume volume(Volume volume, String cluster) {
        var pooled = Optional.ofNullable(volume.disk()).map(state.storage()::disk);
        return new InventoryVolume(
                volume.id().name(),
                cluster,
                volume.sizeBytes(),
                pooled.map(VirtualDisk::resiliency).orElse(null),
                pooled.isPresent() ? InventoryVolume.Kind.POOLED : InventoryVolume.Kind.SHARED);
    }

    private InventoryVm vm(Vm vm) {
        VmSpec spec = vm.spec();
        Optional<Replication> replication =
                state.replicas().from(vm.id()).filter(one -> !one.isOver() && one.failover() == null);
        DynamicMemory dynamic = spec.guest().dynamic();
        long writes = Math.round(spec.disks().changes());
        return new InventoryVm(
                vm.id().title(),
                vm.owner().name(),
                clusterOf(state.host(vm.owner())),
                status(vm),
                vm.needs(),
                spec.hardware().settings().processors(),
                disks(spec),
                writes,
                "",
                new InventoryVm.Settings(
                        vm.isClustered(),
                        vm.isClustered() ? spec.policy().priority() : null,
                        spec.hardware().compatible(),
                        possibleOwners(vm),
                        spec.policy().antiAffinity(),
                        replication
                                .map(one -> state.vm(one.replica()).owner().name())
                                .orElse(""),
                        replication
                                .map(one -> (int) one.settings().interval().toSeconds())
                                .orElse(null),
                        HostDependency.findInCluster(state, vm)
                                .map(SimulatedMiss::explanation)
                                .orElse(null)),
                "",
                dynamic == null
                        ? null
                        : InventoryVm.DynamicMemory.of(dynamic.startup(), dynamic.minimum(), dynamic.maximum()),
                replication.map(one -> replication(one, vm)).orElse(null),
                writes,
                null,
                new InventoryVm.Devices(
                        null, false, false, 1 + spec.disks().data().size()),
                null);
    }

    /// After a failover, the replica is the VM and its former primary is only a copy.
    private InventoryVm.Status status(Vm vm) {
        boolean copy = state.replicas()
                .of(vm.id())
                .filter(one -> !one.isOver() && one.isPrimary(vm.id()) == (one.failover() != null))
                .isPresent();
        if (copy) {
            return InventoryVm.Status.REPLICA;
        }
        return vm.holdsMemory() || vm.wanted() ? InventoryVm.Status.RUNNING : InventoryVm.Status.POWERED_OFF;
    }

    private InventoryVm.Replication replication(Replication replication, Vm primary) {
        return new InventoryVm.Replication(
                replication.stateAt(primary.id()).toString(),
                ReplicationCheck.of(replication, primary.id(), now).health().toString(),
                null,
                primary.owner().name());
    }

    private static InventoryVm.Disks disks(VmSpec spec) {
        long largest = spec.disks().data().stream()
                .mapToLong(DataDisk::bytes)
                .reduce(spec.disks().own(), Math::max);
        Map<String, Long> byVolume = new TreeMap<>();
        spec.volumes().forEach(volume -> byVolume.put(volume.name(), spec.diskBytesOn(volume)));
        return new InventoryVm.Disks(
                spec.disks().bytes(), null, largest, spec.volume().name(), byVolume);
    }
}
