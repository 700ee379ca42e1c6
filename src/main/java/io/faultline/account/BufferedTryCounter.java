package io.faultline.account;

import io.faultline.account.Guesses.Target;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Counts in memory for a server that has its database to itself, where each write waits for the disk. [#save]
/// copies the changes to [RateLimitTable], so a try that was given back before then is never written.
final class BufferedTryCounter implements TryCounter {

    /// The state of one target, in nanoseconds of a time whose origin is anywhere.
    private static final class Count {
        private long clearAt;
        private long savedClearAt;

        Count(long clearAt) {
            this.clearAt = clearAt;
            this.savedClearAt = clearAt;
        }
    }

    private final RateLimitTable table;
    private final LongSupplier nanos;
    private final Map<String, Count> counts = new LinkedHashMap<>(64, 0.75f, true);
    private final Object saving = new Object();
    private @Nullable String key;

    /// @param nanos a time that only passes, such as [System#nanoTime]: the clock on the wall may be set
    BufferedTryCounter(RateLimitTable table, LongSupplier nanos) {
        this.table = table;
        this.nanos = nanos;
    }

    @Override
    public synchronized Duration take(Target target) {
        Count count = count(target);
        long now = nanos.getAsLong();
        long each = target.oneMoreAfter().toNanos();
        // A loaded count is too high if the clock was set back while the server was stopped.
        long left = Math.clamp(count.clearAt - now, 0, target.atOnce() * each);
        long wait = left + each - target.atOnce() * each;
        count.clearAt = now + left + (wait > 0 ? 0 : each);
        return Duration.ofNanos(Math.max(0, wait));
    }

    @Override
    public synchronized void refund(Target target) {
        count(target).clearAt -= target.oneMoreAfter().toNanos();
    }

    @Override
    public synchronized void reset(Target target) {
        count(target).clearAt = nanos.getAsLong();
    }

    @Override
    public void save() {
        synchronized (saving) {
            var remaining = new HashMap<String, Duration>();
            var written = new HashMap<Count, Long>();
            synchronized (this) {
                long now = nanos.getAsLong();
                counts.values().removeIf(count -> count.clearAt - now <= 0 && count.savedClearAt - now <= 0);
                counts.forEach((hash, count) -> {
                    if (count.clearAt != count.savedClearAt) {
                        remaining.put(hash, Duration.ofNanos(count.clearAt - now));
                        written.put(count, count.clearAt);
                    }
                });
            }
            if (!remaining.isEmpty()) {
                table.writeAll(remaining);
                synchronized (this) {
                    written.forEach((count, clearAt) -> count.savedClearAt = clearAt);
                }
            }
        }
    }

    private Count count(Target target) {
        long now = nanos.getAsLong();
        if (key == null) {
            table.readAll().forEach((hash, time) -> counts.put(hash, new Count(now + time.toNanos())));
            key = table.key();
        }
        Count count = counts.computeIfAbsent(RateLimitTable.hash(key, target), _ -> new Count(now));
        while (counts.size() > MAX_TARGETS) {
            counts.remove(counts.keySet().iterator().next());
        }
        return count;
    }
}
