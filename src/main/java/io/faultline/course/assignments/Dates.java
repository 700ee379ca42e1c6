package io.faultline.course.assignments;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// From when on an assignment can be begun, until when it is in time, and until when it is taken at all.
public record Dates(Instant opensAt, Optional<Instant> dueAt, Optional<Instant> closesAt) {

    public static Dates from(Instant opensAt) {
        return new Dates(opensAt, Optional.empty(), Optional.empty());
    }

    public static Dates of(Instant opensAt, Instant dueAt, Instant closesAt) {
        return new Dates(opensAt, Optional.of(dueAt), Optional.of(closesAt));
    }

    /// What is wrong with them, in a sentence.
    public Optional<String> fault() {
        if (dueAt.filter(due -> !due.isAfter(opensAt)).isPresent()) {
            return Optional.of("The due date is before the opening date.");
        }
        if (closesAt.filter(close -> !close.isAfter(opensAt)).isPresent()) {
            return Optional.of("The closing date is before the opening date.");
        }
        boolean closesFirst =
                closesAt.isPresent() && dueAt.filter(closesAt.get()::isBefore).isPresent();
        return closesFirst ? Optional.of("The closing date is before the due date.") : Optional.empty();
    }

    /// Returns the dates moved by calendar days. Their local times stay the same across a daylight saving change.
    public Dates plusDays(int days, ZoneId zone) {
        UnaryOperator<Instant> shift = time -> time.atZone(zone).plusDays(days).toInstant();
        Instant opens = shift.apply(opensAt);
        var shifted = new Dates(opens, dueAt.map(shift), closesAt.map(shift));
        if (shifted.fault().isEmpty()) {
            return shifted;
        }
        // A time in the hour that the clock skips has overtaken a later one, so the durations are kept instead.
        Duration by = Duration.between(opensAt, opens);
        return new Dates(opens, dueAt.map(due -> due.plus(by)), closesAt.map(end -> end.plus(by)));
    }

    /// Returns the dates of a learner who may have an extension.
    public Dates extendedBy(Optional<Allowance> allowance) {
        return allowance.map(more -> extended(more.extraMinutes())).orElse(this);
    }

    /// As they hold for somebody who has more time.
    Dates extended(int minutes) {
        var more = Duration.ofMinutes(minutes);
        return new Dates(opensAt, dueAt.map(due -> due.plus(more)), closesAt.map(close -> close.plus(more)));
    }

    /// Returns whether there is any time between the due date and the closing date.
    public boolean allowsLateWork() {
        return dueAt.filter(due -> !isClosed(due)).isPresent();
    }

    /// Returns the due date, or else the closing date.
    public Optional<Instant> deadline() {
        return dueAt.or(() -> closesAt);
    }

    public boolean isClosed(Instant now) {
        return closesAt.filter(close -> !now.isBefore(close)).isPresent();
    }

    /// As it stands in the audit.
    public String words() {
        return "opens " + opensAt + dueAt.map(due -> ", due " + due).orElse("")
                + closesAt.map(close -> ", closes " + close).orElse("");
    }
}
