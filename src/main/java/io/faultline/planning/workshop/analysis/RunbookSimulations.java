package io.faultline.planning.workshop.analysis;

import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.coordination.gate.WorkRequest;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.runbook.Runbook;
import io.faultline.planning.runbook.RunbookRun;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Keeps one run of a runbook for all pages that show the same design. The [SimulationQueue] runs them. An unfinished
/// run is discarded when the last page leaves. The latest results are kept for pages that return from a record or a
/// rehearsal. Thread-safe.
@Component
public final class RunbookSimulations {

    private static final long SLICE_NANOS = 20_000_000L;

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

    private final SimulationQueue queue;
    private final IdentityHashMap<DesignResult, Job> jobs = new IdentityHashMap<>();

    /// The finished runs that no page shows, oldest first.
    private final Deque<Job> kept = new ArrayDeque<>();

    RunbookSimulations(SimulationQueue queue) {
        this.queue = queue;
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
        }
        var queued = queue.subscribe(job, request, design, _ -> changed.run());
        if (queued.refusal().isPresent()) {
            throw queued.refusal().get();
        }
        jobs.put(design, job);
        kept.remove(job);
        return new Subscription(job, queued);
    }

    /// Drops the runs for inventories, because one has been deleted. A design does not say from which inventory or
    /// from which of its revisions it comes, so all go. An open page keeps its run until it leaves.
    public synchronized void forgetInventories() {
        jobs.values().removeIf(Job::isForInventory);
        kept.removeIf(Job::isForInventory);
    }

    /// One page's interest in a run.
    public final class Subscription {
        private final Job job;
        private final SimulationQueue.Subscription<DesignResult> queued;

        private Subscription(Job job, SimulationQueue.Subscription<DesignResult> queued) {
            this.job = job;
            this.queued = queued;
        }

        public State state() {
            return queued.status() == SimulationQueue.Status.WAITING ? new Waiting() : job.state;
        }

        public void cancel() {
            synchronized (RunbookSimulations.this) {
                queued.cancel();
                if (!queue.hasPages(job) && jobs.containsValue(job) && !kept.contains(job)) {
                    keepIfFinished(job);
                }
            }
        }
    }

    private void keepIfFinished(Job job) {
        if (job.state instanceof Finished) {
            kept.addLast(job);
            if (kept.size() > MOST_KEPT) {
                Job oldest = kept.removeFirst();
                jobs.remove(oldest.design, oldest);
            }
        } else {
            jobs.remove(job.design, job);
        }
    }

    /// Every page wants the whole runbook of its design.
    private static final class Job extends QueuedSimulation<DesignResult> {
        private final DesignResult design;
        private final Supplier<RunbookRun> start;
        private volatile State state = new Running(0, 0);
        private @Nullable RunbookRun run;

        Job(DesignResult design, Supplier<RunbookRun> start) {
            this.design = design;
            this.start = start;
        }

        boolean isForInventory() {
            return design.design().hasActualVms();
        }

        @Override
        boolean isNeededFor(DesignResult focus) {
            return state instanceof Running;
        }

        /// A runbook has millions of tiny steps, so it runs until there is something to show or its slice is over.
        @Override
        boolean advance(List<DesignResult> focuses) {
            if (run == null) {
                run = start.get();
            }
            State before = state;
            long began = System.nanoTime();
            do {
                state = run.step() ? new Running(run.done(), run.size()) : new Finished(run.result());
            } while (state.equals(before) && System.nanoTime() - began < SLICE_NANOS);
            return !state.equals(before);
        }

        @Override
        void abandon(String reason) {
            release();
            state = new Refused(reason);
        }

        @Override
        void release() {
            if (run != null) {
                run.close();
                run = null;
            }
        }
    }
}
