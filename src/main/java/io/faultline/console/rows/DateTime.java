package io.faultline.console.rows;

import io.faultline.console.Moment;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/// A .NET DateTime on the simulated calendar. Every simulation starts on [#FIRST_DAY], and all hosts use UTC.
///
/// @param clock  the time of day at which the simulation started
/// @param micros since then; negative for earlier dates
/// @param zone   its `Kind`, which affects only how it is formatted
public record DateTime(LocalTime clock, long micros, Zone zone) {
    /// .NET's DateTimeKind, with the text of the format specifier `K`.
    public enum Zone {
        UNSPECIFIED(""),
        UTC("Z"),
        LOCAL("+00:00");

        final String suffix;

        Zone(String suffix) {
            this.suffix = suffix;
        }
    }

    /// A Monday, and the first of its month, so that `Day 2` is also the second day of the month.
    public static final LocalDate FIRST_DAY = LocalDate.of(2026, 6, 1);

    public static final LocalDateTime EARLIEST = LocalDateTime.of(1, 1, 1, 0, 0);
    public static final LocalDateTime LATEST = LocalDateTime.of(9999, 12, 31, 23, 59, 59, 999_999_000);

    /// Creates a local time.
    public DateTime(LocalTime clock, long micros) {
        this(clock, micros, Zone.LOCAL);
    }

    public DateTime in(Zone other) {
        return new DateTime(clock, micros, other);
    }

    /// As in .NET, the zone does not count.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DateTime date && clock.equals(date.clock) && micros == date.micros;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(micros);
    }

    public static DateTime of(Moment moment) {
        return new DateTime(
                moment.state().replicas().ground().clock(), moment.now().micros());
    }

    /// Returns the simulated time of the running script.
    public static DateTime now() {
        return ScriptContext.current()
                .map(context -> of(context.moment()))
                .orElseGet(() -> new DateTime(LocalTime.MIDNIGHT, 0));
    }

    /// Returns the time at which the simulation of the running script started.
    static DateTime start() {
        return new DateTime(now().clock, 0);
    }

    public LocalDateTime local() {
        return FIRST_DAY.atTime(clock).plus(micros, ChronoUnit.MICROS);
    }

    /// Returns another date on the same calendar.
    ///
    /// @throws io.faultline.console.ShellFailure outside of the years 1 to 9999
    public DateTime at(LocalDateTime local) {
        if (local.isBefore(EARLIEST) || local.isAfter(LATEST)) {
            throw ValueErrors.invalid(
                    "ArgumentOutOfRangeException",
                    "The added or subtracted value results in an un-representable DateTime.");
        }
        return new DateTime(clock, ChronoUnit.MICROS.between(FIRST_DAY.atTime(clock), local), zone);
    }

    public DateTime plus(Duration more) {
        return at(local().plus(more));
    }

    public Duration since(DateTime other) {
        return Duration.between(other.local(), local());
    }

    /// Returns the form that the lab's clock and JSON use: `14:05:00`, from the second day on `Day 2 14:05:00`.
    public String clockText() {
        long day = ChronoUnit.DAYS.between(FIRST_DAY, local().toLocalDate()) + 1;
        return (day == 1 ? "" : "Day " + day + " ") + DateFormat.format(this, "HH:mm:ss");
    }

    /// Returns the form that PowerShell uses inside a string.
    @Override
    public String toString() {
        return DateFormat.format(this, "MM/dd/yyyy HH:mm:ss");
    }
}
