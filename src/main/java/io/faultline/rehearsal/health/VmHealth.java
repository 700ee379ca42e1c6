package io.faultline.rehearsal.health;

import static io.faultline.lab.health.HealthFact.CLUSTER_ONLINE;
import static io.faultline.lab.health.HealthFact.DRIVE;
import static io.faultline.lab.health.HealthFact.HOST_FEATURES;
import static io.faultline.lab.health.HealthFact.HOST_NETWORK;
import static io.faultline.lab.health.HealthFact.HOST_STORAGE;
import static io.faultline.lab.health.HealthFact.NETWORK;
import static io.faultline.lab.health.HealthFact.NODE_ACTIVE;
import static io.faultline.lab.health.HealthFact.NODE_MEMBER;
import static io.faultline.lab.health.HealthFact.VM_ANTI_AFFINITY;
import static io.faultline.lab.health.HealthFact.VM_CLUSTERED;
import static io.faultline.lab.health.HealthFact.VM_DATA;
import static io.faultline.lab.health.HealthFact.VM_DISKS;
import static io.faultline.lab.health.HealthFact.VM_MEDIA;
import static io.faultline.lab.health.HealthFact.VM_NETWORK;
import static io.faultline.lab.health.HealthFact.VM_ONLINE;
import static io.faultline.lab.health.HealthFact.VM_OWNERS;
import static io.faultline.lab.health.HealthFact.VM_PRIORITY;
import static io.faultline.lab.health.HealthFact.VM_RESOURCES;
import static io.faultline.lab.health.HealthFact.VM_RESTART;
import static io.faultline.lab.health.HealthFact.VM_SINGLE_COPY;
import static io.faultline.lab.health.HealthFact.VOLUME;

import io.faultline.connectivity.VmLink;
import io.faultline.fabric.ClusterId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.DynamicMemory;
import io.faultline.fabric.vm.RolePolicy;
import io.faultline.fabric.vm.RoleProperty;
import io.faultline.fabric.vm.StartAction;
import io.faultline.fabric.vm.StopAction;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmDrives;
import io.faultline.fabric.vm.VmOption;
import io.faultline.fabric.vm.VmPort;
import io.faultline.fabric.vm.VmSettings;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.lab.health.DamageLevel;
import io.faultline.lab.view.LabView;
import java.util.List;

/// Reads the state and settings of a VM.
final class VmHealth {
    private VmHealth() {}

    static void read(FabricState state, VmFamily family, DiskHistory disks, List<HealthReading> target) {
        Vm vm = family.active();
        var own = new ObjectReadings(
                target, family.original().index(), family.original().title());
        own.presence(VM_DATA, "%s {was|were} deleted.");
        own.option(VM_DATA, !disks.hasLostDisk(vm.id()), "A virtual hard disk of %s was deleted or overwritten.");
        own.condition(
                VM_SINGLE_COPY,
                family.copies().stream()
                                .filter(copy -> LabView.isOnline(state, copy))
                                .count()
                        < 2,
                "%s {is|are} running on both the primary and the Replica server.");
        readOnline(state, vm, vm.starts() == 0 ? family.readings(target) : own);

        ObjectReadings readings = family.readings(target).causedBy(VM_DATA);
        readings.option(VM_DISKS, !disks.hasDetachedDisk(vm.id()), "A virtual hard disk was removed from %s.");
        readings.add(
                VM_DISKS,
                !disks.wasReverted(vm.id()),
                HealthReading.Scale.OPTION,
                "%s {was|were} reverted to a checkpoint, which discarded later data.",
                DamageLevel.CRITICAL);
        if (!disks.hasDetachedDisk(vm.id())) {
            readings.amount(
                    VM_DISKS,
                    VmDrives.of(vm).stream()
                            .mapToLong(drive -> drive.file().bytes())
                            .sum(),
                    "%s {has|have} less disk space than at the start.");
        }
        DynamicMemory dynamic = vm.spec().guest().dynamic();
        VmSettings settings = vm.spec().hardware().settings();
        own.amount(
                VM_RESOURCES,
                dynamic == null
                        ? vm.spec().memory().bytes()
                        : Math.min(dynamic.maximum(), Math.max(dynamic.startup(), dynamic.demand())),
                "%s {has|have} less memory than at the start.");
        own.amount(
                VM_RESOURCES,
                (long) settings.processors() * settings.option(VmOption.MAXIMUM),
                "%s {has|have} less processor capacity than at the start.");
        readNetwork(state, vm, readings);
        StorageHealth.readVm(state, vm, readings);
        readings.amount(
                VM_RESTART,
                settings.stopAction() == StopAction.TURN_OFF ? 0 : 1,
                "A host shutdown now turns off %s without saving.");
        (state.isNode(vm.owner()) ? readings : readings.causedBy(CLUSTER_ONLINE, NODE_MEMBER))
                .option(VM_CLUSTERED, vm.isClustered(), "%s {is|are} not clustered.");
        ClusterId cluster = vm.spec().cluster();
        if (cluster == null) {
            readings.option(
                    VM_RESTART,
                    settings.startAction() != StartAction.NOTHING,
                    "%s {does|do} not start automatically after a host restart.");
        } else {
            readRole(state.cluster(cluster), vm, readings);
            boolean together = state.vmsOn(vm.owner()).stream()
                    .anyMatch(other -> !other.id().equals(vm.id())
                            && other.isRunning()
                            && vm.spec().policy().keepsApartFrom(other.spec().policy()));
            readings.causedByOutageOr(NODE_ACTIVE)
                    .option(
                            VM_ANTI_AFFINITY,
                            !together || !vm.isRunning(),
                            "%s {is|are} on the same node as another VM of that anti-affinity class.");
        }
    }

