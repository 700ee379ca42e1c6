package io.faultline.ui.lab.actions;

import io.faultline.fabric.HostId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.command.OperatorCommand.StartVm;
import io.faultline.fabric.command.OperatorCommand.StopVm;
import io.faultline.fabric.command.ReplicationCommand.*;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.StopKind;
import io.faultline.fabric.vm.Vm;
import io.faultline.precondition.RecoveryPreconditions;
import io.faultline.ui.lab.actions.Action.Plain;
import io.faultline.ui.lab.actions.Action.Risky;
import io.faultline.ui.lab.actions.Action.Warning;
import io.faultline.ui.lab.wizards.CommandWizard;
import io.faultline.ui.lab.wizards.EnableReplicationWizard;
import io.faultline.ui.lab.wizards.FailoverWizards;
import io.faultline.ui.lab.wizards.ReplicaPartners;
import io.faultline.ui.lab.wizards.VmReplicationWizard;
import io.faultline.ui.lab.words.ReplicaWords;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/// What can be done to the replication of a VM, on the side on which it makes sense.
public final class ReplicaActions {
    private ReplicaActions() {}

    static List<Action> of(FabricState state, Vm vm) {
        return state.replicas()
                .of(vm.id())
                .map(r -> r.isPrimary(vm.id()) ? primary(state, r) : replica(state, r))
                .orElseGet(() -> none(state, vm));
    }

    private static List<Action> none(FabricState state, Vm vm) {
        boolean hasServer = hasServer(state, vm);
        if (!isUnreplicated(state, vm)
                || (!hasServer && ReplicaPartners.of(state, vm.owner()).isEmpty())) {
            return List.of();
        }
        return List.of(new Action.Wizard(
                "Enable Replication…",
                "Enable-VMReplication -VMName " + vm.id().title() + " -ReplicaServerName …",
                current -> EnableReplicationWizard.create(current, List.of(vm.id())),
                hasServer ? lost(state, vm.owner()) : "no other host is enabled as a Replica server"));
    }

    /// Whether it is not replicated, and a host elsewhere takes replicas.
    public static boolean isFree(FabricState state, Vm vm) {
        return isUnreplicated(state, vm) && hasServer(state, vm);
    }

    private static boolean isUnreplicated(FabricState state, Vm vm) {
        return !state.isAzure(vm.owner())
                && state.replicas().of(vm.id()).isEmpty()
                && !state.replicas().isTestVm(vm.id());
    }

    private static boolean hasServer(FabricState state, Vm vm) {
        return !ReplicaPartners.replicaServers(state, vm.owner()).isEmpty();
    }

    /// A replica waits for a failover before it may start.
    static boolean isLocked(FabricState state, Vm vm) {
        return state.replicas()
                .of(vm.id())
                .filter(r -> !r.isPrimary(vm.id())
                        && r.failover() == null
                        && r.ends().replica() != ReplicationState.DISABLED)
                .isPresent();
    }

    private static List<Action> primary(FabricState state, Replication r) {
        VmId vm = r.primary();
        String unless = lost(state, state.vm(vm).owner());
        List<Action> found = new ArrayList<>();
        switch (r.ends().primary()) {
            case READY_FOR_INITIAL_REPLICATION ->
                found.add(new Plain("Start Initial Replication", new StartInitialReplication(vm, null, false), unless));
            case INITIAL_REPLICATION_IN_PROGRESS ->
                found.add(new Plain("Cancel Initial Replication", new StopInitialReplication(vm), unless));
            case REPLICATING -> {
                found.add(new Plain("Pause Replication", new SuspendReplication(vm), unless));
                found.add(wizard(
                        "Planned Failover…",
                        "Start-VMFailover -Prepare …",
                        r,
                        FailoverWizards::planned,
                        r.preparing() ? "the failover is already being prepared" : unless));
                found.add(prepare(state, r));
            }
            case SUSPENDED, ERROR, RESYNCHRONIZE_SUSPENDED ->
                found.add(new Plain("Resume Replication", new ResumeReplication(vm, false, null), unless));
            case WAITING_FOR_START_RESYNCHRONIZE ->
                found.add(new Plain("Resynchronize", new ResumeReplication(vm, true, null), unless));
            case RESYNCHRONIZING ->
                found.add(new Plain("Cancel Resynchronization", new StopResynchronization(vm), unless));
            case PREPARED_FOR_FAILOVER -> found.add(cancel(state, r, vm));
            default -> {}
        }
        if (r.ends().primary() != ReplicationState.DISABLED) {
            found.add(wizard("Replication Settings…", "Set-VMReplication …", r, VmReplicationWizard::create, unless));
            found.add(remove(state, vm));
        }
        return found;
    }

