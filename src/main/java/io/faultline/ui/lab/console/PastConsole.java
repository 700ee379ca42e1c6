package io.faultline.ui.lab.console;

import static io.faultline.workbench.model.CommandLine.firstOfEachInput;

import io.faultline.ui.fabric.CommandLine;
import io.faultline.ui.fabric.view.ConsoleView;
import io.faultline.ui.fabric.view.EntryView;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.lab.pane.SimulatorOnly;
import io.faultline.ui.lab.words.Moments;
import java.time.LocalTime;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The lines that had been given by then, without what came back: that was not kept.
public final class PastConsole implements Pane {
    private final CommandLine console = new CommandLine();
    private final LocalTime startsAt;

    public PastConsole(LocalTime startsAt) {
        this.startsAt = startsAt;
    }

    public CommandLine component() {
        return console;
    }

    @Override
    public void show(Glance glance) {
        SortedMap<Long, EntryView> entries = new TreeMap<>();
        for (var line : firstOfEachInput(glance.given().values())) {
            String text = line.typed().isEmpty() ? line.text() : line.typed();
            String when = Moments.timeOfDay(line.at(), startsAt);
            entries.put(
                    (long) line.number(),
                    EntryView.line(
                            text,
                            line.byLab()
                                    ? when + ", run by the lab scenario"
                                    : line.prepared() ? when + ", run to prepare the rehearsal" : when,
                            SimulatorOnly.isUsedIn(text)));
        }
        console.show(new ConsoleView(Prompts.of(glance.view().state()), true, null, List.of(), entries));
    }
}