    private static void readOnline(FabricState state, Vm vm, ObjectReadings own) {
        boolean stopped = state.host(vm.owner()).isRunning() && (vm.isPaused() || (!vm.isRunning() && !vm.wanted()));
        ObjectReadings readings = stopped
                ? (vm.isClustered() ? own.causedBy(CLUSTER_ONLINE) : own)
                : own.causedByOutageOr(HOST_STORAGE, HOST_FEATURES, VOLUME, DRIVE, VM_DISKS, VM_NETWORK);
        if (vm.isPaused() && state.volume(vm.spec().volume()).trouble().full()) {
            readings = readings.causedBy(VOLUME);
        }
        readings.causedBy(VM_DATA).option(VM_ONLINE, LabView.isOnline(state, vm), "%s {is|are} not online.");
    }

    private static void readNetwork(FabricState state, Vm vm, ObjectReadings readings) {
        boolean connected = VmLink.of(state, vm) == VmLink.CONNECTED;
        long level = !connected ? 0 : vm.spec().hardware().virtualSwitch().isEmpty() ? 1 : 2;
        ObjectReadings link = VmLink.of(state, vm) == VmLink.UPLINK_DOWN ? readings.causedBy(NETWORK) : readings;
        link.causedBy(HOST_NETWORK)
                .add(
                        VM_NETWORK,
                        "link",
                        level,
                        HealthReading.Scale.OPTION,
                        "%s {is|are} not connected to the network.");
        if (VmLink.of(state, vm) != VmLink.VLAN_MISSING) {
            readings.add(
                    VM_NETWORK,
                    "VLAN " + VmPort.of(vm).vlan(),
                    1,
                    HealthReading.Scale.PRESENCE,
                    VmPort.of(vm).vlan() == 0
                            ? "%s {has|have} a VLAN ID instead of untagged traffic."
                            : "%s {is|are} no longer on VLAN " + VmPort.of(vm).vlan() + ".");
        }
    }

    private static void readRole(Cluster cluster, Vm vm, ObjectReadings readings) {
        RolePolicy policy = vm.spec().policy();
        readings.causedBy(VM_RESTART)
                .amount(VM_PRIORITY, policy.priority(), "%s {has|have} a lower priority than at the start.");
        readings.add(
                VM_RESTART,
                "role",
                policy.priority() != VmSpec.NO_AUTO_START && policy.get(RoleProperty.RESTART_ACTION) != 0 ? 1 : 0,
                vm.wanted() ? HealthReading.Scale.CONDITION : HealthReading.Scale.OPTION,
                "The cluster does not restart %s after a failure.");
        readings.condition(
                VM_RESTART,
                policy.get(RoleProperty.FAILOVER_THRESHOLD) != 0 && policy.get(RoleProperty.RESTART_ACTION) != 1,
                "The failover policy of %s allows no failover.");
        readings.condition(
                VM_OWNERS,
                cluster.nodes().stream().filter(policy::allowsOwner).count()
                        >= Math.min(2, cluster.nodes().size()),
                "%s {has|have} only one possible owner.");
        readings.condition(VM_NETWORK, VmPort.of(vm).monitored(), "Protected network is turned off for %s.");
        readings.condition(
                VM_MEDIA,
                !vm.spec().hardware().hasLocalImage(),
                "%s {has|have} an ISO file attached that other nodes cannot reach.");
        boolean apart = !policy.antiAffinity().isEmpty()
                || cluster.rules().affinity().stream()
                        .anyMatch(rule -> rule.binds(vm.id()) && !rule.type().together());
        readings.option(VM_ANTI_AFFINITY, apart, "%s {has|have} no anti-affinity.");
    }
}
