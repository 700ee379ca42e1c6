package io.faultline.ui.advisor.text;

import io.faultline.planning.simulation.Breaker.Found;
import io.faultline.planning.simulation.Breaker.Struck;
import io.faultline.planning.simulation.Limits;
import io.faultline.planning.simulation.Outcome;
import io.faultline.units.Units;
import java.time.Duration;

/// Says what breaks a fabric, and how badly.
public final class BrokenWords {
    private static final Duration NOTICED = Duration.ofSeconds(1);
    private static final Duration ASKED = Duration.ofDays(3_650);

    private BrokenWords() {}

    public static String headline(Found found) {
        if (found.struck().isEmpty()) {
            return "No VM is running, so there is nothing to test.";
        }
        if (found.broken().isEmpty()) {
            return "All simulated single and double failures stay within the test limit.";
        }
        int least = found.broken().getFirst().blow().faults().size();
        long count = found.broken().stream()
                .filter(one -> one.blow().faults().size() == least)
                .count();
        String cases =
                count + (least == 1 ? " single" : " double") + (count == 1 ? " failure exceeds" : " failures exceed");
        return (least == 1 ? "" : "All simulated single failures stay within the test limit. ") + cases
                + " the test limit.";
    }

    /// What was asked, and what came of it.
    public static String measure(Struck struck, Limits limits) {
        var limit = limits.of(struck.blow());
        String asked = "Test limit: RTO " + Units.duration(limit.rto())
                + (limit.rpo().compareTo(ASKED) > 0
                        ? ""
                        : limit.rpo().isZero() ? ", RPO 0" : ", RPO " + Units.duration(limit.rpo()));
        return asked + ". Simulated: " + outcome(struck.outcome()) + ".";
    }

    private static String outcome(Outcome outcome) {
        String away = outcome.rto()
                .map(length -> length.compareTo(NOTICED) < 0
                        ? "no downtime"
                        : outcome.vm() + " was down for " + Units.duration(whole(length)))
                .orElse(outcome.vm() + " did not recover");
        return outcome.rpo().compareTo(NOTICED) < 0
                ? away
                : away + ", " + Units.duration(whole(outcome.rpo())) + " of data lost";
    }

    /// For a cell of the table: `4:55`, `1:04:45`, `never`; `5:30 lost` where only what was lost is too much.
    public static String brief(Struck struck, Limits limits) {
        var outcome = struck.outcome();
        boolean late = outcome.rto()
                .filter(away -> away.compareTo(limits.of(struck.blow()).rto()) <= 0)
                .isEmpty();
        return struck.broken() && !late
                ? clock(outcome.rpo()) + " lost"
                : outcome.rto().map(BrokenWords::clock).orElse("never");
    }

    public static String clock(Duration length) {
        long seconds = length.toSeconds();
        return seconds == 0
                ? "0"
                : seconds < 3_600
                        ? "%d:%02d".formatted(seconds / 60, seconds % 60)
                        : "%d:%02d:%02d".formatted(seconds / 3_600, seconds / 60 % 60, seconds % 60);
    }

    private static Duration whole(Duration length) {
        return Duration.ofSeconds(length.toSeconds());
    }

    /// As a part of a class.
    public static String tone(Struck struck) {
        boolean calm = struck.outcome().rto().orElse(ASKED).compareTo(NOTICED) < 0;
        return struck.broken() ? "broken" : calm ? "calm" : "in-time";
    }
}
