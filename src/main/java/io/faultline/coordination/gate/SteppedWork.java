package io.faultline.coordination.gate;

import java.util.function.Consumer;

/// Work that the [WorkGate] has accepted to run in steps.
public final class SteppedWork {

    private final WorkPermit permit;
    private final WorkSteps steps;
    private final WorkClock clock;
    private final Consumer<Throwable> onFailure;

    SteppedWork(WorkPermit permit, WorkSteps steps, WorkClock clock, Consumer<Throwable> onFailure) {
        this.permit = permit;
        this.steps = steps;
        this.clock = clock;
        this.onFailure = onFailure;
    }

    /// Returns the position in the queue, from 1, or 0 once the work has a slot.
    public int position() {
        return permit.position();
    }

    /// Lets no further step begin.
    public void cancel() {
        permit.cancel();
    }

    /// Runs one step. The last one frees the slot, whatever it throws.
    boolean advance() {
        boolean more = false;
        try {
            long began = clock.nanos();
            if (!permit.isCancelled() && steps.next()) {
                permit.charge(clock.nanos() - began);
                more = true;
            }
        } catch (OutOfMemoryError exhausted) {
            onFailure.accept(permit.outOfMemory());
        } catch (RuntimeException | Error failure) {
            onFailure.accept(failure);
        } finally {
            if (!more) {
                permit.close();
                steps.close();
            }
        }
        return more;
    }
}
