package io.faultline.planning.workshop.analysis;

import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.coordination.gate.SteppedWork;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkRequest;
import io.faultline.coordination.gate.WorkSteps;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.runbook.Runbook;
import io.faultline.planning.runbook.RunbookRun;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Runs runbooks in the background, once for all pages that show the same design. An unfinished run is discarded when
/// the last page leaves. The latest results are kept for pages that return from a record or a rehearsal. Thread-safe.
@Component
public final class RunbookSimulations {

    private static final Logger LOG = LoggerFactory.getLogger(RunbookSimulations.class);

    /// How far a run is.
    public sealed interface State {}

    /// A run in progress; `total` is 0 until the steps are generated.
    public record Running(int done, int total) implements State {}

    /// A run that has ended, whether or not its steps passed.
    public record Finished(Runbook runbook) implements State {}

    /// A run that gave no runbook.
    public record Refused(String reason) implements State {}

    /// A run that waits for others to end.
    public record Waiting() implements State {}

    private static final int MOST_KEPT = 8;

    private final WorkGate gate;
    private final IdentityHashMap<DesignResult, Job> jobs = new IdentityHashMap<>();

    /// The finished runs that no page shows, oldest first.
    private final Deque<Job> kept = new ArrayDeque<>();

    RunbookSimulations(WorkGate gate) {
        this.gate = gate;
    }

    /// Starts or joins the run for a design.
    ///
    /// @param scenario the one for which the design was assessed
    /// @param changed is called from another thread when the state has changed
    /// @throws io.faultline.coordination.gate.ServerBusyException if the gate refuses a new run
    public synchronized Subscription subscribe(
            WorkRequest request, Scenario scenario, DesignResult design, ProductLimits limits, Runnable changed) {
        Job job = jobs.get(design);
        if (job == null || job.state instanceof Refused) {
            job = new Job(design, () -> new RunbookRun(scenario, design, limits));
            job.work = gate.submitSteps(request, job, job::fail);
            jobs.put(design, job);
        }
        kept.remove(job);
        var subscription = new Subscription(job, changed);
        job.subscriptions.add(subscription);
        return subscription;
    }

    /// One page's interest in a run.
    public final class Subscription {
        private final Job job;
        private final Runnable changed;

        private Subscription(Job job, Runnable changed) {
            this.job = job;
            this.changed = changed;
        }

        public State state() {
            return job.work != null && job.work.position() > 0 ? new Waiting() : job.state;
        }

        public void cancel() {
            synchronized (RunbookSimulations.this) {
                if (job.subscriptions.remove(this) && job.subscriptions.isEmpty()) {
                    release(job);
                }
            }
        }
    }

    private void release(Job job) {
        if (job.state instanceof Finished) {
            kept.addLast(job);
            if (kept.size() > MOST_KEPT) {
                jobs.remove(kept.removeFirst().design);
            }
        } else {
            Objects.requireNonNull(job.work).cancel();
            jobs.remove(job.design, job);
        }
    }

    private static final class Job implements WorkSteps {
        private final DesignResult design;
        private final Supplier<RunbookRun> start;
        private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
        private volatile State state = new Running(0, 0);
        private @Nullable SteppedWork work;
        private @Nullable RunbookRun run;

        Job(DesignResult design, Supplier<RunbookRun> start) {
            this.design = design;
            this.start = start;
        }

        @Override
        public boolean next() {
            if (run == null) {
                run = start.get();
            }
            publish(run.step() ? new Running(run.done(), run.size()) : new Finished(run.result()));
            return state instanceof Running;
        }

        @Override
        public void close() {
            if (run != null) {
                run.close();
                run = null;
            }
        }

        void fail(Throwable failure) {
            close();
            publish(new Refused(SimulationFailures.explain(failure)));
        }

        private void publish(State next) {
            if (!next.equals(state)) {
                state = next;
                subscriptions.forEach(Job::notifyPage);
            }
        }

        /// A page that fails must not stop the run that others share.
        private static void notifyPage(Subscription subscription) {
            try {
                subscription.changed.run();
            } catch (RuntimeException fault) {
                LOG.warn("A page could not show the progress of a runbook", fault);
            }
        }
    }
}
