package io.faultline.workbench.store;

import io.faultline.workbench.model.StorableText;
import io.faultline.workbench.model.Write;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.transaction.support.TransactionTemplate;

/// Group commit over all attempts: what came since the last commit is one transaction, and only then is it
/// acknowledged. A single row a commit costs H2 a whole chunk of 14.6 kB; a group costs hardly more.
///
/// While the database is unavailable, the group is retried with a growing delay. When it rejects a row, the group is
/// split: only the [Writer] of that row fails, from that row on. Every transaction first checks and locks the leases
/// of its writers, and leaves out those that have lost theirs. It then checks that their previous commits are stored.
public final class Journal {
    /// The estimated size of all entries that may wait.
    public static final long CAPACITY_BYTES = 32 << 20;
    /// The most calls of [#commit] that are skipped between two retries: about 4 s.
    public static final int LONGEST_BACKOFF = 63;

    private static final int ROW_BYTES = 200;
    private static final Logger LOG = LoggerFactory.getLogger(Journal.class);

    private final JournalTables tables;
    private final TransactionTemplate transactions;
    private final AttemptLeases leases;
    private final JournalStatistics statistics = new JournalStatistics();
    private final CommitWatchdog watchdog = new CommitWatchdog();
    private final Object committing = new Object();
    private List<Entry> open = new ArrayList<>();
    private List<Entry> taken = List.of();
    private long openBytes;
    private int backoff;
    private int skips;
    private volatile boolean late;
    private volatile boolean reconnected;

    public Journal(JournalTables tables, TransactionTemplate transactions, AttemptLeases leases) {
        this.leases = leases;
        this.tables = tables;
        this.transactions = transactions;
    }

    /// Why a writer failed.
    public enum Failure {
        ROW_REJECTED,
        QUEUE_FULL,
        LEASE_LOST
    }

    /// Appends the entries of one attempt in memory. They are stored in order and without gaps: after one has failed,
    /// the later ones are discarded, and none of them is acknowledged.
    public final class Writer {
        private final AttemptLease lease;
        private final AcknowledgedWork acknowledged;
        private final Consumer<Failure> onFailure;
        private volatile boolean closed;
        private volatile boolean rejected;

        private Writer(AttemptLease lease, AcknowledgedWork acknowledged, Consumer<Failure> onFailure) {
            this.acknowledged = acknowledged;
            this.lease = lease;
            this.onFailure = onFailure;
        }

        public AttemptLease lease() {
            return lease;
        }

        public AcknowledgedWork acknowledged() {
            return acknowledged;
        }

        /// Makes the next commit check this attempt even if it is idle, because the database may have failed over.
        public void verify() {
            if (!closed) {
                Entry entry = new Entry(this, List.of(), () -> {}, false);
                entry.verifies = true;
                offer(entry);
                reconnected = true;
            }
        }

        /// @param committed called once the writes have been committed
        public void append(List<Write> writes, Runnable committed) {
            if (!closed && !offer(new Entry(this, writes, committed, false))) {
                closed = true;
                LOG.warn("The queue of unsaved changes is full; attempt {} is suspended", lease.attempt());
                onFailure.accept(Failure.QUEUE_FULL);
            }
        }

        /// Accepts no more entries, and drops those that wait without acknowledging them.
        public void discard() {
            closed = true;
            rejected = true;
        }

        /// Accepts no more entries.
        ///
        /// @param drained called once every earlier entry has been committed or discarded
        public void close(Runnable drained) {
            closed = true;
            offer(new Entry(this, List.of(), drained, true));
        }
    }

    private static final class Entry {
        final Writer writer;
        final List<Write> writes;
        final Runnable committed;
        final boolean last;
        final long bytes;
        final long queuedAt = System.nanoTime();
        /// A commit with this entry failed, but the database may have completed it.
        boolean inDoubt;

        boolean verifies;
        boolean done;
        boolean discarded;

