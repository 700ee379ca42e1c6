package io.faultline.ui.lab.actions;

import io.faultline.console.CommandText;
import io.faultline.fabric.ClusterId;
import io.faultline.fabric.command.HardwareCommand;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.command.OperatorCommand.CancelMigration;
import io.faultline.fabric.command.OperatorCommand.ResumeVm;
import io.faultline.fabric.command.OperatorCommand.StartVm;
import io.faultline.fabric.command.OperatorCommand.StopVm;
import io.faultline.fabric.command.RoleCommand;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.migration.Migration;
import io.faultline.fabric.migration.MigrationType;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.RoleState;
import io.faultline.fabric.vm.StopKind;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.fabric.vm.VmState;
import io.faultline.precondition.HardwareRules;
import io.faultline.ui.lab.actions.Action.Move;
import io.faultline.ui.lab.actions.Action.Plain;
import io.faultline.ui.lab.actions.Action.Risky;
import io.faultline.ui.lab.actions.Action.Warning;
import io.faultline.ui.lab.wizards.MoveStorageWizard;
import io.faultline.ui.lab.wizards.StartRoleWizard;
import io.faultline.ui.lab.words.Facts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What can be done to a VM.
final class VmActions {
    private VmActions() {}

    static List<ActionGroup> of(FabricState state, Vm vm) {
        if (state.isAzure(vm.owner())) {
            return List.of(
                    new ActionGroup("Replication", replication(state, vm)),
                    new ActionGroup(ActionGroup.FAULTS, incidents(state, vm)));
        }
        return List.of(
                ActionGroup.inline(moving(state, vm)),
                new ActionGroup("Power", power(state, vm)),
                new ActionGroup("Replication", replication(state, vm)),
                ActionGroup.inline(ProvisioningActions.of(state, vm)),
                new ActionGroup(ActionGroup.MORE, role(vm)),
                ActionGroup.inline(upgrade(state, vm)),
                new ActionGroup(ActionGroup.MORE, List.of(new Action.Processors(vm.id()))),
                new ActionGroup(ActionGroup.FAULTS, incidents(state, vm)));
    }

    private static List<Action> replication(FabricState state, Vm vm) {
        return state.replicas()
                .of(vm.id())
                .filter(pair -> state.isAzure(state.vm(pair.replica()).owner()))
                .map(pair -> SiteRecoveryActions.of(state, pair))
                .orElseGet(() -> Stream.concat(
                                ReplicaActions.of(state, vm).stream(), SiteRecoveryActions.protect(state, vm).stream())
                        .toList());
    }

    private static List<Action> incidents(FabricState state, Vm vm) {
        if (!vm.isRunning()) {
            return List.of();
        }
        String silent = vm.heartbeatOk() && vm.wanted() ? "" : "the guest OS is not running";
        List<Action> found = new ArrayList<>(
                List.of(new Risky("Guest OS crash", new Incident.CrashGuest(vm.id()), silent, crash(vm))));
        if (vm.isClustered()) {
            String unless = vm.role() == RoleState.ONLINE ? lost(state, vm) : "the role is " + vm.role();
            found.add(new Risky("Simulate Failure", new RoleCommand.FailResource(vm.id()), unless, fail(vm)));
        }
        return found;
    }

    private static Warning crash(Vm vm) {
        return new Warning(
                        "Crash the guest OS of " + vm.id().title() + "?",
                        "The guest OS stops with a stop error.",
                        "Crash " + vm.id().title(),
                        "Cancel")
                .withForecast("The VM stays in the Running state until its missed heartbeat is detected.");
    }

    private static Warning fail(Vm vm) {
        return new Warning(
                        "Simulate a failure of " + vm.id().title() + "?",
                        "The VM is turned off.",
                        "Fail " + vm.id().title(),
                        "Cancel")
                .withForecast(
                        "Depending on its failover policy, the cluster restarts it on this node or fails it over.");
    }

