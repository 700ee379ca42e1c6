package io.faultline.coordination.gate;

import java.time.Duration;

/// The limits of one kind of work on one server.
///
/// @param perOwner running and waiting requests of one owner
/// @param budget running time, without the time spent waiting for a slot or yielding to labs
/// @param memoryBytes what all reservations of the kind may hold together
public record WorkLimits(
        int running, int waiting, int perOwner, Duration longestWait, Duration budget, long memoryBytes) {

    private static final Duration UNLIMITED = Duration.ofNanos(Long.MAX_VALUE);

    /// Returns limits on counts only.
    public static WorkLimits of(int running, int waiting, int perOwner) {
        return new WorkLimits(running, waiting, perOwner, UNLIMITED, UNLIMITED, 0);
    }

    public WorkLimits withLongestWait(Duration time) {
        return new WorkLimits(running, waiting, perOwner, time, budget, memoryBytes);
    }

    public WorkLimits withBudget(Duration time) {
        return new WorkLimits(running, waiting, perOwner, longestWait, time, memoryBytes);
    }

    public WorkLimits withMemory(long bytes) {
        return new WorkLimits(running, waiting, perOwner, longestWait, budget, bytes);
    }
}
