package io.faultline.workbench;

import io.faultline.account.access.ForSignedIn;
import io.faultline.account.person.PersonId;
import io.faultline.blueprint.edit.InvalidEditException;
import io.faultline.workbench.live.Surroundings;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.SandboxHistory;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.stereotype.Service;

/// Starts an edited environment with the commands of its earlier sandbox.
@Service
public class SandboxReplays {
    private static final Duration TIME_LIMIT = Duration.ofSeconds(60);
    private static final int MAX_WAITING = 30;

    private final Workbench workbench;
    private final SavedEnvironments environments;
    private final OpenAttempts attempts;
    private final Surroundings around;

    /// A replay uses a whole core, so they run one after the other.
    private final ThreadPoolExecutor executor = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING),
            Thread.ofPlatform().daemon().name("command-replay").factory());

    SandboxReplays(Workbench workbench, SavedEnvironments environments, OpenAttempts attempts, Surroundings around) {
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
    /// @throws InvalidEditException if there is no earlier sandbox, or too many replays are waiting
    @ForSignedIn
    public CompletableFuture<SandboxReplay> run(SavedEnvironments.Stored environment, SandboxReplay.Progress progress) {
        var earlier = environments
                .findEarlierSandbox(environment.id())
                .orElseThrow(() -> new InvalidEditException(
                        "This environment was started, changed or deleted in another tab. Reload the page."));
        Supplier<SandboxHistory> history = workbench.sandboxHistory(earlier.id());
        try {
            return CompletableFuture.supplyAsync(
                    () -> new SandboxReplay(
                            around.replay(), environment.document(), history.get(), withTimeLimit(progress)),
                    executor);
        } catch (RejectedExecutionException _) {
            throw new InvalidEditException("The server is starting other environments. Try again in a minute.");
        }
    }

    private SandboxReplay.Progress withTimeLimit(SandboxReplay.Progress progress) {
        long deadline = around.wall().nanos() + TIME_LIMIT.toNanos();
        return (done, total) -> {
            if (around.wall().nanos() > deadline) {
                throw new InvalidEditException("The commands take more than " + TIME_LIMIT.toSeconds()
                        + " seconds to run. Start without them, or use Download with commands in the earlier sandbox"
                        + " and shorten the file.");
            }
            progress.report(done, total);
        };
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
