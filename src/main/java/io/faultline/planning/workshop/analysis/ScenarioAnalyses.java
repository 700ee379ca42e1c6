package io.faultline.planning.workshop.analysis;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkRequest;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.springframework.stereotype.Component;

/// Keeps one [ScenarioAnalysis] per scenario, however many pages show it. The [SimulationQueue] runs them. Thread-safe.
@Component
public final class ScenarioAnalyses {

    private static final int MOST_KEPT = 64;
    private static final int MOST_KEPT_VMS = 60_000;
    private static final long NOTIFY_NANOS = 300_000_000L;

    /// The advisor is compared by identity: new rules make a new analysis.
    private record Key(Advisor advisor, Scenario scenario) {}

    private final SimulationQueue queue;
    private final SequencedMap<Key, Job> jobs = new LinkedHashMap<>(16, 0.75f, true);

    public ScenarioAnalyses(SimulationQueue queue) {
        this.queue = queue;
    }

    WorkGate gate() {
        return queue.gate();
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
                    new Key(advisor, scenario), _ -> new Job(new ScenarioAnalysis(advisor, scenario, gate())));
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

    /// Drops the analyses of inventories, because one has been deleted. A scenario does not say from which inventory
    /// or from which of its revisions it comes, so all go. Pages that still show one keep it.
    public synchronized void forgetInventories() {
        jobs.keySet().removeIf(key -> !key.scenario().actual().vms().isEmpty());
    }

    /// Forgets the analyses that were used least recently. Pages that still show one keep it.
    private void evict() {
        long vms = jobs.values().stream().mapToLong(job -> job.vms).sum();
        Iterator<Job> oldestFirst = jobs.values().iterator();
        while (oldestFirst.hasNext() && jobs.size() > 1 && (jobs.size() > MOST_KEPT || vms > MOST_KEPT_VMS)) {
            Job job = oldestFirst.next();
            if (!queue.hasPages(job) || job.analysis.isFinished()) {
                vms -= job.vms;
                oldestFirst.remove();
            }
        }
    }

    /// The simulation of one scenario.
    public final class Job extends QueuedSimulation<CardFocus> {
        private final ScenarioAnalysis analysis;
        private int vms;
        private long notifiedAt;
        private int notifiedVersion;

        private Job(ScenarioAnalysis analysis) {
            this.analysis = analysis;
        }

        public ScenarioAnalysis analysis() {
            return analysis;
        }

        /// Asks for the simulation. Joining one that is already waiting or running is never refused.
        ///
        /// @param listener is called from another thread when there is progress
        public SimulationQueue.Subscription<CardFocus> subscribe(
                WorkRequest request, CardFocus focus, Runnable listener) {
            return queue.subscribe(this, request, focus, _ -> listener.run());
        }

        @Override
        boolean isNeededFor(CardFocus focus) {
            return !analysis.isFinished();
        }

        @Override
        boolean isUrgentFor(CardFocus focus) {
            return analysis.isWaitingFor(focus);
        }

        /// Results that no page is waiting for are reported together, because each report redraws the cards.
        @Override
        boolean advance(List<CardFocus> focuses) {
            boolean awaited = focuses.stream().anyMatch(analysis::isWaitingFor);
            ScenarioAnalysis.Progress before = analysis.progress();
            analysis.step(focuses);
            ScenarioAnalysis.Progress after = analysis.progress();
            boolean milestone = after.proofs().size() > before.proofs().size()
                    || after.thresholds().size() > before.thresholds().size();
            if (after.version() == notifiedVersion
                    || !(awaited || milestone || System.nanoTime() - notifiedAt > NOTIFY_NANOS)) {
                return false;
            }
            notifiedAt = System.nanoTime();
            notifiedVersion = after.version();
            return true;
        }
    }
}
