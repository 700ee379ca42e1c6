package io.faultline.planning.workshop.analysis;

import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.planning.simulation.sweep.FailureSweep;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The sweep of one subject. One thread at a time advances it; any thread may read its progress.
final class SweepJob extends QueuedSimulation<SweepJob.Focus> {

    /// What a page wants of a sweep.
    ///
    /// @param all   whether to simulate every failure, or only the requested one for a group that waits to watch it
    /// @param first simulated before the others
    record Focus(boolean all, Optional<SingleFailure> first) {}

    private static final long SLICE_NANOS = 30_000_000L;

    private final AnalysisSubject subject;
    private final Map<SingleFailure, Supplier<Optional<FailureResult>>> begun = new HashMap<>();
    private volatile SweepProgress progress = SweepProgress.NOT_STARTED;
    private @Nullable FailureSweep sweep;

    SweepJob(AnalysisSubject subject) {
        this.subject = subject;
    }

    AnalysisSubject subject() {
        return subject;
    }

    SweepProgress progress() {
        return progress;
    }

    @Override
    boolean isNeededFor(Focus focus) {
        SweepProgress now = progress;
        return !now.isFinished()
                && (focus.all() || !now.isPrepared() || openRequest(focus).isPresent());
    }

    @Override
    boolean isUrgentFor(Focus focus) {
        return !focus.all() && isNeededFor(focus);
    }

    private Optional<SingleFailure> openRequest(Focus focus) {
        return focus.first().filter(failure -> progress.result(failure).isEmpty());
    }

    /// Reads the blueprint if that is still to do, or else works on a failure for a few hundredths of a second.
    @Override
    boolean advance(List<Focus> focuses) {
        SweepProgress before = progress;
        Optional<SingleFailure> preferred =
                focuses.stream().flatMap(focus -> openRequest(focus).stream()).findFirst();
        try {
            if (sweep == null) {
                sweep = new FailureSweep(subject);
                progress = new SweepProgress(sweep.failures(), Map.of(), Optional.empty());
            } else {
                simulate(sweep, preferred.orElseGet(this::firstOpen));
            }
        } catch (RuntimeException | Error failure) {
            progress = progress.stopped(SimulationFailures.explain(failure));
        }
        if (progress.isFinished()) {
            sweep = null;
            begun.clear();
        }
        return !progress.equals(before);
    }

    /// Ends an unfinished sweep without results, so that a part of them is not taken for all.
    @Override
    void abandon(String reason) {
        if (!progress.isFinished()) {
            progress = new SweepProgress(progress.failures(), Map.of(), Optional.of(reason));
            sweep = null;
            begun.clear();
        }
    }

    private SingleFailure firstOpen() {
        return progress.failures().stream()
                .filter(failure -> progress.result(failure).isEmpty())
                .findFirst()
                .orElseThrow();
    }

    private void simulate(FailureSweep running, SingleFailure failure) {
        Supplier<Optional<FailureResult>> steps = begun.computeIfAbsent(failure, running::begin);
        long start = System.nanoTime();
        Optional<FailureResult> result = steps.get();
        while (result.isEmpty() && System.nanoTime() - start < SLICE_NANOS) {
            result = steps.get();
        }
        if (result.isPresent()) {
            begun.remove(failure);
            progress = progress.with(result.get());
        }
    }
}