    private static List<Action> role(Vm vm) {
        if (!vm.isClustered()) {
            return List.of();
        }
        int now = vm.spec().policy().priority();
        return List.of(new Action.Choose(
                "Change Startup Priority…",
                "(Get-ClusterGroup " + CommandText.quote(vm.id().title()) + ").Priority = …",
                "Startup priority of " + vm.id().title(),
                List.of(
                        priority(vm, VmSpec.HIGH, now, "Starts first after a failover."),
                        priority(vm, VmSpec.MEDIUM, now, "The default."),
                        priority(vm, VmSpec.LOW, now, "Starts last."),
                        priority(vm, VmSpec.NO_AUTO_START, now, "Stays off after a failover until you start it.")),
                ""));
    }

    /// Hyper-V Manager offers this for a VM that is off and has an older version than its host supports.
    private static List<Action> upgrade(FabricState state, Vm vm) {
        int version = vm.spec().hardware().configuration();
        if (version == 0 || version >= HardwareRules.newestVersion(state, vm)) {
            return List.of();
        }
        return List.of(new Risky(
                "Upgrade Configuration Version…",
                new HardwareCommand.UpdateVersion(vm.id()),
                vm.state() == VmState.OFF ? lost(state, vm) : "the VM must be off",
                new Warning(
                        "Upgrade the configuration version of " + vm.id().title() + "?",
                        "You cannot undo this. Hosts with an earlier version of Windows Server can no longer run the VM.",
                        "Upgrade",
                        "Cancel")));
    }

    private static Action.Value priority(Vm vm, int priority, int now, String says) {
        return new Action.Value(
                priority + ": " + Facts.priority(priority),
                says,
                new OperatorCommand.SetRolePriority(vm.id(), priority),
                priority == now);
    }

    private static List<Action> moving(FabricState state, Vm vm) {

        Optional<Migration> move = state.migrationOf(vm.id());
        if (move.isPresent()) {
            boolean live = move.get().type() != MigrationType.QUICK;
            return live ? List.of(new Plain("Cancel Live Migration", new CancelMigration(vm.id()), "")) : List.of();
        }
        if (!vm.isClustered()) {
            return alone(state, vm);
        }
        String unless = lost(state, vm);
        List<Action> found = new ArrayList<>();
        if (vm.isRunning()) {
            found.add(new Move("Live Migration…", vm.id(), MigrationType.LIVE, unless));
            found.add(new Move("Quick Migration…", vm.id(), MigrationType.QUICK, unless));
        } else if (vm.isPaused()) {
            found.add(new Move("Live Migration…", vm.id(), MigrationType.LIVE, "the VM is paused"));
            found.add(new Move("Quick Migration…", vm.id(), MigrationType.QUICK, unless));
        } else if (!vm.isStalled()) {
            found.add(new Move("Move > Select Node…", vm.id(), MigrationType.SHUTDOWN, ""));
        }
        disks(state, vm).ifPresent(found::add);
        return found;
    }

    /// What is no role goes to any host.
    private static List<Action> alone(FabricState state, Vm vm) {
        String unless = state.hosts().size() < 2 ? "there is no other host" : lost(state, vm);
        List<Action> found = new ArrayList<>(List.of(new Action.MoveHost("Move to Another Host…", vm.id(), unless)));
        Node node = state.host(vm.owner()).node();
        if (node != null) {
            found.add(new Plain(
                    "Configure Role (High Availability)", new OperatorCommand.AddRole(node.cluster(), vm.id()), ""));
        }
        disks(state, vm).ifPresent(found::add);
        return found;
    }

    private static Optional<Action> disks(FabricState state, Vm vm) {
        if (state.volumes().size() < 2) {
            return Optional.empty();
        }
        return Optional.of(new Action.Wizard(
                "Move > Virtual Machine Storage…",
                "Move-VMStorage",
                current -> MoveStorageWizard.of(current, vm.id()),
                lost(state, vm)));
    }

