package io.faultline.planning.workshop.analysis;

import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkRequest;
import io.faultline.coordination.gate.WorkSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// The queue of planning's background simulations: the designs of a scenario, failure sweeps and runbooks. Each runs
/// once, however many pages show it, and pauses when no page waits for it. Thread-safe.
///
/// The [WorkGate] admits them. Among those that it has admitted, what a page is waiting to show goes first: it takes
/// the turns of the same visitor's other simulations, and of all others of its kind.
///
/// ```
/// IDLE ──first page──► WAITING ──free slot──► RUNNING ──last run──► finished
///   ▲──────────────── last page leaves ──────────┘
/// ```
@Component
public final class SimulationQueue {

    private static final Logger LOG = LoggerFactory.getLogger(SimulationQueue.class);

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

    private final WorkGate gate;

    /// The simulations that have a slot or wait for one.
    private final List<QueuedSimulation<?>> active = new ArrayList<>();

    private int turn;

    public SimulationQueue(WorkGate gate) {
        this.gate = gate;
    }

    WorkGate gate() {
        return gate;
    }

    /// Asks for a simulation. Joining one that is already waiting or running is never refused.
    ///
    /// @param listener is called from another thread when there is progress
    synchronized <F> Subscription<F> subscribe(
            QueuedSimulation<F> simulation, WorkRequest request, F focus, Consumer<Subscription<F>> listener) {
        var subscription = new Subscription<>(this, simulation, request, focus, listener);
        simulation.subscriptions.addFirst(subscription);
        start(subscription);
        return subscription;
    }

    synchronized boolean hasPages(QueuedSimulation<?> simulation) {
        return !simulation.subscriptions.isEmpty();
    }

    /// Ends all subscriptions to a simulation, and tells their pages why.
    <F> void stop(QueuedSimulation<F> simulation, String reason) {
        List<Subscription<F>> ended;
        synchronized (this) {
            ended = List.copyOf(simulation.subscriptions);
            ended.forEach(subscription -> subscription.failure = Optional.of(reason));
            simulation.subscriptions.clear();
            pauseIfUnwanted(simulation);
        }
        ended.forEach(Subscription::notifyPage);
    }

    private <F> void start(Subscription<F> subscription) {
        QueuedSimulation<F> simulation = subscription.simulation;
        if (simulation.work != null || !simulation.isNeededFor(subscription.focus)) {
            return;
        }
        try {
            simulation.work = gate.submitSteps(
                    subscription.request,
                    new Turns(simulation, subscription.request),
                    failure -> fail(simulation, SimulationFailures.explain(failure)));
            simulation.queued = simulation.work.position() > 0;
            active.add(simulation);
        } catch (ServerBusyException refused) {
            subscription.refusal = Optional.of(refused);
            simulation.subscriptions.remove(subscription);
        }
    }

    private void fail(QueuedSimulation<?> simulation, String reason) {
        simulation.abandon(reason);
        stop(simulation, reason);
    }

    private synchronized <F> void pauseIfUnwanted(QueuedSimulation<F> simulation) {
        if (simulation.work != null
                && simulation.subscriptions.stream().noneMatch(page -> simulation.isNeededFor(page.focus))) {
            simulation.work.cancel();
            simulation.work = null;
            active.remove(simulation);
        }
    }

    /// Returns the simulation that gets a turn: one of those that are urgent, in rotation, or else its owner.
    private synchronized QueuedSimulation<?> next(QueuedSimulation<?> own, WorkRequest slot) {
        List<QueuedSimulation<?>> urgent =
                active.stream().filter(other -> goesBefore(other, slot)).toList();
        if (urgent.isEmpty()) {
            return own;
        }
        turn = (turn + 1) % urgent.size();
        return urgent.get(turn);
    }

    private static <F> boolean goesBefore(QueuedSimulation<F> simulation, WorkRequest slot) {
        return simulation.subscriptions.stream()
                        .filter(page -> page.request.kind() == slot.kind()
                                || page.request.owner().equals(slot.owner()))
                        .anyMatch(page -> simulation.isUrgentFor(page.focus))
                && position(simulation) == 0;
    }