        Entry(Writer writer, List<Write> writes, Runnable committed, boolean last) {
            this.writer = writer;
            this.writes = List.copyOf(writes);
            this.committed = committed;
            this.last = last;
            this.bytes = writes.stream()
                    .mapToLong(write -> ROW_BYTES + 2L * write.characters())
                    .sum();
        }
    }

    /// @param onFailure called from any thread when the writer accepts no more entries
    public Writer writer(AttemptLease lease, AcknowledgedWork loaded, Consumer<Failure> onFailure) {
        return new Writer(lease, loaded, onFailure);
    }

    public CommitWatchdog watchdog() {
        return watchdog;
    }

    public AttemptLeases leases() {
        return leases;
    }

    public JournalStatistics statistics() {
        return statistics;
    }

    /// Returns the number of entries that have not been saved.
    public synchronized int queueLength() {
        return taken.size() + open.size();
    }

    /// Returns the age of the oldest entry that has not been saved; 0 if there is none.
    public synchronized long lagNanos() {
        List<Entry> oldest = taken.isEmpty() ? open : taken;
        return oldest.isEmpty() ? 0 : System.nanoTime() - oldest.getFirst().queuedAt;
    }

    /// Checks a lease in the current transaction, which must write outside the queue.
    ///
    /// @throws ConcurrencyFailureException if another server has taken the attempt over
    public void requireLease(AttemptLease lease) {
        if (!leases.fence(List.of(lease)).isEmpty()) {
            throw new ConcurrencyFailureException("Attempt " + lease.attempt() + " has moved to another server.");
        }
    }

    /// Runs writes that must be stored together, outside the queue.
    public <T> T inTransaction(Supplier<T> writes) {
        return Objects.requireNonNull(transactions.execute(_ -> writes.get()));
    }

    /// Runs writes that must not overlap with a commit of the queue.
    public void betweenCommits(Runnable writes) {
        synchronized (committing) {
            writes.run();
        }
    }

    /// Commits what is open, then acknowledges it. During an outage most calls do nothing.
    public void commit() {
        synchronized (committing) {
            if (skips > 0 && !reconnected) {
                skips--;
            } else {
                reconnected = false;
                flush();
            }
        }
    }

    /// Does the same as [#commit] without waiting for the next retry.
    public void flush() {
        synchronized (committing) {
            List<Entry> group = take();
            if (group.isEmpty()) {
                return;
            }
            long started = System.nanoTime();
            watchdog.commitStarted();
            try {
                store(group);
                statistics.commitDuration().record(System.nanoTime() - started);
                recovered();
            } catch (RuntimeException | Error outage) {
                unavailable(outage);
            } finally {
                watchdog.commitEnded();
                finish(group);
            }
            leases.announce(group.stream()
                    .filter(entry -> entry.done && !entry.discarded && !entry.writes.isEmpty())
                    .map(entry -> entry.writer.lease.attempt())
                    .distinct()
                    .toList());
        }
    }

    /// The database is unavailable: nothing is acknowledged until a commit succeeds.
    public boolean isLate() {
        return late || watchdog.isSlow();
    }

    /// Stores the entries together if possible, else each writer's together, else one by one. Throws only in an
    /// outage.
    private void store(List<Entry> group) {
        if (write(group).isEmpty()) {
            return;
        }
        Map<Writer, List<Entry>> byWriter = group.stream()
                .collect(Collectors.groupingBy(entry -> entry.writer, LinkedHashMap::new, Collectors.toList()));
        for (List<Entry> entries : byWriter.values()) {
            if (write(entries).isPresent()) {
                entries.forEach(entry -> write(List.of(entry)).ifPresent(error -> reject(entry, error)));
            }
        }
    }