    private static List<Action> power(FabricState state, Vm vm) {
        String unless = lost(state, vm);
        if (vm.isStalled()) {
            return List.of(
                    new Plain("Resume", new ResumeVm(vm.id()), unless),
                    new Risky("Turn Off", new StopVm(vm.id(), StopKind.TURN_OFF), unless, turnOff(vm)));
        }
        if (vm.isPaused()) {
            String still = state.migrationOf(vm.id()).isPresent() ? "the VM is being migrated" : unless;
            return List.of(
                    new Plain("Resume", new ResumeVm(vm.id()), still),
                    new Plain("Save", new StopVm(vm.id(), StopKind.SAVE), still),
                    new Risky("Turn Off", new StopVm(vm.id(), StopKind.TURN_OFF), unless, turnOff(vm)));
        }
        if (!vm.isRunning()) {
            String words = vm.state() == VmState.SAVED ? "Start from Saved State" : "Start";
            String obstacle = start(state, vm);
            Action begin = obstacle.isEmpty() && !unless.isEmpty()
                    ? new Action.Wizard(
                            "Start Role…", StartRoleWizard.command(vm), now -> StartRoleWizard.of(now, vm.id()), "")
                    : runningReplica(state, vm)
                            .<Action>map(replica ->
                                    new Risky(words, new StartVm(vm.id()), obstacle, splitBrain(vm, replica)))
                            .orElseGet(() -> new Plain(words, new StartVm(vm.id()), obstacle));
            return vm.state() == VmState.SAVED
                    ? List.of(
                            begin,
                            new Risky(
                                    "Delete Saved State",
                                    new HardwareCommand.DropSavedState(vm.id()),
                                    unless,
                                    drop(vm)))
                    : List.of(begin);
        }
        String still = state.migrationOf(vm.id()).isPresent() ? "the VM is being migrated" : unless;
        String asked = still.isEmpty() && !vm.heartbeatOk() ? "the guest OS is not responding yet" : still;
        return List.of(
                new Risky("Shut Down", new StopVm(vm.id(), StopKind.SHUTDOWN), asked, shutDown(vm)),
                new Risky("Turn Off", new StopVm(vm.id(), StopKind.TURN_OFF), unless, turnOff(vm)),
                new Plain("Save", new StopVm(vm.id(), StopKind.SAVE), still),
                new Plain("Pause", new OperatorCommand.SuspendVm(vm.id()), still));
    }

    /// A role that nobody is sure of is left alone; one that is known to be down starts on another node.
    private static String start(FabricState state, Vm vm) {

        ClusterId cluster = vm.spec().cluster();
        if (cluster == null) {
            return lost(state, vm);
        }
        if (!state.cluster(cluster).up()) {
            return "the cluster has no quorum";
        }
        boolean known = vm.role() == RoleState.OFFLINE || vm.role() == RoleState.FAILED;
        return known ? "" : lost(state, vm);
    }

    private static String lost(FabricState state, Vm vm) {
        return state.host(vm.owner()).isRunning() ? "" : vm.owner() + " is not responding";
    }

    private static Optional<Vm> runningReplica(FabricState state, Vm primary) {
        return state.replicas()
                .from(primary.id())
                .map(replication -> state.vm(replication.replica()))
                .filter(Vm::isRunning);
    }

    private static Warning splitBrain(Vm primary, Vm replica) {
        String name = primary.id().title();
        return new Warning(
                "Start " + name + " beside its running replica?",
                name + " has failed over and runs on " + replica.owner() + ". If you start it on " + primary.owner()
                        + " too, both copies accept changes, and those of one copy will be lost (split-brain).",
                "Start " + name,
                "Cancel");
    }

    private static Warning shutDown(Vm vm) {
        return new Warning(
                "Shut down " + vm.id().title() + "?",
                "The guest OS shuts down. The VM is down until you start it again.",
                "Shut down " + vm.id().title(),
                "Cancel");
    }

    private static Warning drop(Vm vm) {
        return new Warning(
                "Delete the saved state of " + vm.id().title() + "?",
                "The memory contents are lost, as in a power loss. The next start is a cold boot.",
                "Delete saved state",
                "Cancel");
    }

    private static Warning turnOff(Vm vm) {
        return new Warning(
                "Turn off " + vm.id().title() + "?",
                "The VM stops without shutting down the guest OS, as in a power loss. Unsaved data is lost.",
                "Turn off " + vm.id().title(),
                "Cancel");
    }
}
