package io.faultline.lab.view;

import io.faultline.kernel.SimTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// When one VM or cluster was offline. Every downtime that Faultline grades or shows is measured by this class.
///
/// @param ended the latest finished outages, oldest first
/// @param since the start of the present outage; null while it is online
/// @param endedMicros the length of all finished outages, including those that are no longer listed
@NullMarked
public record DowntimeLog(List<Period> ended, @Nullable SimTime since, long endedMicros) {
    public static final DowntimeLog NONE = new DowntimeLog(List.of(), null, 0);

    private static final int MAX_LISTED = 1_000;

    /// A finished outage.
    public record Period(SimTime from, SimTime to) {
        public long micros() {
            return to.microsSince(from);
        }
    }

    /// Returns the history after an observation; the same instance if that changes nothing.
    public DowntimeLog observe(boolean online, SimTime now) {
        if (since == null) {
            return online ? this : new DowntimeLog(ended, now, endedMicros);
        }
        if (!online) {
            return this;
        }
        List<Period> all = new ArrayList<>(ended.subList(ended.size() == MAX_LISTED ? 1 : 0, ended.size()));
        all.add(new Period(since, now));
        return new DowntimeLog(List.copyOf(all), null, endedMicros + now.microsSince(since));
    }

    public boolean isOffline() {
        return since != null;
    }

    /// Returns the downtime up to now, including the present outage.
    public long totalMicros(SimTime now) {
        return endedMicros + (since == null ? 0 : now.microsSince(since));
    }

    public Optional<Period> endingAt(long micros) {
        return ended.reversed().stream()
                .filter(period -> period.to().micros() == micros)
                .findFirst();
    }

    /// Returns the history as it was at an earlier time.
    public DowntimeLog until(SimTime time) {
        List<Period> later =
                ended.stream().filter(period -> period.to().isAfter(time)).toList();
        SimTime begun = later.isEmpty() ? since : later.getFirst().from();
        return new DowntimeLog(
                ended.subList(0, ended.size() - later.size()),
                begun == null || begun.isAfter(time) ? null : begun,
                endedMicros - later.stream().mapToLong(Period::micros).sum());
    }
}