    /// @return the error with which the database rejected the transaction
    private Optional<Throwable> write(List<Entry> entries) {
        List<Entry> wanted = entries.stream()
                .filter(entry -> !entry.writer.rejected && (entry.verifies || !entry.writes.isEmpty()))
                .toList();
        boolean[] reachedCommit = {false};
        try {
            // In an outage even an empty transaction is tried, since its success is reported as the recovery.
            if (!wanted.isEmpty() || late) {
                transactions.executeWithoutResult(_ -> {
                    writeRows(withValidLeases(wanted));
                    reachedCommit[0] = true;
                });
            }
        } catch (RuntimeException | Error failure) {
            wanted.forEach(entry -> entry.inDoubt |= reachedCommit[0]);
            if (DatabaseErrors.isTransient(failure)) {
                throw failure;
            }
            return Optional.of(failure);
        }
        for (Entry entry : entries) {
            entry.done = true;
            entry.discarded = entry.writer.rejected;
            if (!entry.discarded) {
                entry.writes.forEach(entry.writer.acknowledged::add);
            }
        }
        return Optional.empty();
    }

    private List<Entry> withValidLeases(List<Entry> entries) {
        Set<AttemptLease> lost =
                leases.fence(entries.stream().map(entry -> entry.writer.lease).toList());
        for (Entry entry : entries) {
            if (lost.contains(entry.writer.lease)) {
                fail(entry.writer, Failure.LEASE_LOST);
            }
        }
        return entries.stream()
                .filter(entry -> !lost.contains(entry.writer.lease))
                .toList();
    }

    private void writeRows(List<Entry> entries) {
        List<AcknowledgedWork> predecessors = entries.stream()
                .map(entry -> entry.writer.acknowledged)
                .distinct()
                .toList();
        tables.repair().ensureStored(predecessors);
        // A sheet is updated in place, so that check cannot tell whether it is current.
        tables.write(entries.stream()
                .filter(entry -> entry.verifies)
                .flatMap(entry -> entry.writer.acknowledged.sheet().stream())
                .toList());
        List<Write> certain = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.inDoubt) { // these come first among the entries of their writer
                tables.writeAgain(entry.writes);
            } else {
                certain.addAll(entry.writes);
            }
        }
        tables.write(certain);
    }

    private static void reject(Entry entry, Throwable error) {
        entry.done = true;
        entry.discarded = true;
        if (!entry.writer.rejected) {
            String reason = StorableText.clean(String.valueOf(NestedExceptionUtils.getMostSpecificCause(error)), 500);
            LOG.error("The database rejected a row of attempt {}: {}", entry.writer.lease.attempt(), reason);
            fail(entry.writer, Failure.ROW_REJECTED);
        }
    }

    private static void fail(Writer writer, Failure failure) {
        if (!writer.rejected) {
            writer.discard();
            run(() -> writer.onFailure.accept(failure));
        }
    }

    private void recovered() {
        if (late) {
            LOG.info("The database is available again, and the waiting changes have been saved");
        }
        late = false;
        backoff = 0;
        skips = 0;
    }

    private void unavailable(Throwable outage) {
        if (late) {
            backoff = Math.min(2 * backoff + 1, LONGEST_BACKOFF);
            skips = backoff;
        } else {
            late = true;
            LOG.error("Changes cannot be saved; retrying until the database is available", outage);
        }
    }

    private synchronized boolean offer(Entry entry) {
        if (entry.bytes > 0 && openBytes + entry.bytes > CAPACITY_BYTES) {
            return false;
        }
        open.add(entry);
        openBytes += entry.bytes;
        return true;
    }

    private synchronized List<Entry> take() {
        List<Entry> group = open;
        open = new ArrayList<>();
        taken = group;
        return group;
    }

    private void finish(List<Entry> group) {
        synchronized (this) {
            taken = List.of();
            open.addAll(0, group.stream().filter(entry -> !entry.done).toList());
            group.forEach(entry -> openBytes -= entry.done ? entry.bytes : 0);
        }
        for (Entry entry : group) {
            if (entry.done && (!entry.discarded || entry.last)) {
                run(entry.committed);
            }
        }
    }

    private static void run(Runnable callback) {
        try {
            callback.run();
        } catch (RuntimeException | Error fault) {
            LOG.error("An acknowledgement could not be delivered", fault);
        }
    }
}
