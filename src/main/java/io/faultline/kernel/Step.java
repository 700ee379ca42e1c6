package io.faultline.kernel;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The mutable inside of a [Simulation]: what one instant does.
final class Step<S, C, E, T> implements Turn<S, E, T> {
    /// The end of a transfer in a snapshot. Ends move with every change of rate, so the [FlowNetwork] keeps them and
    /// not the queue.
    private record FlowEnd(long flow) {}

    private static final Comparator<Snapshot.Pending> DUE_ORDER =
            Comparator.comparingLong(Snapshot.Pending::dueAt).thenComparingLong(Snapshot.Pending::sequence);

    private final Model<S, C, E, T> model;
    private final Concerned<? extends Invariant<S, E>> laws;
    private final CapacityCache<S> capacities;
    private final TimerQueue queue;
    private final Dice dice;
    private final Deque<Recorded<E>> unanswered = new ArrayDeque<>();
    final FlowNetwork flows;
    final History<E> history;
    private S state;
    private SimTime now;
    private long nextSequence;
    private long nextFlow;
    private int lines;
    private long cause;
    private long emitted;
    private int line;
    private int budget;
    private int left;

    Step(Model<S, C, E, T> model, Snapshot<S> from) {
        this.model = model;
        this.laws = model.laws();
        this.capacities = new CapacityCache<>(model, from.state());
        this.state = from.state();
        this.now = from.now();
        this.dice = new Dice(from.seed());
        this.queue = TimerQueue.of(from.pending().stream()
                .filter(p -> !(p.what() instanceof FlowEnd))
                .map(p -> new TimerQueue.Entry(p.dueAt(), p.sequence(), p.what(), p.cause(), p.line()))
                .toList());
        this.flows = FlowNetwork.of(from.flows());
        for (Snapshot.Pending pending : from.pending()) {
            if (pending.what() instanceof FlowEnd end) {
                Objects.requireNonNull(flows.find(end.flow)).endSequence = pending.sequence();
            }
        }
        this.nextSequence = from.nextSequence();
        this.nextFlow = from.nextFlow();
        this.history = new History<>(from.count(), from.fingerprint());
        this.lines = from.lines();
    }

    void begin(int events) {
        budget = events;
        left = events;
    }

    /// @return the number of the command
    int decide(C command) {
        set(0, ++lines);
        model.decide(command, this);
        answer();
        settleRates();
        return lines;
    }

    long nextDue() {
        return Math.min(queue.nextDue(), nextFlowEnd());
    }

    /// Like [#nextDue], without timers that are stale.
    long nextLiveDue() {
        return queue.nextDue(this::isLive, nextFlowEnd());
    }

    private long nextFlowEnd() {
        ActiveFlow first = flows.firstToEnd();
        return first == null ? Long.MAX_VALUE : first.endAt();
    }

    void runNext() {
        ActiveFlow first = flows.firstToEnd();
        if (first != null && (queue.size() == 0 || first.endsBefore(queue.nextDue(), queue.nextSequence()))) {
            now = new SimTime(first.endAt());
            Flow flow = Objects.requireNonNull(flows.remove(first.id));
            fire(flow.whenDone(), flow.cause(), flow.line());
        } else {
            TimerQueue.Entry entry = queue.poll();
            now = new SimTime(entry.dueAt());
            fire(entry.payload(), entry.cause(), entry.line());
        }
        if (nextDue() > now.micros()) {
            settleRates();
        }
    }

    private void fire(Object what, long why, int byLine) {
        T timer = timer(what);
        if (!model.isStale(state(), timer)) {
            set(why, byLine);
            model.due(timer, this);
            answer();
        }
    }

    private void set(long why, int byLine) {
        cause = why;
        line = byLine;
        emitted = 0;
    }

    private void answer() {
        while (!unanswered.isEmpty()) {
            Recorded<E> entry = unanswered.removeFirst();
            set(entry.seq(), entry.line());
            model.react(entry.event(), this);
        }
    }

    void moveTo(SimTime until) {
        if (until.isAfter(now)) {
            now = until;
        }
    }

    void settleRates() {
        if (flows.isSettled()) {
            return;
        }
        flows.settle(now, capacities.in(state()), flow -> {
            if (flow.endAt() != ActiveFlow.NEVER) {
                flow.endSequence = nextSequence++;
            }
        });
    }

    /// A transfer that has just begun is due only once rates are worked out, which stale timers of this instant hold
    /// up.
    boolean isBusy() {
        if (isSomethingDue()) {
            return true;
        }
        settleRates();
        return isSomethingDue();
    }

    private boolean isSomethingDue() {
        for (ActiveFlow flow : flows.active()) {
            if (flow.endAt() != ActiveFlow.NEVER && !model.isPeriodic(timer(flow.whenDone))) {
                return true;
            }
        }
        return queue.has(this::isWork);
    }

    /// Neither stale nor only an appointment in the calendar.
    private boolean isWork(Object payload) {
        return !model.isPeriodic(timer(payload)) && isLive(payload);
    }

