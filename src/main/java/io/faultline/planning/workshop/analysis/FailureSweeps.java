package io.faultline.planning.workshop.analysis;

import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.coordination.gate.SteppedWork;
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
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Runs one failure sweep per subject, however many pages show it. All sweeps take turns in the [WorkGate]; a
/// failure that a group is waiting to watch goes first. A sweep that nobody waits for is paused. Thread-safe.
@Component
public final class FailureSweeps {

    public static final int MOST_KEPT = 32;

    private static final int MOST_KEPT_VMS = 60_000;
    private static final int MOST_PLAYBACKS = 256;
    private static final Logger LOG = LoggerFactory.getLogger(FailureSweeps.class);

    private final WorkGate gate;

    /// The least recently used first.
    private final SequencedMap<AnalysisSubject, SweepJob> jobs = new LinkedHashMap<>(16, 0.75f, true);

    private final Set<Subscription> subscriptions = new LinkedHashSet<>();
    private final SequencedMap<Instant, Instant> playbackStarts = new LinkedHashMap<>();
    private final Map<SweepJob, SteppedWork> active = new HashMap<>();
    private int turn;

    public FailureSweeps(WorkGate gate) {
        this.gate = gate;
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
        subscription.busy.ifPresent(future::completeExceptionally);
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

    private static boolean hasAny(Environment environment, Set<InventoryVm> vms) {
        return environment.placedVms().stream().anyMatch(vm -> vms.contains(vm.source()));
    }

    private void forgetIf(Predicate<Environment> deleted) {
        List<Subscription> ended;
        synchronized (this) {
            jobs.keySet().removeIf(subject -> deleted.test(subject.environment()));
            ended = subscriptions.stream()
                    .filter(one -> !jobs.containsValue(one.job))
                    .toList();
            ended.forEach(one -> one.refuse("The inventory was deleted."));
        }
        tell(ended);
    }

    /// Follows a sweep until the subscription is cancelled.
    ///
    /// @param all      whether to simulate every failure, or only those that are requested
    /// @param listener is called from another thread after each result
    public synchronized Subscription subscribe(
            WorkRequest request, AnalysisSubject subject, boolean all, Consumer<SweepProgress> listener) {
        var subscription = new Subscription(request, jobs.computeIfAbsent(subject, SweepJob::new), all, listener);
        subscriptions.add(subscription);
        start(subscription);
        evict();
        return subscription;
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

    private List<SweepJob> jobsOf(Predicate<Subscription> selected) {
        return subscriptions.stream()
                .filter(selected)
                .map(one -> one.job)
                .distinct()
                .toList();
    }

    private void evict() {
        List<SweepJob> shown = jobsOf(_ -> true);
        long vms = jobs.keySet().stream().mapToLong(AnalysisSubject::vmCount).sum();
        Iterator<SweepJob> oldestFirst = jobs.values().iterator();
        while (oldestFirst.hasNext() && (jobs.size() > MOST_KEPT || vms > MOST_KEPT_VMS)) {
            SweepJob job = oldestFirst.next();
            if (!shown.contains(job)) {
                vms -= job.subject().vmCount();
                oldestFirst.remove();
            }
        }
    }

    private void start(Subscription subscription) {
        SweepJob job = subscription.job;
        if (subscriptions.contains(subscription) && subscription.isWaiting() && !active.containsKey(job)) {
            try {
                active.put(
                        job,
                        gate.submitSteps(subscription.workRequest, () -> step(job), failure -> fail(job, failure)));
            } catch (ServerBusyException refused) {
                subscription.busy = Optional.of(refused);
                subscriptions.remove(subscription);
            }
        }
    }

    /// Gives up the slot of a sweep that nobody waits for.
    private synchronized void pauseIfUnwanted(SweepJob job) {
        if (subscribersOf(job).stream().noneMatch(Subscription::isWaiting)) {
            Optional.ofNullable(active.remove(job)).ifPresent(SteppedWork::cancel);
        }
    }

    private void fail(SweepJob job, Throwable failure) {
        job.abandon(SimulationFailures.explain(failure));
        pauseIfUnwanted(job);
        tell(subscribersOf(job));
    }

    /// Advances a sweep, or in its turn one that a group is waiting to watch.
    private boolean step(SweepJob own) {
        SweepJob job;
        Optional<SingleFailure> preferred;
        synchronized (this) {
            List<SweepJob> urgent = jobsOf(one -> one.isWaiting() && !one.all);
            List<SweepJob> waiting = urgent.isEmpty() ? List.of(own) : urgent;
            turn = (turn + 1) % waiting.size();
            job = waiting.get(turn);
            preferred = subscriptions.stream()
                    .filter(one -> job.equals(one.job))
                    .flatMap(one -> one.openRequest().stream())
                    .findFirst();
        }
        SweepProgress before = job.progress();
        job.advance(preferred);
        pauseIfUnwanted(job);
        if (!job.progress().equals(before)) {
            tell(subscribersOf(job));
        }
        return true;
    }

    private synchronized List<Subscription> subscribersOf(SweepJob job) {
        return subscriptions.stream().filter(one -> job.equals(one.job)).toList();
    }

    /// A page that fails must not stop the simulation that others share.
    private static void tell(List<Subscription> changed) {
        for (Subscription subscription : changed) {
            try {
                subscription.listener.accept(subscription.progress());
            } catch (RuntimeException | Error fault) {
                LOG.warn("A page could not show the progress of a failure sweep", SweepJob.withoutMessage(fault));
            }
        }
    }

    /// One page's interest in a sweep.
    public final class Subscription {
        private final WorkRequest workRequest;

        private final SweepJob job;
        private final boolean all;
        private final Consumer<SweepProgress> listener;
        private Optional<SingleFailure> requested = Optional.empty();
        private volatile Optional<String> refusal = Optional.empty();
        private volatile Optional<ServerBusyException> busy = Optional.empty();

        private Subscription(WorkRequest workRequest, SweepJob job, boolean all, Consumer<SweepProgress> listener) {
            this.workRequest = workRequest;
            this.job = job;
            this.all = all;
            this.listener = listener;
        }

        public SweepProgress progress() {
            SweepProgress progress = job.progress();
            return refusal.map(progress::stopped).orElse(progress);
        }

        /// Returns whether the server was too busy, so that a new subscription may succeed.
        public boolean canRetry() {
            return busy.isPresent();
        }

        /// Asks for one of the sweep's failures ahead of the others.
        public void request(SingleFailure failure) {
            synchronized (FailureSweeps.this) {
                requested = Optional.of(failure);
                start(this);
            }
        }

        public void cancel() {
            synchronized (FailureSweeps.this) {
                subscriptions.remove(this);
                pauseIfUnwanted(job);
                evict();
            }
        }

        private void refuse(String reason) {
            refusal = Optional.of(reason);
            subscriptions.remove(this);
            pauseIfUnwanted(job);
        }

        private Optional<SingleFailure> openRequest() {
            return requested.filter(failure -> job.progress().result(failure).isEmpty());
        }

        private boolean isWaiting() {
            SweepProgress progress = job.progress();
            return !progress.isFinished()
                    && (all || !progress.isPrepared() || openRequest().isPresent());
        }
    }
}
