package io.faultline.simulation.vm;

import static io.faultline.simulation.support.Reaction.watchMoves;
import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.connectivity.Link;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VolumeFolder;
import io.faultline.fabric.command.OperatorCommand.ExportVm;
import io.faultline.fabric.command.OperatorCommand.ImportVm;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.MigrationEvent.*;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmExport;
import io.faultline.kernel.Turn;
import io.faultline.precondition.ExportPreconditions;
import io.faultline.simulation.support.Reaction;
import java.util.List;
import java.util.stream.Stream;

/// A VM is written to a volume with its disks, as it is at that moment, and read again by another host: the way that
/// needs neither credentials between hosts nor a network for migrations.
public final class VmCopy {
    public static final List<Reaction> REACTIONS = List.of(watchMoves((e, turn) -> endBroken(turn)));

    private VmCopy() {}

    public static void export(ExportVm c, Turn<FabricState, Event, Timer> turn) {
        List<Refusal> refusals =
                ExportPreconditions.export(turn.state(), c.vm(), new VolumeFolder(c.volume(), c.folder()));
        if (!refusals.isEmpty()) {
            refuse(turn, c.vm(), refusals);
            return;
        }
        Vm vm = turn.state().vm(c.vm());
        long[] disks = Stream.concat(vm.spec().volumes().stream(), Stream.of(c.volume()))
                .mapToLong(Link::disksOf)
                .distinct()
                .toArray();
        double bytes = vm.spec().disks().taken();
        long flow = turn.startFlow(bytes, Double.MAX_VALUE, new Timer.VmWritten(c.vm(), turn.now()), disks);
        turn.emit(new VmExportStarted(c.vm(), c.volume(), bytes, flow, c.folder()));
    }

    public static void written(Timer.VmWritten timer, Turn<FabricState, Event, Timer> turn) {
        VmExport export = turn.state().maintenance().export(timer.vm()).orElseThrow();
        turn.emit(
                ExportPreconditions.unused(turn.state(), export).isPresent()
                        ? new VmExportFailed(export.vm(), export.volume(), "FileExists")
                        : new VmExported(export.vm(), export.volume()));
    }

    public static boolean isStale(FabricState state, Timer.VmWritten timer) {
        return state.maintenance()
                .export(timer.vm())
                .filter(export -> !export.done() && export.startedAt().equals(timer.startedAt()))
                .isEmpty();
    }

    public static void read(ImportVm c, Turn<FabricState, Event, Timer> turn) {
        List<Refusal> refusals = ExportPreconditions.imported(turn.state(), c);
        if (refusals.isEmpty()) {
            VmExport export = ExportPreconditions.find(turn.state(), c).orElseThrow();
            turn.emit(new VmImported(
                    c.vm(), turn.state().vm(c.vm()).owner(), c.host(), export.volume(), export.folder()));
        } else {
            refuse(turn, c.vm(), refusals);
        }
    }

    /// Whatever happened: a copy whose ground is gone is thrown away.
    private static void endBroken(Turn<FabricState, Event, Timer> turn) {
        for (VmExport export : turn.state().maintenance().exports()) {
            if (!export.done()) {
                ExportPreconditions.broken(
                                turn.state(),
                                turn.state().vm(export.vm()),
                                turn.state().volume(export.volume()))
                        .ifPresent(reason -> {
                            turn.stopFlow(export.flow());
                            turn.emit(new VmExportFailed(export.vm(), export.volume(), reason));
                        });
            }
        }
    }
}
