package io.faultline.ui.lab.tour;

import io.faultline.kernel.SimTime;
import io.faultline.ui.fabric.view.MapView;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.TrySummary.Availability;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// One moment of a chapter: the map, and the readings beside it.
record Frame(MapView map, List<Reading> readings) {

    /// A value with a label.
    ///
    /// @param marks the symbols in front of the value
    record Reading(String label, List<Mark> marks, String value) {}

    static Frame of(BenchView view, Availability vm, SimTime chapterStart, Set<MapTerm> terms) {
        List<Reading> readings = new ArrayList<>();
        readings.add(users(vm));
        readings.add(
                new Reading("Simulated time (sped up)", List.of(), SceneFigures.between(chapterStart, view.now())));
        return new Frame(TourMap.of(view, terms), List.copyOf(readings));
    }

    private static Reading users(Availability vm) {
        String label = "The users of " + Chapter.VM;
        if (!vm.isStillOffline()) {
            return new Reading(label, List.of(Mark.RUNNING), "Can work");
        }
        var outage = vm.outages().getLast();
        return new Reading(
                label, List.of(Mark.DOWN), "Offline for " + SceneFigures.between(outage.from(), outage.to()));
    }
}
