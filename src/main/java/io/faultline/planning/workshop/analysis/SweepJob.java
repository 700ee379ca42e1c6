package io.faultline.planning.workshop.analysis;

import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.planning.simulation.sweep.FailureSweep;
import io.faultline.source.ProblemException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The sweep of one subject. One thread at a time advances it; any thread may read its progress.
final class SweepJob {

    private static final Logger LOG = LoggerFactory.getLogger(SweepJob.class);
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

    /// Reads the blueprint if that is still to do, or else works on a failure for a few hundredths of a second.
    ///
    /// @param preferred simulated before the others
    void advance(Optional<SingleFailure> preferred) {
        try {
            if (sweep == null) {
                sweep = new FailureSweep(subject);
                progress = new SweepProgress(sweep.failures(), Map.of(), Optional.empty());
            } else {
                simulate(sweep, preferred.orElseGet(this::firstOpen));
            }
        } catch (ProblemException impossible) {
            progress = progress.stopped(impossible.problems().getFirst().message());
        } catch (RuntimeException | Error bug) {
            LOG.error("A failure sweep stopped", withoutMessage(bug));
            progress = progress.stopped("The simulation stopped with an internal error.");
        }
        if (progress.isFinished()) {
            sweep = null;
            begun.clear();
        }
    }

    /// Ends an unfinished sweep without results, so that a part of them is not taken for all.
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

    /// Returns the type and stack trace of an exception, whose message could quote a confidential inventory.
    static Throwable withoutMessage(Throwable fault) {
        var anonymous = new IllegalStateException(fault.getClass().getName());
        anonymous.setStackTrace(fault.getStackTrace());
        return anonymous;
    }
}
