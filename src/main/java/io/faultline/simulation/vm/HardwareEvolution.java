package io.faultline.simulation.vm;

import io.faultline.fabric.HostId;
import io.faultline.fabric.VhdPath;
import io.faultline.fabric.VmFolders;
import io.faultline.fabric.VmId;
import io.faultline.fabric.VolumeFolder;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.ClusterSettings;
import io.faultline.fabric.event.HardwareEvent;
import io.faultline.fabric.event.HardwareEvent.*;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.HyperV;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.state.SystemVolumes;
import io.faultline.fabric.vm.Checkpoint;
import io.faultline.fabric.vm.CheckpointMerge;
import io.faultline.fabric.vm.RoleState;
import io.faultline.fabric.vm.VmConfiguration;
import io.faultline.fabric.vm.VmDisks;
import io.faultline.fabric.vm.VmGuest;
import io.faultline.fabric.vm.VmHardware;
import io.faultline.fabric.vm.VmState;
import io.faultline.kernel.SimTime;
import io.faultline.simulation.cluster.FaultDomains;
import java.util.function.UnaryOperator;

/// What changes when hardware is set.
public final class HardwareEvolution {
    private HardwareEvolution() {}

    public static FabricState evolve(FabricState state, HardwareEvent event, SimTime at) {
        return switch (event) {
            case VmProcessorSet e -> vm(state, e.vm(), h -> h.withCompatibility(e.enabled(), e.mode()));
            case VmVersionUpdated e -> vm(state, e.vm(), h -> h.withConfiguration(tenths(e.version())));
            case VmDvdSet e -> vm(state, e.vm(), h -> h.withDvd(e.path(), !e.removed()));
            case VmSavedStateDropped e ->
                state.withVm(
                        e.vm(),
                        vm -> vm.ended(VmState.OFF, at)
                                .withRole(RoleState.OFFLINE)
                                .withWanted(false));
            case VirtualSwitchMade e -> host(state, e.host(), h -> h.withSwitch(e.switchName()));
            case HardwareEvent.RemoteDesktopPortSet e -> host(state, e.host(), h -> h.withRemoteDesktopPort(e.open()));
            case MigrationPortSet e -> host(state, e.host(), h -> h.withMigrationPort(e.open()));
            case WindowsFeatureInstalled e ->
                host(state, e.host(), h -> h.withSmb(h.smb().withInstalled(true)));
            case SmbLimitSet e -> host(state, e.host(), h -> h.withSmb(h.smb().withBytesPerSecond(e.bytesPerSecond())));
            case ClusterMigrationSet e -> {
                Cluster cluster = state.cluster(e.cluster());
                ClusterSettings settings = cluster.settings();
                yield state.withCluster(cluster.withSettings(
                        settings.withMigration(settings.migration().with(e.which(), e.networks()))));
            }
            case VmMemorySet e -> Ballooning.set(state, e);
            case VmMemoryAssigned e ->
                state.withVm(
                        e.vm(),
                        vm -> vm.withSpec(
                                vm.spec().withMemory(vm.spec().memory().withBytes(e.bytes()))));
            case VmMade e -> VmInventory.with(state, e, at);
            case VmMetered e -> Metering.metered(state, e, at);
            case VmConnected e -> vm(state, e.vm(), h -> h.withConnection(e.switchName()));
            case VmRemoved e -> VmInventory.without(state, e.vm());
            case VmCheckpointCreated e ->
                disks(
                        state,
                        e.vm(),
                        disks -> Checkpoints.with(
                                disks,
                                new Checkpoint(
                                        e.checkpoint(),
                                        at,
                                        e.memoryBytes(),
                                        0,
                                        false,
                                        e.memoryBytes() > 0 ? state.vm(e.vm()).features() : null,
                                        VmConfiguration.of(state.vm(e.vm()).spec()))));
            case VmCheckpointGrew e ->
                disks(
                        state,
                        e.vm(),
                        disks -> Checkpoints.changed(disks, e.checkpoint(), one -> one.withBytes(e.bytes())));
            case VmCheckpointApplied e -> Checkpoints.applied(state, e, at);
            case VmCheckpointRemoved e ->
                disks(
                        CheckpointMerges.started(state, e),
                        e.vm(),
                        disks -> Checkpoints.changed(disks, e.checkpoint(), Checkpoint::merging));
            case VmCheckpointMerged e ->
                disks(
                        VhdEvolution.update(state, vhds -> vhds.withoutMerge(e.vm(), e.checkpoint())),
                        e.vm(),
                        disks -> Checkpoints.without(disks, e.checkpoint()));
            case FaultDomainMade e -> FaultDomains.made(state, e);
            case FaultDomainSet e -> FaultDomains.set(state, e);
            case HardwareEvent.FaultDomainRenamed e -> FaultDomains.renamed(state, e);
            case FaultDomainDescribed e -> FaultDomains.described(state, e);
            case FaultDomainRemoved e -> FaultDomains.removed(state, e);
            case VmDiskResized e -> VhdEvolution.resized(state, e);
            case HardwareEvent.VhdCreated e -> VhdEvolution.created(state, e);
            case HardwareEvent.VhdDeleted e -> VhdEvolution.deleted(state, new VhdPath(e.volume(), e.path()));
            case HardwareEvent.VmAutomaticActionsSet e -> AutomaticActions.evolve(state, e);
            case HardwareEvent.VhdPlaced e -> VhdEvolution.placed(state, e);
            case HardwareEvent.VhdAttached e -> VhdEvolution.attached(state, e);
            case HardwareEvent.VhdDetached e -> VhdEvolution.detached(state, e);
            case HardwareEvent.VhdResized e -> VhdEvolution.resized(state, e);
            case HardwareEvent.VhdMounted e -> VhdEvolution.mounted(state, e);
            case HardwareEvent.VhdDismounted e -> VhdEvolution.dismounted(state, e);
            case HardwareEvent.VmProcessorCountSet e ->
                vm(state, e.vm(), h -> h.withSettings(h.settings().withProcessors(e.processorCount())));
            case HardwareEvent.VmCheckpointTypeSet e ->
                vm(state, e.vm(), h -> h.withSettings(h.settings().withCheckpointType(e.checkpointType())));
            case HardwareEvent.VmCheckpointMergeInterrupted e ->
                CheckpointMerges.track(state, new CheckpointMerge(e.vm(), e.checkpoint(), 0, e.bytes()));
            case HardwareEvent.VmCheckpointMergeResumed e ->
                CheckpointMerges.track(state, new CheckpointMerge(e.vm(), e.checkpoint(), e.flow(), e.bytes()));
            case HardwareEvent.VmFolderCreated e ->
                state.withVm(
                        e.vm(),
                        vm -> vm.withSpec(
                                vm.spec().withFolders(VmFolders.allIn(new VolumeFolder(e.volume(), e.path())))));
            case HardwareEvent.VmFileMovePlanned e ->
                state.withMaintenance(state.maintenance()
                        .withoutMove(e.vm())
                        .with(state.maintenance().move(e.vm()).orElseThrow().withLayout(e.fileLayout())));
            case HardwareEvent.SystemVolumeAdded e ->
                state.withVolume(SystemVolumes.create(e.volume(), e.host(), e.bytes()));
            case HardwareEvent.VmHostOptionsSet e -> VmHostConfiguration.evolve(state, e);
            case HardwareEvent.MigrationPrioritySet e -> VmHostConfiguration.evolve(state, e);
            case HardwareEvent.VmOptionSet e ->
                vm(state, e.vm(), h -> h.withSettings(h.settings().withOption(e.vmOption(), e.optionValue())));
            case HardwareEvent.VmNotesSet e ->
                vm(state, e.vm(), h -> h.withSettings(h.settings().withNotes(e.vmNotes())));
            case VmChangeRateSet e -> disks(state, e.vm(), disks -> disks.withChanges(e.bytesPerSecond()));
            case FailoverAddressSet e ->
                state.withVm(e.vm(), vm -> {
                    VmGuest guest = vm.spec().guest();
                    return vm.withSpec(vm.spec()
                            .withGuest(guest.withNetwork(guest.network().withAddress(e.address(), e.mask()))));
                });
            case VmHostSet e -> host(state, e.host(), h -> h.withMigration(e.migration()));
        };
    }

    private static FabricState disks(FabricState state, VmId id, UnaryOperator<VmDisks> change) {
        return state.withVm(
                id, vm -> vm.withSpec(vm.spec().withDisks(change.apply(vm.spec().disks()))));
    }

    private static int tenths(String version) {
        return Integer.parseInt(version.replace(".", ""));
    }

    private static FabricState vm(FabricState state, VmId id, UnaryOperator<VmHardware> how) {
        return state.withVm(
                id, vm -> vm.withSpec(vm.spec().withHardware(how.apply(vm.spec().hardware()))));
    }

    private static FabricState host(FabricState state, HostId id, UnaryOperator<HyperV> how) {
        Host host = state.host(id);
        return state.withHost(host.withSoftware(
                host.software().withHyperV(how.apply(host.software().hyperV()))));
    }
}
