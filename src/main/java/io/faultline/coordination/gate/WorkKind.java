package io.faultline.coordination.gate;

import static java.time.Duration.ofMinutes;

import java.time.Duration;
import java.util.Locale;

/// The kinds of expensive work, with their limits. Kinds share no slots, so long work never holds up a page.
public enum WorkKind {
    /// Building a page.
    PAGE("page", WorkLimits.of(Math.max(2, processors()), 500, 50).withLongestWait(Duration.ofSeconds(45))),
    /// Hashing the recovery phrase of a learner who joins or signs in.
    SIGN_IN("sign-in", WorkLimits.of(Math.max(1, processors() / 2), 500, 5).withLongestWait(Duration.ofSeconds(45))),

    /// A page's request for shared results. It mostly waits, and its expensive parts take slots of their own kinds.
    CALCULATION("calculation", WorkLimits.of(300, 0, 20).withLongestWait(Duration.ofSeconds(1))),

    /// Leaves half of the processors to labs, but never lets one slow assessment hold up all others.
    ASSESSMENT("assessment", WorkLimits.of(Math.max(2, processors() / 2), 50, 6).withBudget(ofMinutes(10))),

    DESIGN_SIMULATION("simulation", WorkLimits.of(3, 100, 3).withBudget(ofMinutes(60))),

    /// A page needs one for the current state and one for each design.
    FAILURE_SWEEP("simulation", WorkLimits.of(64, 100, 24).withBudget(ofMinutes(60))),

    /// Takes milliseconds for a few nodes. A page cancels its run when the next failure is selected.
    WHAT_IF_SIMULATION("simulation", WorkLimits.of(2, 200, 6).withBudget(ofMinutes(1))),
    /// A refresh of the status beside a running cluster. Each page has one at a time.
    CLUSTER_STATUS(
            "assessment", WorkLimits.of(Math.max(2, processors() / 2), 500, 10).withBudget(ofMinutes(2))),
    /// The failures of a cluster that is too large to simulate them with each refresh.
    STATUS_SIMULATION("simulation", WorkLimits.of(2, 50, 3).withBudget(ofMinutes(30))),
    RUNBOOK("simulation", WorkLimits.of(6, 50, 3).withBudget(ofMinutes(30))),
    REHEARSAL_CHECK("check", WorkLimits.of(40, 50, 5).withBudget(ofMinutes(30))),
    FAST_FORWARD("fast-forward", WorkLimits.of(8, 50, 3)),

    /// Uploaded files may take a quarter of the heap, and at least the largest upload. Reading them needs a multiple.
    INVENTORY_IMPORT(
            "import",
            WorkLimits.of(heapBytes() >= 2L << 30 ? 2 : 1, 50, 3)
                    .withLongestWait(ofMinutes(1))
                    .withMemory(Math.max(200L << 20, heapBytes() / 4))),

    /// Reading a blueprint takes about 100 times its size in memory, and running its commands a whole core.
    SANDBOX(
            "start of the sandbox",
            WorkLimits.of(1, 30, 3).withLongestWait(ofMinutes(1)).withBudget(ofMinutes(1))),

    /// A whole class opens a shared sandbox at once. Only small ones can be shared.
    SHARED_SANDBOX(
            "start of the sandbox",
            WorkLimits.of(Math.max(2, processors() / 2), 500, 3)
                    .withLongestWait(ofMinutes(2))
                    .withBudget(ofMinutes(1))),
    COMMAND_REPLAY("replay", WorkLimits.of(1, 30, 3).withBudget(ofMinutes(1))),

    /// Is never refused, because the previous try is already read-only. An attempt has one retry at a time.
    RETRY(
            "retry",
            WorkLimits.of(Math.max(2, processors()), Integer.MAX_VALUE, Integer.MAX_VALUE)
                    .withLongestWait(Duration.ofSeconds(10))),

    TRY_COMPARISON("comparison", WorkLimits.of(2, 100, 6)),
    /// Looks whether the instructions of a guided lab still work. Nobody waits for it, and a refusal only means
    /// silence.
    DEAD_END_SEARCH("check", WorkLimits.of(1, 200, 2).withBudget(ofMinutes(1))),
    EXERCISE("analysis", WorkLimits.of(1, 10, 3).withBudget(ofMinutes(3))),

    /// Empties the queue of checks in the database, so one waiting request is enough. Its process limits time and
    /// memory.
    QUICK_LAB_CHECK("check", WorkLimits.of(1, 1, 2)),

    FULL_LAB_CHECK("check", WorkLimits.of(1, 1, 2));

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

    /// Returns the additional slots for exams, which must not wait for long work that is yielding to labs.
    int examSlots() {
        return this == ASSESSMENT || this == DESIGN_SIMULATION ? 1 : 0;
    }

    /// Returns what messages call the work.
    String noun() {
        return noun;
    }

    /// Returns its name in metrics.
    String tag() {
        return name().toLowerCase(Locale.ROOT);
    }

    private static int processors() {
        return Runtime.getRuntime().availableProcessors();
    }

    private static long heapBytes() {
        return Runtime.getRuntime().maxMemory();
    }
}
