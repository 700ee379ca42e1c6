package io.faultline.ui.advisor.simulation;

import io.faultline.kernel.SimTime;
import io.faultline.planning.simulation.Fabric;
import io.faultline.planning.simulation.Outcome;
import io.faultline.ui.shell.Visitor;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.sandbox.Prepared;

/// Opens a run on a free bench, for whoever may have one.
public record RunPlayer(Workbench workbench, Visitor visitor) {

    boolean isAllowed() {
        return visitor.isIn();
    }

    /// @param at where the clock of the bench stands; what came later is not typed
    void open(String title, Fabric fabric, Outcome run, SimTime at) {
        var lines = run.done().stream()
                .filter(line -> !line.at().isAfter(at))
                .map(line -> new Prepared.Line(line.at(), line.text()))
                .toList();
        var prepared = new Prepared(title, fabric.text(), lines, at);
        new RunReplayDialog().start(() -> workbench.open(prepared));
    }
}
