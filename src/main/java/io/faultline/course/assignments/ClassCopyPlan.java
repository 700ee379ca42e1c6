package io.faultline.course.assignments;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;

/// How a class is copied to the next term.
///
/// @param days by how many calendar days all dates move; may be negative
/// @param zone in which the times of day stay the same, also across a change to daylight saving time
/// @param withStaff whether the other members of the staff keep their roles; only an owner may ask for it
public record ClassCopyPlan(String name, int days, ZoneId zone, boolean withStaff) {

    /// Ten years.
    public static final int MAX_DAYS = 3_660;

    public Dates shift(Dates dates) {
        Instant opens = shift(dates.opensAt());
        var shifted = new Dates(
                opens, dates.dueAt().map(this::shift), dates.closesAt().map(this::shift));
        if (shifted.fault().isEmpty()) {
            return shifted;
        }
        // A time in the hour that the clock skips has overtaken a later one, so the durations are kept instead.
        Duration by = Duration.between(dates.opensAt(), opens);
        return new Dates(
                opens, dates.dueAt().map(due -> due.plus(by)), dates.closesAt().map(end -> end.plus(by)));
    }

    private Instant shift(Instant time) {
        return time.atZone(zone).plusDays(days).toInstant();
    }
}
