package io.faultline.workbench;

import io.faultline.kernel.SimTime;
import io.faultline.lab.Mode;
import io.faultline.workbench.live.ConsoleLog;
import io.faultline.workbench.live.LiveAttempt;
import io.faultline.workbench.live.Surroundings;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.AttemptTry;
import io.faultline.workbench.model.Beginning;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.Opening;
import io.faultline.workbench.model.RetryPoint;
import io.faultline.workbench.model.RetryRefusedException;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.replay.Branch;
import io.faultline.workbench.store.AttemptLease;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

/// Starts new tries. The caller has checked whose attempt it is.
final class Retries {
    static final int MOST_TRIES = 100;

    private final OpenAttempts attempts;
    private final Surroundings around;
    private final Givens givens;
    private final Executor executor;

    /// @param executor replays and stores the new try, which must not hold up the thread that commits journals
    Retries(OpenAttempts attempts, Surroundings around, Givens givens, Executor executor) {
        this.attempts = attempts;
        this.around = around;
        this.givens = givens;
        this.executor = executor;
    }

    /// Returns why none of the tries can be retried, if so.
    Optional<String> refusal(List<AttemptTry> tries) {
        Opening current = around.attempts().find(tries.getLast().id()).orElseThrow();
        if (current.task() instanceof Task.OfLab && current.mode() != Mode.GUIDED && current.mode() != Mode.ASSISTED) {
            return Optional.of("Retries are available in guided and assisted labs and in the sandbox.");
        }
        if (current.closure().isPresent()) {
            return Optional.of("This attempt is closed.");
        }
        Optional<String> restricted =
                attempts.monitor().policy().accessTo(current).refusal();
        if (restricted.isPresent()) {
            return restricted;
        }
        if (current.handedIn().isPresent() && isAssigned(current.id())) {
            return Optional.of("This assignment attempt has been submitted.");
        }
        return tries.size() >= MOST_TRIES
                ? Optional.of("An attempt can have at most " + MOST_TRIES + " tries. Start a new one.")
                : Optional.empty();
    }

    private boolean isAssigned(AttemptId id) {
        return !givens.of(List.of(id)).isEmpty();
    }

    /// Replaces the current try by one that branches off from `source`.
    ///
    /// @return completed once the new try is stored, or with a [RetryRefusedException]
    CompletableFuture<AttemptId> start(Opening source, RetryPoint point) {
        List<AttemptTry> tries = around.attempts().retries().triesOf(source.id());
        Optional<String> refusal = refusal(tries);
        Optional<LiveAttempt> current = attempts.find(tries.getLast().id());
        // Loading the source brings its journal up to the current simulator.
        if (refusal.isPresent()
                || current.isEmpty()
                || attempts.find(source.id()).isEmpty()) {
            return CompletableFuture.failedFuture(new RetryRefusedException(refusal.orElse("This attempt is closed.")));
        }
        LiveAttempt live = current.get();
        return live.replace()
                .thenApplyAsync(
                        knowledge -> {
                            try {
                                AttemptId retry = branch(tries, source, live, point, knowledge);
                                live.confirmReplaced();
                                return retry;
                            } catch (RuntimeException | Error failure) {
                                live.reinstate();
                                throw failure;
                            }
                        },
                        executor);
    }

    private AttemptId branch(
            List<AttemptTry> tries, Opening source, LiveAttempt current, RetryPoint point, Branch.Knowledge knowledge) {
        Beginning beginning = current.beginning();
        // It may have been submitted since the first check. Now that it is read-only, that cannot change.
        refusal(tries).ifPresent(reason -> {
            throw new RetryRefusedException(reason);
        });
        Branch branch = Branch.of(around.replay(), beginning, around.lines().written(source.id()), point, knowledge);
        List<ConsoleEntry> typed = branch.lines().isEmpty()
                ? List.of()
                : consoleOf(branch, around.lines().typed(source.id(), ConsoleLog.KEPT));
        return new SeededAttempt(beginning, branch.run(), branch.lines(), branch.stretches(), typed)
                .open(source.owner(), source.openedAt(), attempts, around, retry -> {
                    // A server that takes the current try over later must find it replaced.
                    Optional<AttemptLease> lease = current.lease();
                    if (lease.isEmpty()
                            || !around.leases().fence(List.of(lease.get())).isEmpty()) {
                        throw new RetryRefusedException(
                                "The attempt has just been opened in another window. Try again.");
                    }
                    around.attempts()
                            .retries()
                            .add(tries, source.id(), retry, branch.run().now());
                    givens.replace(tries.getLast().id(), retry);
                });
    }

    /// Of the entries at the time of the branch, keeps those up to the last one that issued a copied command.
    private static List<ConsoleEntry> consoleOf(Branch branch, List<ConsoleEntry> all) {
        SimTime now = branch.run().now();
        int kept =
                (int) all.stream().takeWhile(entry -> now.isAfter(entry.at())).count();
        List<String> inputs = branch.lines().stream()
                .filter(line ->
                        line.kind() == JournalLine.Kind.COMMAND && line.at().equals(now))
                .map(JournalLine::typed)
                .filter(input -> !input.isEmpty())
                .distinct()
                .toList();
        for (String input : inputs) {
            kept = IntStream.range(kept, all.size())
                    .filter(index -> all.get(index).at().equals(now)
                            && all.get(index).typed().contains(input))
                    .map(index -> index + 1)
                    .findFirst()
                    .orElse(kept);
        }
        return all.subList(0, kept);
    }
}
