package io.faultline.course.exams;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The periods in which the time of an exam stood still. They are sorted, and overlapping ones count once.
final class Stoppages {

    record Period(Instant start, Instant end) {

        Duration length() {
            return Duration.between(start, end);
        }
    }

    private final List<Period> periods = new ArrayList<>();

    Stoppages(Collection<Period> unsorted) {
        for (Period next :
                unsorted.stream().sorted(Comparator.comparing(Period::start)).toList()) {
            if (periods.isEmpty() || next.start().isAfter(periods.getLast().end())) {
                if (next.end().isAfter(next.start())) {
                    periods.add(next);
                }
            } else if (next.end().isAfter(periods.getLast().end())) {
                periods.add(new Period(periods.removeLast().start(), next.end()));
            }
        }
    }

    Stoppages since(Instant from) {
        return new Stoppages(periods.stream()
                .map(period -> period.start().isBefore(from) ? new Period(from, period.end()) : period)
                .toList());
    }

    Stoppages plus(Stoppages other) {
        return new Stoppages(
                Stream.concat(periods.stream(), other.periods.stream()).toList());
    }

    /// Moves a deadline by every period that began before it was reached.
    Instant postpone(Instant deadline) {
        Instant moved = deadline;
        for (Period period : periods) {
            if (period.start().isBefore(moved)) {
                moved = moved.plus(period.length());
            }
        }
        return moved;
    }

    /// Returns how long time stood still before an instant.
    Duration before(Instant time) {
        return periods.stream()
                .filter(period -> period.start().isBefore(time))
                .map(period -> period.end().isAfter(time) ? Duration.between(period.start(), time) : period.length())
                .reduce(Duration.ZERO, Duration::plus);
    }
}
