package io.faultline.rehearsal.health;

import io.faultline.blueprint.ScriptLine;
import io.faultline.blueprint.Wait;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.task.ScheduledTask;
import io.faultline.kernel.Snapshot;
import java.time.Duration;
import java.util.List;

/// Runs the scheduled tasks that a learner leaves behind, so that the health check sees what they do.
final class ScheduledRuns {

    private ScheduledRuns() {}

    /// Returns the simulation after each new daily task has run once, or after an hour if none is daily.
    ///
    /// @param disks receives the events of that time
    static Snapshot<FabricState> after(
            FabricState start, Snapshot<FabricState> now, DiskHistory disks, TestConsole console, long eventLimit) {
        List<ScheduledTask> added = now.state().maintenance().tasks().all().stream()
                .filter(task -> !start.maintenance().tasks().all().contains(task))
                .toList();
        if (added.isEmpty()) {
            return now;
        }
        Duration wait = Duration.ofHours(added.stream().anyMatch(task -> task.at() != null) ? 25 : 1);
        ForkBudget.Fork fork = new ForkBudget(eventLimit).fork(now);
        fork.open(console, (entry, state) -> disks.accept(entry.event(), state))
                .accept(new ScriptLine("", 0, "", new Wait.Until(fork.now().plus(wait)), ""));
        return fork.snapshot();
    }
}