    private static int position(QueuedSimulation<?> simulation) {
        return simulation.work == null ? 0 : simulation.work.position();
    }

    private <F> void advance(QueuedSimulation<F> simulation) {
        List<F> focuses = pagesOf(simulation).stream().map(page -> page.focus).toList();
        boolean changed = focuses.stream().anyMatch(simulation::isNeededFor) && simulation.advance(focuses);
        pauseIfUnwanted(simulation);
        if (changed) {
            notifyPages(simulation);
        }
    }

    private synchronized <F> List<Subscription<F>> pagesOf(QueuedSimulation<F> simulation) {
        return List.copyOf(simulation.subscriptions);
    }

    private void notifyPages(QueuedSimulation<?> simulation) {
        pagesOf(simulation).forEach(Subscription::notifyPage);
    }

    /// The turns that the gate gives to the slot of one simulation.
    private final class Turns implements WorkSteps {
        private final QueuedSimulation<?> own;
        private final WorkRequest slot;

        Turns(QueuedSimulation<?> own, WorkRequest slot) {
            this.own = own;
            this.slot = slot;
        }

        @Override
        public boolean next() {
            advance(SimulationQueue.this.next(own, slot));
            synchronized (SimulationQueue.this) {
                return own.work != null;
            }
        }

        /// Tells the pages that show a position that the queue has moved.
        @Override
        public void close() {
            own.release();
            List<QueuedSimulation<?>> others;
            synchronized (SimulationQueue.this) {
                others = active.stream().filter(other -> other.queued).toList();
            }
            others.forEach(SimulationQueue.this::notifyPages);
        }
    }

    /// One page's interest in a simulation.
    ///
    /// @param <F> what the page wants to see first
    public static final class Subscription<F> {
        private final SimulationQueue queue;
        private final QueuedSimulation<F> simulation;
        private final WorkRequest request;
        private final Consumer<Subscription<F>> listener;
        private volatile F focus;
        private volatile Optional<ServerBusyException> refusal = Optional.empty();
        private volatile Optional<String> failure = Optional.empty();

        private Subscription(
                SimulationQueue queue,
                QueuedSimulation<F> simulation,
                WorkRequest request,
                F focus,
                Consumer<Subscription<F>> listener) {
            this.queue = queue;
            this.simulation = simulation;
            this.request = request;
            this.focus = focus;
            this.listener = listener;
        }

        public Status status() {
            synchronized (queue) {
                if (!simulation.isNeededFor(focus)) {
                    return Status.FINISHED;
                }
                if (failure.isPresent() || refusal.isPresent()) {
                    return failure.isPresent() ? Status.FAILED : Status.SERVER_BUSY;
                }
                return SimulationQueue.position(simulation) == 0 ? Status.RUNNING : Status.WAITING;
            }
        }

        /// Returns why the simulation has stopped without a result.
        public Optional<String> failure() {
            return failure;
        }

        Optional<ServerBusyException> refusal() {
            return refusal;
        }

        /// Returns how many simulations of its kind wait before this one.
        public int position() {
            synchronized (queue) {
                return Math.max(0, SimulationQueue.position(simulation) - 1);
            }
        }

        /// Changes what the page wants to see first, which reorders the remaining work.
        public void focusOn(F other) {
            synchronized (queue) {
                if (!other.equals(focus) && simulation.subscriptions.remove(this)) {
                    focus = other;
                    simulation.subscriptions.addFirst(this);
                    queue.start(this);
                }
            }
        }

        public void cancel() {
            synchronized (queue) {
                simulation.subscriptions.remove(this);
                queue.pauseIfUnwanted(simulation);
            }
        }

        /// A page that fails must not stop the simulation that others share.
        private void notifyPage() {
            try {
                listener.accept(this);
            } catch (RuntimeException | Error fault) {
                LOG.warn(
                        "A page could not show the progress of a simulation", SimulationFailures.withoutMessage(fault));
            }
        }
    }
}
