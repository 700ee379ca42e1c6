package io.faultline.ui.lab;

import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.TaughtCommand;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.library.Labs;
import io.faultline.workbench.model.Restrictions;
import io.faultline.workbench.model.Task;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Decides whether an attempt has **Commands so far**, and which commands it lists.
@NullMarked
record CommandsSoFarOffer(Workbench workbench, Labs labs) {

    void addTo(BenchFace bench) {
        Attempt attempt = bench.attempt();
        attempt.lab()
                .filter(lab -> lab.hasFabric() && !labs.course().isEmpty())
                .filter(_ -> attempt.mode() != Mode.EXAM
                        || workbench.restrictions().references().isEmpty())
                .map(Lab::id)
                .ifPresent(id -> bench.offerCommands(() -> taughtCommands(id, attempt.mode())));
    }

    /// Leaves out the commands of labs that an exam withholds.
    private List<TaughtCommand> taughtCommands(String id, Mode mode) {
        Restrictions restrictions = workbench.restrictions();
        return TaughtCommand.of(
                labs.course().unitsUpTo(id).stream()
                        .filter(unit -> unit.lab().stream()
                                .allMatch(lab -> lab.equals(id)
                                        ? mode != Mode.EXAM
                                        : restrictions
                                                .ofPractice(new Task.OfLab(lab))
                                                .isEmpty()))
                        .toList(),
                labs::lab);
    }
}
