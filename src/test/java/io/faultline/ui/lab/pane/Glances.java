package io.faultline.ui.lab.pane;

import io.faultline.pool.SpeedHistory;
import io.faultline.testing.Story;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Pace;
import java.util.List;
import java.util.Optional;

/// What a screen would know of a story.
public final class Glances {
    private Glances() {}

    public static Glance of(Story story) {
        return Glance.after(null, view(story));
    }

    /// The next view after one that is known: only what is new.
    public static Glance later(Glance before, BenchView whole) {
        long seen = before.events().isEmpty() ? 0 : before.events().getLast().seq();
        return Glance.after(
                before,
                new BenchView(
                        whole.attempt(),
                        before.view().seq() + 1,
                        false,
                        whole.now(),
                        whole.pace(),
                        whole.state(),
                        whole.newEvents().stream().filter(e -> e.seq() > seen).toList(),
                        whole.pending(),
                        whole.nextFault(),
                        whole.flows(),
                        whole.speeds(),
                        whole.sheet(),
                        whole.notices(),
                        whole.newCommands(),
                        whole.newConsole(),
                        whole.outages()));
    }

    public static BenchView view(Story story) {
        var simulation = story.simulation();
        return new BenchView(
                new AttemptId(1),
                1,
                true,
                simulation.now(),
                Pace.START,
                simulation.state(),
                simulation.history().since(0),
                simulation.pending(),
                Optional.empty(),
                simulation.flows(),
                SpeedHistory.begun(simulation.state()),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                story.outages());
    }
}
