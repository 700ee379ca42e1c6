package io.faultline.simulation.relationship;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.StartKind;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.DirectoryCommand;
import io.faultline.fabric.command.HardwareCommand.ApplyCheckpoint;
import io.faultline.fabric.command.HardwareCommand.RemoveVm;
import io.faultline.fabric.command.HardwareCommand.SetMemory;
import io.faultline.fabric.command.HardwareCommand.TakeCheckpoint;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.command.OperatorCommand.AddNode;
import io.faultline.fabric.command.OperatorCommand.AddRole;
import io.faultline.fabric.command.OperatorCommand.ExportVm;
import io.faultline.fabric.command.OperatorCommand.ImportVm;
import io.faultline.fabric.command.OperatorCommand.MoveCsv;
import io.faultline.fabric.command.OperatorCommand.MoveVirtualMachineRole;
import io.faultline.fabric.command.OperatorCommand.MoveVm;
import io.faultline.fabric.command.OperatorCommand.MoveVmStorage;
import io.faultline.fabric.command.OperatorCommand.RemoveCluster;
import io.faultline.fabric.command.OperatorCommand.RemoveNode;
import io.faultline.fabric.command.OperatorCommand.RemoveRole;
import io.faultline.fabric.command.OperatorCommand.RestartHost;
import io.faultline.fabric.command.OperatorCommand.StartNode;
import io.faultline.fabric.command.OperatorCommand.StartVm;
import io.faultline.fabric.command.OperatorCommand.StopCluster;
import io.faultline.fabric.command.OperatorCommand.StopNode;
import io.faultline.fabric.command.OperatorCommand.StopVm;
import io.faultline.fabric.command.OperatorCommand.SuspendNode;
import io.faultline.fabric.command.ReplicationCommand.BecomeReplica;
import io.faultline.fabric.command.ReplicationCommand.EnableReplication;
import io.faultline.fabric.command.ReplicationCommand.PrepareFailover;
import io.faultline.fabric.command.ReplicationCommand.RemoveReplication;
import io.faultline.fabric.command.ReplicationCommand.ResumeReplication;
import io.faultline.fabric.command.ReplicationCommand.ReverseReplication;
import io.faultline.fabric.command.ReplicationCommand.SetReplication;
import io.faultline.fabric.command.ReplicationCommand.StartFailover;
import io.faultline.fabric.command.ReplicationCommand.StartInitialReplication;
import io.faultline.fabric.command.ResourceCommand;
import io.faultline.fabric.command.StorageCommand;
import io.faultline.fabric.migration.MigrationType;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationAuthentication;
import io.faultline.fabric.replica.ReplicationSettings;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.DriveCondition;
import io.faultline.fabric.vm.StopKind;
import io.faultline.fabric.vm.Vm;
import io.faultline.replica.ReplicaReceiver;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Draws an administrative procedure, including the preparations without which it would nearly always be refused.
@NullMarked
record RelationshipChanges(FabricState state, SplittableRandom random) {
    List<Command> next() {
        return random.nextInt(5) < 3 ? ofVm(pick(state.vms())) : ofCluster(pick(state.clusters()));
    }