    private static List<Action> replica(FabricState state, Replication r) {
        VmId vm = r.replica();
        String unless = lost(state, state.vm(vm).owner());
        List<Action> found = new ArrayList<>();
        switch (r.ends().replica()) {
            case REPLICATING -> found.add(new Plain("Pause Replication", new SuspendReplication(vm), unless));
            case SUSPENDED ->
                found.add(new Plain("Resume Replication", new ResumeReplication(vm, false, null), unless));
            case WAITING_FOR_INITIAL_REPLICATION -> {
                if (r.ends().primary() == ReplicationState.WAITING_FOR_INITIAL_REPLICATION) {
                    found.add(new Plain("Import Initial Replica", new ImportInitialReplication(vm), unless));
                }
            }
            case FAILED_OVER_WAITING_COMPLETION -> {
                found.add(reverse(state, r));
                found.add(complete(state, r));
                found.add(cancel(state, r, vm));
            }
            case FAILED_OVER -> found.add(reverse(state, r));
            default -> {}
        }
        if (r.failover() == null && r.ends().replica() != ReplicationState.DISABLED) {
            if (ReplicaWords.isCovered(r)) {
                found.add(wizard(
                        "Failover…",
                        "Start-VMFailover …",
                        r,
                        FailoverWizards::onReplica,
                        failover(state, r).unless()));
                found.add(
                        r.test() == null
                                ? wizard(
                                        "Test Failover…",
                                        "Start-VMFailover -AsTest …",
                                        r,
                                        FailoverWizards::test,
                                        test(state, r).unless())
                                : endTest(state, r));
            }
            found.add(remove(state, vm));
        }
        return found;
    }

    private static Action remove(FabricState state, VmId vm) {
        return new Risky(
                "Remove Replication",
                new RemoveReplication(vm),
                lost(state, state.vm(vm).owner()),
                new Warning(
                        "Remove replication for " + vm.title() + " on this server?",
                        "Replication stops. The other server is not notified and keeps its VM.",
                        "Remove Replication",
                        "Cancel"));
    }

    /// Before a planned failover the VM has to be off.
    public static Action shutDown(FabricState state, VmId vm) {
        return new Risky(
                "Shut down " + vm.title(),
                new StopVm(vm, StopKind.SHUTDOWN),
                lost(state, state.vm(vm).owner()),
                new Warning(
                        "Shut down " + vm.title() + "?",
                        "The VM is down until it starts on the Replica server.",
                        "Shut down " + vm.title(),
                        "Cancel"));
    }

    /// A host that comes back starts what ran on it, and then both run.
    public static Action retire(FabricState state, VmId old) {
        return new Risky(
                "Shut Down Former Primary",
                new StopVm(old, StopKind.SHUTDOWN),
                lost(state, state.vm(old).owner()),
                new Warning(
                        "Shut down " + old.title() + " on " + state.vm(old).owner() + "?",
                        "It is running at the same time as the failed-over VM (split-brain). Changes written to it since the failover will be lost.",
                        "Shut down former primary",
                        "Cancel"));
    }

    public static Action prepare(FabricState state, Replication r) {
        Vm vm = state.vm(r.primary());
        String unless = vm.holdsMemory() ? "the VM must be off" : lost(state, vm.owner());
        return new Plain("Prepare Planned Failover", new PrepareFailover(r.primary()), unless);
    }

    /// Planned once the primary is prepared; else what has not arrived is lost.
    public static Action failover(FabricState state, Replication r) {
        Vm primary = state.vm(r.primary());
        boolean planned = r.ends().primary() == ReplicationState.PREPARED_FOR_FAILOVER;
        boolean seen = primary.holdsMemory() && RecoveryPreconditions.isHomeReached(state, r);
        String unless = !planned && seen
                ? r.primary().title() + " is still running on " + primary.owner()
                : lost(state, state.vm(r.replica()).owner());
        StartFailover command = new StartFailover(r.replica(), null);
        return planned
                ? new Plain("Planned Failover", command, unless)
                : new Risky(
                        "Failover",
                        command,
                        unless,
                        new Warning(
                                "Fail over " + r.primary().title() + "?",
                                "Changes that have not been replicated are lost, even if " + primary.owner()
                                        + " recovers.",
                                "Fail over",
                                "Cancel"));
    }

