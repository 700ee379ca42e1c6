package io.faultline.coordination.gate;

import io.faultline.coordination.gate.ServerBusyException.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The running and waiting requests of one kind. Thread-safe.
///
/// An owner's first request joins the current round and each further one the next round (start-time fair queueing),
/// so a newcomer waits for at most one request of each other owner.
final class WorkQueue {

    private record Entry(WorkPermit permit, long round, long arrival) {
        WorkPriority priority() {
            return permit.request().priority();
        }
    }

    private static final Comparator<Entry> ORDER = Comparator.comparing(Entry::priority)
            .thenComparingLong(Entry::round)
            .thenComparingLong(Entry::arrival);

    private final WorkMeters meters = new WorkMeters();
    private final List<Entry> running = new ArrayList<>();
    private final NavigableSet<Entry> waiting = new TreeSet<>(ORDER);
    private volatile WorkLimits limits;
    private long round;
    private long arrivals;
    private long reservedBytes;

    WorkQueue(WorkLimits limits) {
        this.limits = limits;
    }

    WorkLimits limits() {
        return limits;
    }

    void setLimits(WorkLimits other) {
        limits = other;
        startNext();
    }

    WorkMeters meters() {
        return meters;
    }

    /// Queues a request, and starts it if a slot is free.
    ///
    /// @throws ServerBusyException if the queue or the owner's share of it is full
    void add(WorkPermit permit) {
        WorkRequest request = permit.request();
        synchronized (this) {
            List<Entry> own = Stream.concat(running.stream(), waiting.stream())
                    .filter(entry ->
                            entry.permit.request().owner().equals(request.owner()) && !entry.permit.isCancelled())
                    .toList();
            if (request.priority() != WorkPriority.EXAM) {
                requireRoom(request, own.size());
            }
            long next = own.stream().mapToLong(entry -> entry.round + 1).reduce(round, Math::max);
            waiting.add(new Entry(permit, next, arrivals++));
        }
        startNext();
    }

    private void requireRoom(WorkRequest request, int owned) {
        if (owned >= limits.perOwner() && !request.owner().equals(WorkOwner.SERVER)) {
            throw meters.refuse(Reason.OWNER_LIMIT);
        }
        long ahead = waiting.stream()
                .filter(entry -> entry.priority().compareTo(request.priority()) <= 0)
                .count();
        if (ahead >= limits.waiting() + Math.max(0L, (long) limits.running() - running.size())) {
            throw meters.refuse(Reason.QUEUE_FULL);
        }
    }

    void remove(WorkPermit permit) {
        synchronized (this) {
            if (!running.removeIf(entry -> entry.permit.equals(permit))) {
                waiting.removeIf(entry -> entry.permit.equals(permit));
            }
        }
        startNext();
    }

    /// Takes a request out of the queue unless it has a slot, and returns whether it was waiting.
    synchronized boolean withdraw(WorkPermit permit) {
        return waiting.removeIf(entry -> entry.permit.equals(permit));
    }

    /// Starts requests outside the lock, because starting runs their code.
    private void startNext() {
        List<Entry> started = new ArrayList<>();
        synchronized (this) {
            while (!waiting.isEmpty()
                    && running.size() < slotsFor(waiting.first().permit.request())) {
                Entry next = waiting.removeFirst();
                round = Math.max(round, next.round);
                running.add(next);
                started.add(next);
            }
        }
        started.forEach(entry -> entry.permit.start());
    }

    private int slotsFor(WorkRequest request) {
        return limits.running()
                + (request.priority() == WorkPriority.EXAM ? request.kind().examSlots() : 0);
    }

    /// Returns the position among the waiting requests, from 1, or 0 if the request does not wait.
    synchronized int position(WorkPermit permit) {
        return waiting.stream().map(Entry::permit).toList().indexOf(permit) + 1;
    }

    synchronized MemoryReservation reserve(long bytes) {
        if (bytes > limits.memoryBytes() - reservedBytes) {
            throw meters.refuse(Reason.MEMORY);
        }
        reservedBytes += bytes;
        return new MemoryReservation(bytes, this::release);
    }

    private synchronized void release(long bytes) {
        reservedBytes -= bytes;
    }

    synchronized int countRunning() {
        return running.size();
    }

    synchronized int countWaiting() {
        return waiting.size();
    }
}
