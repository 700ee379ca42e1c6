package io.faultline.simulation.role;

import static io.faultline.simulation.support.Refusals.clusterDown;
import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.fabric.Refusal;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.command.OperatorCommand.AddRole;
import io.faultline.fabric.command.OperatorCommand.RemoveRole;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.LifecycleEvent.RoleAdded;
import io.faultline.fabric.event.LifecycleEvent.RoleRemoved;
import io.faultline.fabric.event.LifecycleEvent.RoleStorageWarned;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.Turn;
import io.faultline.replica.VmIdentity;
import java.util.Optional;

/// A VM becomes a role of a cluster, and stops being one. If its disks lie where the other nodes do not reach them, the
/// cluster warns, and no other node can run it (ledger `membership.roles`).
public final class RoleChange {
    private RoleChange() {}

    public static void add(AddRole c, Turn<FabricState, Event, Timer> turn) {
        Vm vm = turn.state().vm(c.vm());
        Node node = turn.state().host(vm.owner()).node();
        Optional<Refusal> duplicate = VmIdentity.checkPlacement(
                turn.state(), c.vm(), turn.state().cluster(c.cluster()).nodes());
        if (turn.state().migrationOf(c.vm()).isPresent()) {
            refuse(turn, c.vm(), "0x80071748", "AlreadyMigrating", c.vm() + " is being migrated.");
        } else if (vm.isClustered()) {
            refuse(turn, c.vm(), "AlreadyClustered", "AlreadyClustered", c.vm() + " is already a clustered role.");
        } else if (!turn.state().cluster(c.cluster()).up()) {
            clusterDown(turn, c.cluster());
        } else if (node == null || !node.cluster().equals(c.cluster()) || !node.isMember()) {
            refuse(
                    turn,
                    c.vm(),
                    "0x800713B2",
                    "NotANode",
                    vm.owner() + ", the host of " + c.vm() + ", is not an active node of " + c.cluster() + ".");
        } else if (!turn.state().host(vm.owner()).isRunning()) {
            refuse(
                    turn,
                    c.vm(),
                    "0x800706BA",
                    "HostNotRunning",
                    "The RPC server is unavailable: " + vm.owner() + " is not responding.");
        } else if (duplicate.isPresent()) {
            refuse(turn, c.vm(), duplicate.get());
        } else {
            turn.emit(new RoleAdded(c.cluster(), c.vm()));
            for (VolumeId id : vm.spec().volumes()) {
                Volume volume = turn.state().volume(id);
                if (!c.cluster().equals(volume.cluster()) && !volume.share()) {
                    turn.emit(new RoleStorageWarned(c.cluster(), c.vm(), id));
                }
            }
        }
    }

    public static void remove(RemoveRole c, Turn<FabricState, Event, Timer> turn) {
        Vm vm = turn.state().vm(c.vm());
        if (vm.spec().cluster() == null) {
            refuse(turn, c.vm(), "NotClustered", "NotClustered", c.vm() + " is not a clustered role.");
        } else if (!turn.state().cluster(vm.spec().cluster()).up()) {
            clusterDown(turn, c.vm());
        } else if (!c.resources()) {
            refuse(
                    turn,
                    c.vm(),
                    "GroupNotEmpty",
                    "GroupNotEmpty",
                    "The group " + c.vm()
                            + " still contains resources. Use -RemoveResources to remove them with the group.");
        } else if (turn.state().migrationOf(c.vm()).isPresent()) {
            refuse(turn, c.vm(), "0x80071748", "AlreadyMigrating", c.vm() + " is being migrated.");
        } else if (!turn.state().node(vm.owner()).isMember()
                || !turn.state().host(vm.owner()).isRunning()) {
            refuse(
                    turn,
                    c.vm(),
                    "0x800706BA",
                    "HostNotRunning",
                    "The RPC server is unavailable: " + vm.owner() + ", the owner node of " + c.vm()
                            + ", is not responding.");
        } else {
            turn.emit(new RoleRemoved(java.util.Objects.requireNonNull(vm.spec().cluster()), c.vm()));
        }
    }
}
