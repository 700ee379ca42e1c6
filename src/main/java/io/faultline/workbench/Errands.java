package io.faultline.workbench;

import io.faultline.workbench.live.Overload;
import io.faultline.workbench.live.Slots;
import io.faultline.workbench.model.Wall;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Long work that somebody waits for, done in short steps on one thread: of several errands each has its turn. After a
/// step the thread rests for as long as the step took, and while benches come late it does nothing at all; so a class
/// does not notice.
public final class Errands implements MeterBinder {
    private static final Logger LOG = LoggerFactory.getLogger(Errands.class);
    private static final int MOST = 40;
    private static final long LATER = Slots.SECOND / 2;

    private final Worker worker;
    private final Overload overload;
    private final Wall wall;
    private int open;

    Errands(Worker worker, Overload overload, Wall wall) {
        this.worker = worker;
        this.overload = overload;
        this.wall = wall;
    }

    /// Does one thing at a time.
    @FunctionalInterface
    interface Worker {
        void after(long nanos, Runnable work);
    }

    /// A piece of work that can be left at any time.
    @FunctionalInterface
    public interface Steps {
        /// Takes some hundredths of a second.
        ///
        /// @return whether there is more to do
        boolean next();
    }

    /// What somebody has begun.
    public final class Errand {
        private final Steps steps;
        private volatile boolean over;

        private Errand(Steps steps) {
            this.steps = steps;
        }

        /// No further step begins.
        public void stop() {
            over = true;
        }

        private void turn() {
            long began = wall.nanos();
            boolean waits = overload.isOn(began);
            if (!over && !waits) {
                over = !step();
            }
            if (over) {
                closed();
            } else {
                long took = wall.nanos() - began;
                worker.after(waits ? LATER : took, this::turn);
            }
        }

        private boolean step() {
            try {
                return steps.next();
            } catch (Throwable fault) {
                LOG.error("A background job failed", fault);
                return false;
            }
        }
    }

    /// @throws RejectedExecutionException when too many people wait already
    public Errand begin(Steps steps) {
        opened();
        Errand errand = new Errand(steps);
        worker.after(0, errand::turn);
        return errand;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("faultline.queue.length", this::countUnfinished)
                .tag("queue", "background_jobs")
                .description("Items that wait in a queue")
                .register(registry);
    }

    private synchronized int countUnfinished() {
        return open;
    }

    private synchronized void opened() {
        if (open == MOST) {
            throw new RejectedExecutionException(MOST + " background jobs are already running.");
        }
        open++;
    }

    private synchronized void closed() {
        open--;
    }
}
