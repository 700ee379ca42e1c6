package io.faultline.account;

import io.faultline.account.Guesses.Target;
import java.time.Duration;

/// Where [Guesses] counts tries. For each target it keeps the time at which all tries are available again.
interface TryCounter {

    /// The most targets that are kept.
    int MAX_TARGETS = 20_000;

    /// Counts a try and returns zero, or counts nothing and returns how long to wait.
    Duration take(Target target);

    /// Gives one try back.
    void refund(Target target);

    /// Gives all tries back.
    void reset(Target target);

    /// Stores the counts that are only in memory.
    void save();
}
