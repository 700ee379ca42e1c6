package io.faultline.workbench;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForSignedIn;
import io.faultline.account.person.PersonId;
import io.faultline.blueprint.edit.InvalidEditException;
import io.faultline.coordination.gate.BudgetExceededException;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkOwner;
import io.faultline.coordination.gate.WorkRequest;
import io.faultline.workbench.live.Surroundings;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.sandbox.SandboxHistory;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.stereotype.Service;

/// Starts an edited environment with the commands of its earlier sandbox.
@Service
public class SandboxReplays {

    private final Workbench workbench;
    private final SavedEnvironments environments;
    private final OpenAttempts attempts;
    private final Surroundings around;

    private final WorkGate gate;
    private final CurrentPerson current;

    SandboxReplays(
            Workbench workbench,
            SavedEnvironments environments,
            OpenAttempts attempts,
            Surroundings around,
            WorkGate gate,
            CurrentPerson current) {
        this.gate = gate;
        this.current = current;
        this.workbench = workbench;
        this.environments = environments;
        this.attempts = attempts;
        this.around = around;
    }

    /// Returns how many commands have been run to change a sandbox.
    @ForSignedIn
    public int countCommands(AttemptId sandbox) {
        SandboxHistory history = workbench.sandboxHistory(sandbox).get();
        return history.commands(SandboxHistory.Position.START, history.end()).size();
    }

    /// Runs the commands of the earlier sandbox on an environment, at their original simulated times.
    ///
    /// @return completed with an [InvalidEditException] if that takes too long
    /// @throws InvalidEditException if there is no earlier sandbox
    @ForSignedIn
    public CompletableFuture<SandboxReplay> run(SavedEnvironments.Stored environment, SandboxReplay.Progress progress) {
        var earlier = environments
                .findEarlierSandbox(environment.id())
                .orElseThrow(() -> new InvalidEditException(
                        "This environment was started, changed or deleted in another tab. Reload the page."));
        Supplier<SandboxHistory> history = workbench.sandboxHistory(earlier.id());
        var request = WorkRequest.of(
                WorkKind.COMMAND_REPLAY, WorkOwner.account(current.require().id()));
        return gate.submit(request, permit -> {
            try {
                return new SandboxReplay(around.replay(), environment.document(), history.get(), (done, total) -> {
                    permit.checkpoint();
                    progress.report(done, total);
                });
            } catch (BudgetExceededException exceeded) {
                throw new InvalidEditException(exceeded.getMessage() + " Start without the commands, or use"
                        + " Download with commands in the earlier sandbox and shorten the file.");
            }
        });
    }

    /// Stores a replay as a new sandbox with a running clock. Call this at most once for a replay.
    ///
    /// @throws io.faultline.workbench.model.RestrictedException if an exam closes the sandbox
    @ForSignedIn
    public AttemptId start(SandboxReplay replay) {
        PersonId owner = workbench.newSandboxOwner();
        return environments.start(
                replay.document(),
                title -> replay.toAttempt(title).open(owner, around.wall().instant(), attempts, around, _ -> {}));
    }
}
