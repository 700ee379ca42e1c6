package io.faultline.grading;

import io.faultline.fabric.Rows;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.lab.view.GuestInterrupted;
import io.faultline.lab.view.LabView;
import java.util.ArrayList;
import java.util.List;

/// Whether guests answer: their VM runs and has booted, and so does its host. The blackout of a live migration is too
/// short for anybody to notice.
final class Guests {
    private Guests() {}

    static boolean answers(FabricState state, Vm vm) {
        return LabView.isOnline(state, vm);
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
