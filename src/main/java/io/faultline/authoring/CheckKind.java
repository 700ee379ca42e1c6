package io.faultline.authoring;

import java.time.Duration;

/// How thoroughly a draft is checked, and what that may cost.
public enum CheckKind {
    /// Reads the lab and its solutions. It runs after every change.
    QUICK(Duration.ofSeconds(60), 192),
    /// Also plays the solutions, as `faultline lint` does.
    FULL(Duration.ofMinutes(10), 384);

    private final Duration timeLimit;
    private final int heapMegabytes;

    CheckKind(Duration timeLimit, int heapMegabytes) {
        this.timeLimit = timeLimit;
        this.heapMegabytes = heapMegabytes;
    }

    Duration timeLimit() {
        return timeLimit;
    }

    int heapMegabytes() {
        return heapMegabytes;
    }
}