    public static Action start(FabricState state, VmId vm) {
        return new Plain(
                "Start " + vm.title(), new StartVm(vm), lost(state, state.vm(vm).owner()));
    }

    public static Action complete(FabricState state, Replication r) {
        return new Risky(
                "Complete Failover",
                new CompleteFailover(r.replica()),
                lost(state, state.vm(r.replica()).owner()),
                new Warning(
                        "Complete the failover of " + r.primary().title() + "?",
                        "The other recovery points are removed, and the failover can no longer be canceled.",
                        "Complete Failover",
                        "Cancel"));
    }

    /// @param side on which it is taken back
    public static Action cancel(FabricState state, Replication r, VmId side) {
        boolean runs = !r.isPrimary(side) && state.vm(side).holdsMemory();
        StopFailover command = new StopFailover(side);
        String unless = lost(state, state.vm(side).owner());
        return runs
                ? new Risky(
                        "Cancel Failover",
                        command,
                        unless,
                        new Warning(
                                "Cancel the failover of " + r.primary().title() + "?",
                                "The replica VM is turned off, and all changes since the failover are lost.",
                                "Cancel Failover",
                                "Keep running"))
                : new Plain("Cancel Failover", command, unless);
    }

    public static Action follow(FabricState state, Replication r) {
        Vm old = state.vm(r.primary());
        String unless = old.holdsMemory() ? "the VM must be off" : lost(state, old.owner());
        return new Plain("Mark as Replica", new BecomeReplica(r.primary()), unless);
    }

    public static Action reverse(FabricState state, Replication r) {
        boolean planned = r.failover() != null && r.failover().planned();
        boolean completed = r.ends().replica() == ReplicationState.FAILED_OVER;
        boolean ready = planned || completed && r.ends().primary() == ReplicationState.WAITING_FOR_INITIAL_REPLICATION;
        HostId old = state.vm(r.primary()).owner();
        String unless = !comesBack(state, r.replica())
                ? "failback from Azure is not supported in this simulator"
                : !takes(state, old)
                        ? old + " is not enabled as a Replica server"
                        : ready
                                ? lost(state, state.vm(r.replica()).owner())
                                : completed
                                        ? "the former primary is not marked as a replica yet"
                                        : "the failover has not been completed";
        return new Plain("Reverse Replication", new ReverseReplication(r.replica(), null), unless);
    }

    /// Whether a VM that took over can ever be shipped the other way (ledger `replica.azure-boot`).
    public static boolean comesBack(FabricState state, VmId vm) {
        return !state.isAzure(state.vm(vm).owner());
    }

    private static boolean takes(FabricState state, HostId host) {
        return state.replicas().ground().server(host).enabled();
    }

    public static Action firstCopy(FabricState state, Replication r) {
        return new Plain(
                "Start Initial Replication",
                new StartInitialReplication(r.primary(), null, false),
                lost(state, state.vm(r.primary()).owner()));
    }

    public static Action test(FabricState state, Replication r) {
        return new Plain(
                "Test Failover",
                new TestFailover(r.replica(), null),
                r.isComparing()
                        ? "resynchronization has not finished"
                        : lost(state, state.vm(r.replica()).owner()));
    }

    public static Action endTest(FabricState state, Replication r) {
        return new Plain(
                "Stop Test Failover",
                new StopFailover(r.replica()),
                lost(state, state.vm(r.replica()).owner()));
    }

    private static Action wizard(
            String label,
            String line,
            Replication replication,
            BiFunction<FabricState, Replication, CommandWizard> create,
            String unavailable) {
        return new Action.Wizard(
                label,
                line.replace("…", "-VMName " + replication.primary().title() + " …"),
                state -> create.apply(state, state.replicas().get(replication.id())),
                unavailable);
    }

    private static String lost(FabricState state, HostId host) {
        return state.host(host).isRunning() ? "" : host + " is not responding";
    }
}
