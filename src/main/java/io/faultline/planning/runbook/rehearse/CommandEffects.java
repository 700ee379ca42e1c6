package io.faultline.planning.runbook.rehearse;

import static io.faultline.planning.runbook.rehearse.ExpectedEffect.ofState;

import io.faultline.fabric.HostId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.DirectoryCommand;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.command.PoolCommand;
import io.faultline.fabric.command.RecoveryCommand;
import io.faultline.fabric.command.ReplicationCommand;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Derives the effect of a command of the automated run. Health facts alone cannot judge a procedure that ends where
/// it began, such as patching a host.
final class CommandEffects {

    private static final String HOST = "host";
    private static final String LOCATION = "location";

    private final Set<VmId> initialVms;

    /// Prepares for a procedure. VMs that it creates can have other IDs in a rehearsal, so they are not followed.
    CommandEffects(FabricState start) {
        initialVms = start.vms().stream().map(Vm::id).collect(Collectors.toSet());
    }

    /// Returns nothing for a command that changed nothing, only affects the session, or is judged by [VmEffects].
    Optional<ExpectedEffect> derive(StateTransition done) {
        if (done.events().isEmpty()) {
            return Optional.empty();
        }
        return switch (done.command()) {
            case null -> Optional.empty();
            case OperatorCommand.SuspendNode pause ->
                host(
                        pause.node(),
                        pause.drain() ? "drained" : "paused",
                        state -> isPaused(state, pause.node()) && (!pause.drain() || isIdle(state, pause.node())));
            case OperatorCommand.ResumeNode resume ->
                host(resume.node(), "resumed", state -> !isPaused(state, resume.node()));
            case PoolCommand.SetServerMaintenance mode ->
                host(
                        mode.host(),
                        (mode.on() ? "in" : "out of") + " storage maintenance mode",
                        state -> hasMaintenanceMode(state, mode.host(), mode.on()));
            case OperatorCommand.RestartHost(HostId host) -> Optional.of(restart(host, done.before()));
            case Incident.FailHost(HostId host) ->
                Optional.of(new ExpectedEffect(
                        host.name(),
                        HOST,
                        "down after a simulated failure",
                        other -> other.command() instanceof Incident
                                && !other.after().host(host).isRunning()));
            case Incident.RepairHost(HostId host) ->
                host(
                        host,
                        "powered on",
                        state -> state.host(host).power()
                                != done.before().host(host).power());
            case OperatorCommand.StartVm(VmId vm) ->
                vm(vm, "power " + vm.index(), "started", found -> found.wanted() || found.isRunning());
            case OperatorCommand.StopVm stop ->
                vm(stop.vm(), "power " + stop.vm().index(), "stopped", found -> !found.holdsMemory());
            case OperatorCommand.MoveVirtualMachineRole move -> move(move.vm(), move.node(), done.before());
            case OperatorCommand.MoveVm move -> move(move.vm(), move.to(), done.before());
            case OperatorCommand.MoveVmStorage move ->
                vm(
                        move.vm(),
                        "storage",
                        "stored on " + move.volume().name(),
                        found -> found.spec()
                                .volume()
                                .name()
                                .equalsIgnoreCase(move.volume().name()));
            case OperatorCommand.SetClusterProperty set ->
                Optional.of(ofState(
                        set.cluster().name(),
                        set.property().name(),
                        "set to " + set.property() + " " + set.value(),
                        state -> state.clusters().stream()
                                .anyMatch(cluster -> cluster.id()
                                                .name()
                                                .equalsIgnoreCase(set.cluster().name())
                                        && cluster.settings().get(set.property()) == set.value())));
            case ReplicationCommand.PrepareFailover prepare ->
                Optional.of(new ExpectedEffect(
                        prepare.vm().title(),
                        "preparation",
                        "prepared for a planned failover",
                        other -> prepare.equals(other.command())));
            case DirectoryCommand.EnterSession _,
                    DirectoryCommand.LeaveSession _,
                    DirectoryCommand.SignIn _,
                    DirectoryCommand.SignOut _,
                    RecoveryCommand.SetVaultContext _,
                    ReplicationCommand.ResetReplicationStatistics _ -> Optional.empty();
            case Command other ->
                VmEffects.covers(other) ? Optional.empty() : Optional.of(sameChange(done.text(), done.events()));
        };
    }

    /// Aliases, pipelines, menus and wizards all lead to the same canonical text, or else to the same events.
    private static ExpectedEffect sameChange(String text, List<Event> events) {
        return new ExpectedEffect(
                text,
                "command",
                "run",
                other -> other.text().equalsIgnoreCase(text) || other.events().containsAll(events));
    }

    /// A restart counts only if the host is as well prepared for it as in the automated run.
    private static ExpectedEffect restart(HostId host, FabricState reference) {
        List<Predicate<FabricState>> precautions = Stream.<Predicate<FabricState>>of(
                        state -> isPaused(state, host),
                        state -> isIdle(state, host),
                        state -> hasMaintenanceMode(state, host, true))
                .filter(precaution -> precaution.test(reference))
                .toList();
        return new ExpectedEffect(
                host.name(),
                HOST,
                "restarted after the preceding steps",
                other -> other.before().host(host).isRunning()
                        && !other.after().host(host).isRunning()
                        && precautions.stream().allMatch(precaution -> precaution.test(other.before())));
    }

    private Optional<ExpectedEffect> move(VmId vm, @Nullable HostId destination, FabricState before) {
        HostId source = before.vm(vm).owner();
        return destination == null
                ? vm(
                        vm,
                        LOCATION,
                        "moved off " + source,
                        found -> !found.owner().equals(source))
                : vm(
                        vm,
                        LOCATION,
                        "moved to " + destination,
                        found -> found.owner().equals(destination));
    }

    private Optional<ExpectedEffect> vm(VmId vm, String aspect, String result, Predicate<Vm> condition) {
        return initialVms.contains(vm)
                ? Optional.of(ofState(vm.title(), aspect, result, state -> condition.test(state.vm(vm))))
                : Optional.empty();
    }

    private static Optional<ExpectedEffect> host(HostId host, String result, Predicate<FabricState> condition) {
        return Optional.of(ofState(host.name(), HOST, result, condition));
    }

    private static boolean isPaused(FabricState state, HostId host) {
        return state.isNode(host) && state.node(host).paused();
    }

    private static boolean isIdle(FabricState state, HostId host) {
        return state.vmsOn(host).stream().noneMatch(Vm::isRunning);
    }

    private static boolean hasMaintenanceMode(FabricState state, HostId host, boolean enabled) {
        return state.storage().drives().stream()
                .filter(drive -> drive.host().equals(host))
                .allMatch(drive -> drive.contact().maintenance() == enabled);
    }
}
