package io.faultline.planning.workshop.analysis;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.coordination.gate.SteppedWork;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkRequest;
import io.faultline.coordination.gate.WorkSteps;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Runs one [ScenarioAnalysis] per scenario, however many pages show it. The [WorkGate] decides when each
/// runs. An analysis that no page waits for is paused. Thread-safe.
///
/// ```
/// IDLE ──first page──► WAITING ──free slot──► RUNNING ──last run──► finished
///   ▲──────────────── last page leaves ──────────┘
/// ```
@Component
public final class AnalysisQueue {

    private static final int MOST_KEPT = 64;
    private static final int MOST_KEPT_VMS = 60_000;
    private static final long NOTIFY_NANOS = 300_000_000L;
    private static final Logger LOG = LoggerFactory.getLogger(AnalysisQueue.class);

    /// Why a page has no finished simulation yet.
    public enum Status {
        WAITING,
        RUNNING,
        FINISHED,
        /// The gate has refused it, and a later subscription may succeed.
        SERVER_BUSY,
        /// The simulation has stopped; [Subscription#failure()] says why.
        FAILED
    }

    /// The advisor is compared by identity: new rules make a new analysis.
    private record Key(Advisor advisor, Scenario scenario) {}

    private final WorkGate gate;
    private final SequencedMap<Key, Job> jobs = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Job, SteppedWork> active = new LinkedHashMap<>();

    public AnalysisQueue(WorkGate gate) {
        this.gate = gate;
    }

    WorkGate gate() {
        return gate;
    }

    /// Returns the shared analysis of a scenario, without starting its simulation.
    /// It blocks during the assessment, so pages call it in a [BackgroundCalculation].
    ///
    /// @param progress can cancel the assessment
    /// @throws ServerBusyException if the scenario is new and the gate refuses its assessment
    public Job open(Advisor advisor, Scenario scenario, CalculationProgress progress) {
        Job job;
        synchronized (this) {
            job = jobs.computeIfAbsent(
                    new Key(advisor, scenario), _ -> new Job(new ScenarioAnalysis(advisor, scenario, gate)));
        }
        int vms = scenario.actual().vms().size();
        try {
            vms = job.analysis.assessment(progress).recommended().design().vms().size();
            return job;
        } finally {
            synchronized (this) {
                job.vms = vms;
                evict();
            }
        }
    }

    /// Forgets the analyses that were used least recently. Pages that still show one keep it.
    private void evict() {
        long vms = jobs.values().stream().mapToLong(job -> job.vms).sum();
        Iterator<Job> oldestFirst = jobs.values().iterator();
        while (oldestFirst.hasNext() && jobs.size() > 1 && (jobs.size() > MOST_KEPT || vms > MOST_KEPT_VMS)) {
            Job job = oldestFirst.next();
            if (!active.containsKey(job)) {
                vms -= job.vms;
                oldestFirst.remove();
            }
        }
    }

    /// A page that fails must not stop the simulation that others share.
    private static void notifyPages(List<Job> changed) {
        for (Job job : changed) {
            for (Subscription subscription : job.subscriptions) {
                try {
                    subscription.listener.run();
                } catch (RuntimeException | Error fault) {
                    LOG.warn("A page could not show the progress of a simulation", fault);
                }
            }
        }
    }

    /// One scenario in the queue.
    public final class Job {

        private final ScenarioAnalysis analysis;
        private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
        private int vms;
        private long notified;

        private Job(ScenarioAnalysis analysis) {
            this.analysis = analysis;
        }

        public ScenarioAnalysis analysis() {
            return analysis;
        }

        /// Asks for the simulation. Joining one that is already waiting or running is never refused.
        ///
        /// @param listener is called from another thread when there is progress
        public Subscription subscribe(WorkRequest request, Runnable listener) {
            Subscription subscription = new Subscription(this, listener);
            synchronized (AnalysisQueue.this) {
                try {
                    if (!active.containsKey(this) && !analysis.isFinished()) {
                        active.put(this, gate.submitSteps(request, new Steps(), this::fail));
                    }
                    subscriptions.add(subscription);
                } catch (ServerBusyException busy) {
                    subscription.refusal = Status.SERVER_BUSY;
                }
            }
            return subscription;
        }

        private void stop() {
            synchronized (AnalysisQueue.this) {
                Optional.ofNullable(active.remove(this)).ifPresent(SteppedWork::cancel);
            }
        }

        private void fail(Throwable failure) {
            String reason = SimulationFailures.explain(failure);
            synchronized (AnalysisQueue.this) {
                stop();
                subscriptions.forEach(subscription -> {
                    subscription.refusal = Status.FAILED;
                    subscription.failure = reason;
                });
            }
            notifyPages(List.of(this));
        }

        private final class Steps implements WorkSteps {

            @Override
            public boolean next() {
                ScenarioAnalysis.Progress before = analysis.progress();
                analysis.step();
                if (analysis.isFinished()) {
                    stop();
                }
                ScenarioAnalysis.Progress after = analysis.progress();
                boolean milestone = after.proofs().size() + after.thresholds().size()
                        > before.proofs().size() + before.thresholds().size();
                if (milestone || System.nanoTime() - notified > NOTIFY_NANOS) {
                    notified = System.nanoTime();
                    notifyPages(List.of(Job.this));
                }
                return !analysis.isFinished();
            }

            /// Tells the other pages that the queue has moved.
            @Override
            public void close() {
                List<Job> others;
                synchronized (AnalysisQueue.this) {
                    others = List.copyOf(active.keySet());
                }
                notifyPages(others);
            }
        }
    }

    /// One page's interest in a job.
    public final class Subscription {

        private final Job job;
        private final Runnable listener;
        private @Nullable Status refusal;
        private volatile String failure = "";

        private Subscription(Job job, Runnable listener) {
            this.job = job;
            this.listener = listener;
        }

        public Status status() {
            synchronized (AnalysisQueue.this) {
                if (job.analysis.isFinished()) {
                    return Status.FINISHED;
                }
                return refusal != null ? refusal : positionInGate() == 0 ? Status.RUNNING : Status.WAITING;
            }
        }

        public String failure() {
            return failure;
        }

        /// Returns how many scenarios wait before this one.
        public int position() {
            return Math.max(0, positionInGate() - 1);
        }

        private int positionInGate() {
            synchronized (AnalysisQueue.this) {
                SteppedWork work = active.get(job);
                return work == null ? 0 : work.position();
            }
        }

        public void cancel() {
            synchronized (AnalysisQueue.this) {
                job.subscriptions.remove(this);
                if (job.subscriptions.isEmpty()) {
                    job.stop();
                }
            }
        }
    }
}
