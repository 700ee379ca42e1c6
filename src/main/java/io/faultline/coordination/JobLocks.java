package io.faultline.coordination;

/// Lets one server at a time run a job.
///
/// The lock of a server that has died or is frozen expires after 30 s, and the frozen server may then still finish
/// its run. So the lock saves duplicate work, but each write of a job must be safe to repeat.
public interface JobLocks {
    /// The locks of a server that has its database to itself.
    JobLocks NONE = (_, job) -> {
        job.run();
        return true;
    };

    /// Runs the job on the calling thread unless it is running elsewhere. Do not call this in a transaction.
    ///
    /// @param name at most 64 characters
    /// @return whether it ran
    boolean runExclusively(String name, Runnable job);
}
