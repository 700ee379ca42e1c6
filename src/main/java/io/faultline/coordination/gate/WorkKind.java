package io.faultline.coordination.gate;

import java.time.Duration;
import java.util.Locale;

/// The kinds of expensive work, with their limits. Kinds share no slots, so long work never holds up a page.
public enum WorkKind {
    /// Building a page.
    PAGE("page", WorkLimits.of(Math.max(2, processors()), 1_000, 50).withLongestWait(Duration.ofSeconds(10))),

    /// A page's request for shared results. It mostly waits, and its expensive parts take slots of their own kinds.
    CALCULATION("calculation", WorkLimits.of(300, 0, 20)),

    /// Leaves half of the processors to labs, but never lets one slow assessment hold up all others.
    ASSESSMENT("assessment", WorkLimits.of(Math.max(2, processors() / 2), 50, 6).withBudget(Duration.ofMinutes(10)));

    private final String noun;

    @SuppressWarnings("ImmutableEnumChecker") // a record of numbers and durations
    private final WorkLimits limits;

    WorkKind(String noun, WorkLimits limits) {
        this.noun = noun;
        this.limits = limits;
    }

    public WorkLimits limits() {
        return limits;
    }

    /// Returns what messages call the work.
    String noun() {
        return noun;
    }

    /// Returns its name in metrics and thread names.
    String tag() {
        return name().toLowerCase(Locale.ROOT);
    }

    private static int processors() {
        return Runtime.getRuntime().availableProcessors();
    }
}
