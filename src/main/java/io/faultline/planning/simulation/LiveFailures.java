package io.faultline.planning.simulation;

import static io.faultline.console.ScriptArguments.quote;

import io.faultline.console.ScriptArguments;
import io.faultline.fabric.HostId;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.DriveCondition;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.simulation.LiveFailure.Kind;
import io.faultline.precondition.StorageMovePreconditions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Lists the failures and the planned work that concern some hosts of a running environment, in its present state.
public final class LiveFailures {
    private final FabricState state;
    private final List<Host> hosts;
    private final List<Vm> vms;

    /// @param hosts the nodes of one cluster, or the standalone hosts
    public LiveFailures(FabricState state, List<HostId> hosts) {
        this.state = state;
        this.hosts = hosts.stream().map(state::host).filter(Host::isRunning).toList();
        vms = this.hosts.stream()
                .flatMap(host -> state.vmsOn(host.id()).stream())
                .filter(Services::answers)
                .toList();
    }

    /// Returns the drain of each node that is a member of its cluster. Standalone hosts have no drain.
    public List<LiveFailure> maintenance() {
        return hosts.stream()
                .filter(host -> state.isNode(host.id()) && state.isMember(host.id()))
                .map(host -> host.id().name())
                .map(name ->
                        new LiveFailure(Kind.MAINTENANCE, name, "Suspend-ClusterNode -Name " + quote(name) + " -Drain"))
                .toList();
    }

    public List<LiveFailure> hostFailures() {
        return hosts.stream()
                .map(host ->
                        new LiveFailure(Kind.HOST, host.id().name(), FaultScripts.of(new Incident.FailHost(host.id()))))
                .toList();
    }

    /// Returns the loss of each storage system that holds VMs, and of the drives of a pool.
    public List<LiveFailure> storageFailures() {
        Stream<LiveFailure> systems = FaultScripts.storageSystems(
                        state,
                        vms,
                        volume -> !volume.isPooled() && !volume.storage().equals(StorageBlueprint.STAND_IN))
                .entrySet()
                .stream()
                .map(system -> new LiveFailure(Kind.STORAGE, system.getKey(), system.getValue()));
        Stream<LiveFailure> drives = poolDrives()
                .map(drive -> new LiveFailure(
                        Kind.DRIVE,
                        drive.id().toString(),
                        FaultScripts.of(new Incident.StrikeDrive(drive.id(), DriveCondition.DEAD))));
        return Stream.concat(systems, drives).toList();
    }

    /// Returns whether an array that never fails takes the place of a design's redundant storage.
    public boolean hasStandInStorage() {
        return vms.stream()
                .flatMap(vm -> vm.spec().volumes().stream())
                .anyMatch(volume -> state.volume(volume).storage().equals(StorageBlueprint.STAND_IN));
    }

    /// In a healthy pool, one drive stands for all. Otherwise the outcome depends on the copies that a drive holds.
    private Stream<Drive> poolDrives() {
        List<Drive> pooled = state.storage().drives().stream()
                .filter(drive -> drive.pool() != null && !drive.replaced())
                .filter(drive -> hosts.stream()
                        .anyMatch(host -> state.isNode(host.id())
                                && state.clusterOf(host.id()).nodes().contains(drive.host())))
                .toList();
        Predicate<Drive> works = drive -> drive.isReached()
                && drive.condition().answers()
                && state.host(drive.host()).isRunning();
        boolean healthy =
                pooled.stream().allMatch(works.and(drive -> !drive.contact().maintenance()))
                        && state.storage().disks().stream()
                                .noneMatch(disk -> disk.health().degraded());
        return healthy
                ? pooled.stream().filter(Drive::isCapacity).limit(1)
                : pooled.stream().filter(works);
    }

    /// Returns the move of the largest VM for which another volume has room; none if there is no such VM.
    public List<LiveFailure> storageMoves() {
        return vms.stream()
                .filter(vm -> state.maintenance().move(vm.id()).isEmpty()
                        && state.migrationOf(vm.id()).isEmpty())
                .sorted(Comparator.comparingLong(vm -> -vm.spec().disks().taken()))
                .flatMap(vm -> findDestination(state, vm).stream()
                        .map(volume -> new LiveFailure(
                                Kind.STORAGE_MOVE,
                                vm.id().title(),
                                "Move-VMStorage -VMName " + quote(vm.id().title()) + " -ComputerName "
                                        + quote(vm.owner().name()) + " -DestinationStoragePath "
                                        + quote(ScriptArguments.path(state, volume.id())))))
                .limit(1)
                .toList();
    }

    /// Returns the emptiest other volume that has room for a VM. A clustered VM must stay on shared storage.
    public static Optional<Volume> findDestination(FabricState state, Vm vm) {
        return state.volumes().stream()
                .filter(volume ->
                        !vm.spec().uses(volume.id()) && StorageMovePreconditions.reaches(state, vm.owner(), volume))
                .filter(volume -> !vm.isClustered() || volume.isCsv() || volume.share())
                .max(Comparator.comparingLong(volume -> StorageMovePreconditions.free(state, volume)))
                .filter(volume -> StorageMovePreconditions.free(state, volume)
                        > vm.spec().disks().taken());
    }

    /// Returns the loss of each site that has one of the running hosts.
    public List<LiveFailure> siteFailures() {
        return hosts.stream()
                .map(host -> host.site().name())
                .distinct()
                .map(site -> new LiveFailure(Kind.SITE, site, FaultScripts.site(site)))
                .toList();
    }

    /// Returns whether a VM responds to its users.
    public static boolean responds(FabricState state, Vm vm) {
        return Services.answers(vm) && state.host(vm.owner()).isRunning();
    }
}
