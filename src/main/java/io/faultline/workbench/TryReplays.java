package io.faultline.workbench;

import io.faultline.account.person.PersonId;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkOwner;
import io.faultline.coordination.gate.WorkPriority;
import io.faultline.coordination.gate.WorkRequest;
import io.faultline.workbench.live.Surroundings;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.TrySummary;
import io.faultline.workbench.replay.TryMeter;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Passes the replays that retries and their comparison need through the [WorkGate].
record TryReplays(OpenAttempts attempts, Surroundings around, WorkGate gate) {

    /// Runs a task that reports its own failure. It is never refused.
    void runRetry(Runnable task) {
        var request = new WorkRequest(WorkKind.RETRY, WorkOwner.SERVER, WorkPriority.OPEN_ATTEMPT);
        var _ = gate.submit(request, _ -> {
            task.run();
            return true;
        });
    }

    CompletableFuture<Optional<TrySummary>> summarize(PersonId viewer, AttemptId id) {
        return gate.submit(
                WorkRequest.of(WorkKind.TRY_COMPARISON, WorkOwner.account(viewer)),
                _ -> attempts.find(id)
                        .map(live -> TryMeter.summarize(
                                around.replay(),
                                live.beginning(),
                                around.lines().written(id))));
    }
}