    private boolean isLive(Object payload) {
        return !model.isStale(state(), timer(payload));
    }

    @SuppressWarnings("unchecked")
    private T timer(Object payload) {
        return (T) payload;
    }

    /// See [Simulation#hasPending].
    boolean hasPending(Predicate<? super T> kind) {
        Predicate<Object> matches = payload -> kind.test(timer(payload)) && isLive(payload);
        return queue.has(matches) || flows.active().stream().anyMatch(flow -> matches.test(flow.whenDone));
    }

    /// Live entries in due order; the end of a transfer is shown as the timer that it will fire.
    List<Snapshot.Pending> pending() {
        return entries(entry -> isLive(entry.payload()), flows.active(), flow -> flow.whenDone);
    }

    private List<Snapshot.Pending> entries(
            Predicate<TimerQueue.Entry> included, List<ActiveFlow> active, Function<ActiveFlow, Object> endPayload) {
        List<Snapshot.Pending> entries = new ArrayList<>();
        for (TimerQueue.Entry e : queue.entries()) {
            if (included.test(e)) {
                entries.add(new Snapshot.Pending(e.dueAt(), e.sequence(), e.payload(), e.cause(), e.line()));
            }
        }
        for (ActiveFlow flow : active) {
            if (flow.endAt() != ActiveFlow.NEVER) {
                entries.add(flow.end(endPayload.apply(flow)));
            }
        }
        entries.sort(DUE_ORDER);
        return entries;
    }

    Snapshot<S> snapshot() {
        return deferredSnapshot().get();
    }

    /// Returns a snapshot of this moment that is only built when it is asked for. That may be after a command has
    /// failed: a command only adds to the queue, and changes rates as its last step, which cannot fail.
    Supplier<Snapshot<S>> deferredSnapshot() {
        S current = state;
        List<ActiveFlow> active = flows.copyOfActive();
        long sequence = nextSequence;
        long flowId = nextFlow;
        long count = history.count();
        Fingerprint fingerprint = history.fingerprint();
        int commands = lines;
        return () -> new Snapshot<>(
                current,
                now,
                dice.seed(),
                List.copyOf(entries(entry -> entry.sequence() < sequence, active, flow -> new FlowEnd(flow.id))),
                active.stream().map(ActiveFlow::toFlow).toList(),
                sequence,
                flowId,
                count,
                fingerprint,
                commands);
    }

    @Override
    public void emit(E event) {
        if (--left < 0) {
            throw new BudgetExceeded(budget, now, event);
        }
        S before = state();
        state = model.evolve(before, event, now);
        for (Invariant<S, E> law : laws.by(event)) {
            Optional<String> seen = law.brokenBy(before, event, state);
            if (seen.isPresent()) {
                throw new LawBroken(law.law(), seen.get(), now, event);
            }
        }
        Recorded<E> entry = history.add(now, event, cause, line);
        emitted = entry.seq();
        unanswered.addLast(entry);
    }

    @Override
    public void after(long micros, T timer) {
        queue.add(now.plusMicros(Math.max(1, micros)).micros(), nextSequence++, timer, reason(), line);
    }

    /// What is set going after an event was emitted is due to that event, else to what set off the phenomenon.
    private long reason() {
        return emitted == 0 ? cause : emitted;
    }

    @Override
    public long startFlow(double bytes, double cap, T whenDone, long... resources) {
        return startFlow(bytes, cap, whenDone, boxed(resources), Collections.nCopies(resources.length, 1.0));
    }

    @Override
    public long startFlow(double bytes, double cap, T whenDone, long[] resources, double[] shares) {
        List<Double> parts = new ArrayList<>(shares.length);
        for (double share : shares) {
            parts.add(share);
        }
        return startFlow(bytes, cap, whenDone, boxed(resources), List.copyOf(parts));
    }

    private long startFlow(double bytes, double cap, T whenDone, List<Long> links, List<Double> shares) {
        flows.add(new Flow(nextFlow, links, shares, cap, whenDone, Math.max(0, bytes), now, 0, 0, reason(), line));
        return nextFlow++;
    }

    private static List<Long> boxed(long[] links) {
        List<Long> boxed = new ArrayList<>(links.length);
        for (long link : links) {
            boxed.add(link);
        }
        return List.copyOf(boxed);
    }

    @Override
    public double stopFlow(long id) {
        Flow flow = flows.remove(id);
        return flow == null ? 0 : flow.remainingAt(now);
    }

    @Override
    public void capacityChanged(long... resources) {
        for (long resource : resources) {
            flows.touch(resource);
        }
    }

    @Override
    public double rate(long id) {
        ActiveFlow flow = flows.find(id);
        return flow == null ? 0 : flow.rate();
    }

    @Override
    public S state() {
        return state;
    }

    @Override
    public SimTime now() {
        return now;
    }

    @Override
    public Dice dice() {
        return dice;
    }
}
