package io.faultline.grading;

import io.faultline.fabric.Rows;
import io.faultline.fabric.VmId;
import io.faultline.fabric.migration.MigrationType;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.lab.view.GuestInterrupted;
import io.faultline.lab.view.LabView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Whether guests answer: their VM runs and has booted, and so does its host. The blackout of a live migration is too
/// short for anybody to notice.
final class Guests {
    private Guests() {}

    static boolean answers(FabricState state, Vm vm) {
        return LabView.isOnline(state, vm);
    }

    /// Returns why a drain has stopped a VM, which the name of the drain's first event does not tell.
    static Optional<String> explainDrain(FabricState state, VmId vm) {
        return state.migrationOf(vm)
                .filter(migration -> migration.drain() && migration.type() == MigrationType.QUICK)
                .map(_ -> state.vm(vm).spec().policy().priority() <= VmSpec.LOW
                        ? "a drain moves low-priority roles by quick migration"
                        : "the drain moved it by quick migration");
    }

    /// @param event what came between the two
    static List<GuestInterrupted> interrupted(FabricState before, FabricState after, String event) {
        List<GuestInterrupted> interrupted = new ArrayList<>();
        if (before.residents() != after.residents() || before.hosts() != after.hosts()) {
            Rows<Vm> earlier = before.residents().rows();
            for (Vm vm : after.vms()) {
                int index = vm.id().index();
                if (!answers(after, vm)
                        && index < earlier.all().size()
                        && !earlier.removed().contains(index)) {
                    Vm was = earlier.all().get(index);
                    if (was.id().equals(vm.id()) && answers(before, was)) {
                        interrupted.add(new GuestInterrupted(was.id(), was.owner(), event));
                    }
                }
            }
        }
        return interrupted;
    }
}
