package io.faultline.rehearsal;

import io.faultline.fabric.VmId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.ClusterProperty;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.HardwareCommand;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.command.PoolCommand;
import io.faultline.fabric.command.ReplicationCommand;
import io.faultline.fabric.command.RoleCommand;
import io.faultline.fabric.command.SwitchCommand;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.migration.ClusterMigration;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.DriveUsage;
import io.faultline.fabric.vm.DvdChange;
import io.faultline.fabric.vm.StopKind;
import io.faultline.fabric.vm.Vm;
import io.faultline.grading.HealthResult;
import io.faultline.grading.Verdict;
import io.faultline.lab.view.LabView;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Commands that leave an environment worse, chosen from its state without the health check.
@NullMarked
record Damage(String name, List<Command> commands) {

    private Damage(String name, Command... commands) {
        this(name, List.of(commands));
    }

    /// Submits, and returns the IDs of the tasks, constraints and health facts that cost points.
    static List<String> submit(LabRun run) {
        run.stage().handIn();
        return Stream.of(
                        run.verdicts().stream()
                                .filter(verdict -> !LabRun.isEarned(verdict))
                                .map(Verdict::checkId),
                        run.sheet().guards().stream()
                                .filter(guard -> guard.points() < 0)
                                .map(Verdict::checkId),
                        run.sheet().health().deductions().stream().map(HealthResult.Deduction::id))
                .flatMap(ids -> ids)
                .toList();
    }

    static List<Damage> applicableTo(FabricState state) {
        List<Damage> all = new ArrayList<>();
        state.vms().reversed().stream()
                .filter(vm -> LabView.isOnline(state, vm)
                        && !state.isAzure(vm.owner())
                        && !vm.id().name().startsWith("LOAD"))
                .findFirst()
                .ifPresent(vm -> ofVm(state, vm, all));
        state.hosts().reversed().stream()
                .filter(host -> host.isRunning() && !state.isAzure(host.id()))
                .findFirst()
                .ifPresent(host -> ofHost(state, host, all));
        state.clusters().stream().filter(Cluster::up).forEach(cluster -> ofCluster(state, cluster, all));
        state.replicas().current().stream()
                .filter(found -> found.isReplicating()
                        && found.failover() == null
                        && state.vm(found.primary()).isRunning())
                .findFirst()
                .ifPresent(found -> {
                    all.add(new Damage(
                            "pause replication", new ReplicationCommand.SuspendReplication(found.primary())));
                    all.add(new Damage(
                            "remove replication", new ReplicationCommand.RemoveReplication(found.primary())));
                    all.add(new Damage("leave a test VM", new ReplicationCommand.TestFailover(found.replica(), null)));
                    all.add(new Damage(
                            "close the listener",
                            new ReplicationCommand.OpenReplicaListener(
                                    state.vm(found.replica()).owner(),
                                    found.settings().port() == 443,
                                    false)));
                });
        return all;
    }

    private static void ofVm(FabricState state, Vm vm, List<Damage> all) {
        VmId id = vm.id();
        var off = new OperatorCommand.StopVm(id, StopKind.TURN_OFF);
        var on = new OperatorCommand.StartVm(id);
        all.add(new Damage("turn off a VM", off));
        all.add(new Damage("pause a VM", new OperatorCommand.SuspendVm(id)));
        all.add(new Damage("shrink memory", off, new HardwareCommand.SetMemory(id, false, 512L << 20, null, null), on));
        all.add(new Damage("leave a checkpoint", new HardwareCommand.TakeCheckpoint(id, "Before")));
        all.add(new Damage("change the VLAN", new SwitchCommand.SetVlan(id, 999)));
        if (state.replicas().of(id).isEmpty()) {
            var remove = new HardwareCommand.RemoveVm(id);
            all.add(
                    vm.isClustered()
                            ? new Damage("delete a VM", off, new OperatorCommand.RemoveRole(id, true), remove)
                            : new Damage("delete a VM", off, remove));
        }
        if (vm.isClustered()) {
            all.add(new Damage("remove a role", new OperatorCommand.RemoveRole(id, true)));
            all.add(new Damage("pin a role", new RoleCommand.SetPossibleOwners(id, List.of(vm.owner()), false)));
            all.add(new Damage("no auto start", new OperatorCommand.SetRolePriority(id, 0)));
            all.add(new Damage("unprotect the network", new SwitchCommand.ProtectNetwork(id, false)));
            all.add(new Damage(
                    "attach a local ISO", new HardwareCommand.SetDvd(id, "C:\\ISO\\setup.iso", DvdChange.IMAGE)));
        }
    }

    private static void ofHost(FabricState state, Host host, List<Damage> all) {
        all.add(new Damage("shut down a host", new OperatorCommand.StopHost(host.id())));
        all.add(new Damage(
                "disable an adapter",
                new HardwareCommand.SetNetAdapter(
                        host.id(), host.nics().getLast().network(), false)));
        if (host.software().hyperV().migration().enabled()) {
            all.add(new Damage("disable live migration", new HardwareCommand.EnableMigration(host.id(), false)));
        }
        if (state.isNode(host.id()) && state.takesRoles(host.id())) {
            all.add(new Damage("pause a node", new OperatorCommand.SuspendNode(host.id(), false, false, null)));
            all.add(new Damage("stop a node", new OperatorCommand.StopNode(host.id())));
            all.add(new Damage("remove a vote", new OperatorCommand.SetNodeWeight(host.id(), 0)));
        }
    }

    private static void ofCluster(FabricState state, Cluster cluster, List<Damage> all) {
        all.add(new Damage("stop the cluster", new OperatorCommand.StopCluster(cluster.id())));
        all.add(new Damage(
                "no dynamic quorum",
                new OperatorCommand.SetClusterProperty(cluster.id(), ClusterProperty.DYNAMIC_QUORUM, 0)));
        all.add(new Damage(
                "exclude all networks",
                new HardwareCommand.SetClusterMigration(
                        cluster.id(),
                        ClusterMigration.Which.EXCLUDED,
                        state.networks().stream().map(Network::id).toList())));
        if (cluster.quorum().hasWitness()) {
            all.add(new Damage("remove the witness", new OperatorCommand.SetQuorum(cluster.id(), null, false)));
        }
        state.volumes().stream()
                .filter(volume ->
                        volume.isCsv() && !volume.isPooled() && cluster.id().equals(volume.cluster()))
                .findFirst()
                .ifPresent(volume ->
                        all.add(new Damage("redirect a CSV", new OperatorCommand.RedirectCsv(volume.id(), true))));
        state.storage().drives().stream()
                .filter(drive -> drive.pool() != null && drive.isReached() && drive.usage() == DriveUsage.AUTO_SELECT)
                .findFirst()
                .ifPresent(drive -> all.add(
                        new Damage("retire a drive", new PoolCommand.SetDriveUsage(drive.id(), DriveUsage.RETIRED))));
    }
}
