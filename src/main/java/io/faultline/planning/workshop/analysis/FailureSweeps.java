package io.faultline.planning.workshop.analysis;

import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkRequest;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.result.current.PlacedVm;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Keeps one failure sweep per subject, however many pages show it. The [SimulationQueue] runs them. Thread-safe.
@Component
public final class FailureSweeps {

    public static final int MOST_KEPT = 32;

    private static final int MOST_KEPT_VMS = 60_000;
    private static final int MOST_PLAYBACKS = 256;

    private final SimulationQueue queue;

    /// The least recently used first.
    private final SequencedMap<AnalysisSubject, SweepJob> jobs = new LinkedHashMap<>(16, 0.75f, true);

    private final SequencedMap<Instant, Instant> playbackStarts = new LinkedHashMap<>();

    public FailureSweeps(SimulationQueue queue) {
        this.queue = queue;
    }

    /// Returns the results in the order of [FailureSweep#failures()]. Cancelling the future withdraws the request.
    ///
    /// It fails with a [ServerBusyException], or with a [ProblemException] if there can be no results.
    /// That message is for the page, and may quote the inventory, so it must not be logged.
    public CompletableFuture<List<FailureResult>> results(AnalysisSubject subject) {
        return results(WorkGate.nestedRequest(WorkKind.FAILURE_SWEEP), subject, _ -> {});
    }

    /// @param listener receives the progress so far, and then that after each result
    CompletableFuture<List<FailureResult>> results(
            WorkRequest request, AnalysisSubject subject, Consumer<SweepProgress> listener) {
        var future = new CompletableFuture<List<FailureResult>>();
        Consumer<SweepProgress> update = listener.andThen(progress -> complete(future, progress));
        Subscription subscription = subscribe(request, subject, true, update);
        subscription.queued.refusal().ifPresent(future::completeExceptionally);
        var _ = future.whenComplete((_, _) -> subscription.cancel());
        update.accept(subscription.progress());
        return future;
    }

    private static void complete(CompletableFuture<List<FailureResult>> future, SweepProgress progress) {
        if (progress.problem().isPresent()) {
            future.completeExceptionally(ProblemException.of(
                    Problem.at("the simulation", 0, "", progress.problem().get())));
        } else if (progress.isFinished()) {
            future.complete(progress.completeResults());
        }
    }

    /// Returns the results of a complete sweep, or else none. It starts no work.
    synchronized List<FailureResult> finishedResults(AnalysisSubject subject) {
        return Optional.ofNullable(jobs.get(subject))
                .map(job -> job.progress().completeResults())
                .orElse(List.of());
    }

    /// Stops and drops the sweeps of an environment, also those with other answers, tiers or designs.
    public void forget(Environment environment) {
        Set<InventoryVm> vms =
                environment.placedVms().stream().map(PlacedVm::source).collect(Collectors.toSet());
        forgetIf(other -> other.equals(environment) || hasAny(other, vms));
    }

    /// Stops and drops the sweeps of every cluster of an inventory.
    public void forget(Inventory inventory) {
        Set<InventoryVm> vms = Set.copyOf(inventory.vms());
        Set<InventoryHost> hosts = Set.copyOf(inventory.hosts());
        forgetIf(other -> other.vms().isEmpty()
                ? other.hosts().stream().anyMatch(host -> hosts.contains(host.source()))
                : hasAny(other, vms));
    }

    /// Drops all sweeps, including those of a deleted inventory's earlier revisions. Pages that show one keep it.
    public synchronized void forgetInventories() {
        jobs.clear();
    }

    private static boolean hasAny(Environment environment, Set<InventoryVm> vms) {
        return environment.placedVms().stream().anyMatch(vm -> vms.contains(vm.source()));
    }

    private void forgetIf(Predicate<Environment> deleted) {
        List<SweepJob> dropped;
        synchronized (this) {
            dropped = jobs.values().stream()
                    .filter(job -> deleted.test(job.subject().environment()))
                    .toList();
            jobs.values().removeAll(dropped);
        }
        dropped.forEach(job -> queue.stop(job, "The inventory was deleted."));
    }

    /// Follows a sweep until the subscription is cancelled.
    ///
    /// @param all      whether to simulate every failure, or only those that are requested
    /// @param listener is called from another thread after each result
    public synchronized Subscription subscribe(
            WorkRequest request, AnalysisSubject subject, boolean all, Consumer<SweepProgress> listener) {
        SweepJob job = jobs.computeIfAbsent(subject, SweepJob::new);
        var queued = queue.subscribe(
                job, request, new SweepJob.Focus(all, Optional.empty()), own -> listener.accept(progress(job, own)));
        evict();
        return new Subscription(job, all, queued);
    }

    /// Returns when the playback of a failure starts for all viewers on this server, which is what the first
    /// of them proposes. With a start shared by all servers, viewers on a slower one would miss the beginning.
    public synchronized Instant playbackStart(Instant injectedAt, Instant proposed) {
        Instant start = playbackStarts.computeIfAbsent(injectedAt, _ -> proposed);
        if (playbackStarts.size() > MOST_PLAYBACKS) {
            playbackStarts.pollFirstEntry();
        }
        return start;
    }

    private synchronized void evict() {
        long vms = jobs.keySet().stream().mapToLong(AnalysisSubject::vmCount).sum();
        Iterator<SweepJob> oldestFirst = jobs.values().iterator();
        while (oldestFirst.hasNext() && (jobs.size() > MOST_KEPT || vms > MOST_KEPT_VMS)) {
            SweepJob job = oldestFirst.next();
            if (!queue.hasPages(job)) {
                vms -= job.subject().vmCount();
                oldestFirst.remove();
            }
        }
    }

    private static SweepProgress progress(SweepJob job, SimulationQueue.Subscription<SweepJob.Focus> queued) {
        SweepProgress progress = job.progress();
        return queued.failure().map(progress::stopped).orElse(progress);
    }

    /// One page's interest in a sweep.
    public final class Subscription {
        private final SweepJob job;
        private final boolean all;
        private final SimulationQueue.Subscription<SweepJob.Focus> queued;

        private Subscription(SweepJob job, boolean all, SimulationQueue.Subscription<SweepJob.Focus> queued) {
            this.job = job;
            this.all = all;
            this.queued = queued;
        }

        public SweepProgress progress() {
            return FailureSweeps.progress(job, queued);
        }

        /// Returns whether the server was too busy, so that a new subscription may succeed.
        public boolean canRetry() {
            return queued.refusal().isPresent();
        }

        /// Asks for one of the sweep's failures ahead of the others.
        public void request(SingleFailure failure) {
            queued.focusOn(new SweepJob.Focus(all, Optional.of(failure)));
        }

        public void cancel() {
            queued.cancel();
            evict();
        }
    }
}
