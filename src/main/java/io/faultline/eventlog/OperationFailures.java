package io.faultline.eventlog;

import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VmId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.event.ClusterEvent;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.MigrationEvent;
import io.faultline.fabric.event.StorageEvent;
import io.faultline.kernel.Recorded;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Finds the error of an operation that was accepted and failed later, for the cmdlet or job that waited for it.
public final class OperationFailures {
    private OperationFailures() {}

    /// Returns whether the operation of a command can fail after it has started.
    public static boolean canFailLater(Command command) {
        return subject(command) != null || (command instanceof OperatorCommand.SuspendNode suspend && suspend.drain());
    }

    /// Returns the number of the latest event before these commands run, if one of them can fail later; otherwise 0.
    public static long position(List<Command> commands, Supplier<List<Recorded<Event>>> past) {
        List<Recorded<Event>> history =
                commands.stream().anyMatch(OperationFailures::canFailLater) ? past.get() : List.of();
        return history.isEmpty() ? 0 : history.getLast().seq();
    }

    /// Returns the errors of those operations that failed.
    ///
    /// @param finished commands whose operations have ended
    /// @param started  their [#position]
    /// @param past     the history, oldest first
    public static List<Refusal> findAll(List<Command> finished, long started, Supplier<List<Recorded<Event>>> past) {
        List<Command> fallible =
                finished.stream().filter(OperationFailures::canFailLater).toList();
        List<Recorded<Event>> history = fallible.isEmpty() ? List.of() : past.get();
        return fallible.stream()
                .flatMap(command -> find(command, started, history).stream())
                .toList();
    }

    private static Optional<Refusal> find(Command command, long started, List<Recorded<Event>> past) {
        VmId vm = subject(command);
        for (Recorded<Event> entry : past.reversed()) {
            if (entry.seq() <= started) {
                break;
            }
            Optional<Refusal> failure = command instanceof OperatorCommand.SuspendNode suspend
                    ? ofDrain(suspend.node(), entry.event())
                    : Optional.ofNullable(vm).flatMap(id -> ofMove(command, id, entry.event()));
            if (failure.isPresent()) {
                return failure;
            }
            if (isSuccess(command, entry.event())) {
                break;
            }
        }
        return Optional.empty();
    }

    private static @Nullable VmId subject(Command command) {
        return switch (command) {
            case OperatorCommand.MoveVirtualMachineRole c -> c.vm();
            case OperatorCommand.MoveVm c -> c.vm();
            case OperatorCommand.MoveVmStorage c -> c.vm();
            case OperatorCommand.ExportVm c -> c.vm();
            default -> null;
        };
    }

    private static boolean isSuccess(Command command, Event event) {
        return switch (event) {
            case ClusterEvent.NodeDrained e ->
                command instanceof OperatorCommand.SuspendNode c && c.node().equals(e.node());
            case MigrationEvent.LiveMigrationCompleted e -> changesHost(command) && e.vm().equals(subject(command));
            default -> false;
        };
    }

    private static boolean changesHost(Command command) {
        return command instanceof OperatorCommand.MoveVirtualMachineRole || command instanceof OperatorCommand.MoveVm;
    }

    private static Optional<Refusal> ofDrain(HostId node, Event event) {
        if (!(event instanceof ClusterEvent.NodeDrainFailed failed)
                || !failed.node().equals(node)) {
            return Optional.empty();
        }
        String roles = IntStream.range(0, failed.staying().size())
                .mapToObj(i -> "\n" + failed.staying().get(i).title() + ": "
                        + SimulatorDetails.summarize(failed.refusals().get(i)))
                .collect(Collectors.joining());
        String message =
                "An error occurred pausing node '" + node + "'. One or more roles were not moved from this node";
        return Optional.of(new Refusal("DrainFailed", "DrainFailed", message + "." + roles).reportedAs(message));
    }

    private static Optional<Refusal> ofMove(Command command, VmId vm, Event event) {
        boolean toHost = changesHost(command);
        boolean export = command instanceof OperatorCommand.ExportVm;
        String reason = switch (event) {
            case MigrationEvent.LiveMigrationFailed e when toHost && e.vm().equals(vm) -> e.reason();
            case MigrationEvent.QuickMigrationFailed e when toHost && e.vm().equals(vm) -> e.reason();
            case MigrationEvent.ColdMigrationFailed e when toHost && e.vm().equals(vm) -> e.reason();
            case MigrationEvent.LiveMigrationCancelled e when toHost && e.vm().equals(vm) -> "Cancelled";
            case MigrationEvent.VmExportFailed e when export && e.vm().equals(vm) -> e.reason();
            case StorageEvent.StorageMigrationFailed e
            when !export && !(command instanceof OperatorCommand.MoveVirtualMachineRole) && e.vm().equals(vm) ->
                e.reason();
            default -> null;
        };
        String operation = export ? "Export" : toHost ? "Virtual machine migration" : "Storage migration";
        return Optional.ofNullable(reason)
                .map(found -> new Refusal(
                        "OperationFailed",
                        found,
                        operation + " for '" + vm.title() + "' failed. " + MigrationNotes.why(found)));
    }
}
