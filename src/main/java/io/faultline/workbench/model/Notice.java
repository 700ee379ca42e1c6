package io.faultline.workbench.model;

import io.faultline.kernel.SimTime;

/// Something that the learner should know about the attempt itself, and not about the fabric.
public record Notice(Kind kind, SimTime at, String text) {
    /// What it is about; the screen words it as it sees fit.
    public enum Kind {
        /// Nobody watched, so the clock was stopped.
        PAUSED_UNWATCHED,
        /// A line broke our own code and was skipped.
        OUR_FAULT,
        /// What is done cannot be written down at the moment, so nothing is acknowledged.
        JOURNAL_LATE,
        /// There is no next event to step to.
        NOTHING_DUE,
        /// An upgrade led it elsewhere, and it went on from there.
        UPGRADED,
        /// A command holds the prompt. The text is its progress, and the time is when it began to wait.
        WAITING,
        /// A command waits for the answer to a confirmation. The text is the question, or empty for `Read-Host`.
        CONFIRMING,
        /// Commands wait for the prompt. The text has one line for each.
        QUEUED,
        /// A script has been computing for a while.
        RUNNING,
        /// The attempt was reloaded from the database, without its unsaved changes.
        RELOADED,
        /// The clock was stopped before the deadline of an open task.
        DEADLINE,
        /// A command was not run, because it would have forfeited a prediction.
        PREDICTION,
        /// Another server writes the attempt, and this one replays its journal.
        READ_ONLY_REPLAY,
        /// A database failover has lost commands or answers.
        WORK_LOST,
        /// A later try has replaced this one.
        REPLACED;

        /// Whether the console shows it, instead of the page.
        public boolean isAboutPrompt() {
            return this == WAITING || this == CONFIRMING || this == QUEUED || this == RUNNING;
        }
    }
}
