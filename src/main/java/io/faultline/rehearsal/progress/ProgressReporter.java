package io.faultline.rehearsal.progress;

import io.faultline.blueprint.Script;
import io.faultline.kernel.SimTime;
import io.faultline.source.Quantity;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Prints how far a script has run, once per [#INTERVAL] of wall-clock time. A shorter run prints nothing, and
/// neither does a small one that is only slowed down by a busy machine.
public final class ProgressReporter {
    static final Duration INTERVAL = Duration.ofSeconds(5);
    /// The first report waits for this many calls, or for [#LONGEST_SILENCE].
    private static final int SMALL_RUN_CALLS = 2_000;

    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(30);

    private final SimTime plannedEnd;
    private final LongSupplier nanoTime;
    private final Consumer<String> out;
    private long lastReport;
    private long calls;
    private boolean hasReported;

    /// @param nanoTime a monotonic wall clock; it has no effect on the simulation
    public ProgressReporter(Script script, LongSupplier nanoTime, Consumer<String> out) {
        this.plannedEnd = script.plannedEnd();
        this.nanoTime = nanoTime;
        this.out = out;
        this.lastReport = nanoTime.getAsLong();
    }

    /// Returns the listener for a single run.
    ///
    /// @param activity what the run is for, such as `checking the script`
    public RunProgress of(String activity) {
        return (_, now) -> {
            if (isDue()) {
                report(activity, now);
            }
        };
    }

    /// Returns the listener for one run per seed, both ends included.
    public RunProgress ofSeeds(long first, long last) {
        return (seed, now) -> {
            if (isDue()) {
                report("run " + (seed - first + 1) + " of " + (last - first + 1), now);
            }
        };
    }

    private boolean isDue() {
        long time = nanoTime.getAsLong();
        calls++;
        Duration silence = hasReported || calls >= SMALL_RUN_CALLS ? INTERVAL : LONGEST_SILENCE;
        if (time - lastReport < silence.toNanos()) {
            return false;
        }
        hasReported = true;
        lastReport = time;
        return true;
    }

    private void report(String activity, SimTime now) {
        // settle, -Wait and Start-Sleep take a run beyond the waits that its lines state.
        String total = plannedEnd.isAfter(now) ? " of " + format(plannedEnd) : "";
        out.accept(
                "Progress: " + activity + ", at " + format(now) + total + " of simulated time. Press Ctrl+C to stop.");
    }

    private static String format(SimTime time) {
        Duration length = Duration.ofSeconds(time.micros() / 1_000_000);
        return length.toDays() >= 10 ? length.toDays() + "d" : Quantity.print(length);
    }
}