    private List<Command> ofVm(Vm vm) {
        VmId id = vm.id();
        HostId host = pick(state.hosts()).id();
        VolumeId volume = pick(state.volumes()).id();
        Command stop = new StopVm(id, StopKind.TURN_OFF);
        Command uncluster = new RemoveRole(id, true);
        String server = pick(List.of("H1", "H2", "H3", "BA", "BB"));
        var settings = ReplicationSettings.to(server, 80, ReplicationAuthentication.KERBEROS);
        Replication pair = pick(state.replicas().all());
        boolean pairExists = state.vms().containsAll(List.of(state.vm(pair.primary()), state.vm(pair.replica())));
        return switch (random.nextInt(pairExists ? 15 : 12)) {
            case 0, 1 ->
                List.of(
                        uncluster,
                        new DirectoryCommand.SignIn(vm.owner()),
                        new MoveVm(id, host, ReplicaReceiver.volume(state, host).orElse(null)));
            case 2 -> List.of(new MoveVirtualMachineRole(id, null, MigrationType.QUICK));
            case 3 -> List.of(new MoveVmStorage(id, volume));
            case 4 -> List.of(uncluster, new StartVm(id));
            case 5 -> List.of(new AddRole(pick(state.clusters()).id(), id));
            case 6 -> List.of(new TakeCheckpoint(id, "Before"), stop, new SetMemory(id, false, 1L << 30, null, null));
            case 7 -> List.of(new ApplyCheckpoint(id, "Before"), new StartVm(id));
            case 8 -> List.of(stop, uncluster, new ExportVm(id, vm.spec().volume()), new ImportVm(id, host));
            case 9 ->
                List.of(
                        new ExportVm(id, vm.spec().volume()),
                        stop,
                        uncluster,
                        new RemoveReplication(id),
                        new RemoveVm(id),
                        new ImportVm(id, vm.owner()));
            case 10 -> List.of(new SetReplication(id, settings));
            case 11 -> List.of(new EnableReplication(id, settings), new StartInitialReplication(id, null, false));
            case 12 ->
                List.of(
                        new RemoveReplication(pair.primary()),
                        new RemoveReplication(pair.replica()),
                        random.nextBoolean() ? new BecomeReplica(pair.replica()) : stop,
                        new EnableReplication(pair.primary(), pair.settings()),
                        new StartInitialReplication(pair.primary(), null, false));
            case 13 -> List.of(new ResumeReplication(pair.primary(), true, null));
            default ->
                List.of(
                        new StopVm(pair.primary(), StopKind.SHUTDOWN),
                        new PrepareFailover(pair.primary()),
                        new StartFailover(pair.replica(), null),
                        new ReverseReplication(pair.replica(), null),
                        new StartVm(pair.replica()));
        };
    }

    private List<Command> ofCluster(Cluster cluster) {
        ClusterId id = cluster.id();
        HostId node = pick(cluster.nodes());
        VolumeId volume = pick(state.volumes()).id();
        return switch (random.nextInt(12)) {
            case 0 -> List.of(new RemoveNode(node));
            case 1 -> List.of(new Incident.FailHost(node), new MoveCsv(volume, null), new RemoveNode(node));
            case 2 -> List.of(new AddNode(id, pick(state.hosts()).id()));
            case 3 -> List.of(new StopNode(node, random.nextBoolean()), new StartNode(node, StartKind.NORMAL));
            case 4 ->
                List.of(new ResourceCommand.SetGroupState(id, id.name().replace('C', 'B'), random.nextInt(3) == 0));
            case 5 -> List.of(new StorageCommand.RemoveSharedVolume(id, volume));
            case 6 -> List.of(new StorageCommand.AddSharedVolume(id, volume));
            case 7 ->
                List.of(new StorageCommand.ConnectTarget(node, "SAN", random.nextBoolean()), new RestartHost(node));
            case 8 ->
                List.of(new Incident.StrikeDrive(
                        pick(state.storage().drives()).id(), pick(List.of(DriveCondition.values()))));
            case 9 ->
                Stream.<Command>concat(
                                Stream.of(new StopCluster(id)),
                                cluster.nodes().stream().map(one -> new StartNode(one, StartKind.NORMAL)))
                        .toList();
            case 10 -> List.of(new SuspendNode(node, true, false, null), new RemoveNode(node), new AddNode(id, node));
            default ->
                Stream.<Command>concat(
                                state.vms().stream()
                                        .filter(vm -> id.equals(vm.spec().cluster()))
                                        .map(vm -> new RemoveRole(vm.id(), true)),
                                Stream.of(new RemoveCluster(id)))
                        .toList();
        };
    }

    private <T> T pick(List<T> candidates) {
        return candidates.get(random.nextInt(candidates.size()));
    }
}
