package io.faultline.workbench.model;

import io.faultline.kernel.SimTime;

/// One entry of the journal: what was given, and when in virtual time.
///
/// @param seq     1, 2, 3… within the attempt
/// @param spoiled why our own code could not carry it out, so that replay skips it; empty for nearly all
/// @param typed   the input that issued a command, for display only; empty if it was not recorded
public record JournalLine(long seq, SimTime at, Kind kind, String text, String spoiled, String typed) {

    public JournalLine(long seq, SimTime at, Kind kind, String text, String spoiled) {
        this(seq, at, kind, text, spoiled, "");
    }

    public enum Kind {
        /// A canonical console line that is one command.
        COMMAND,
        /// An answer to a question of the lab, as `check=value`.
        ANSWER,
        /// A hint that was read, as `step#number`.
        HINT,
        /// A check that an upgrade has made impossible was passed.
        PASS,
        /// A task was skipped. Its text is the ID of the check.
        SKIP,
        /// An answer from an earlier try, as a [CarriedLine].
        CARRIED,
        /// The lab was handed in: nothing after it counts. Its text is a [SubmissionLine].
        HAND_IN
    }

    public static JournalLine of(long seq, SimTime at, Kind kind, String text) {
        return new JournalLine(seq, at, kind, text, "");
    }

    public JournalLine spoiledBy(RuntimeException fault) {
        return new JournalLine(seq, at, kind, text, fault.toString(), typed);
    }

    public boolean isSpoiled() {
        return !spoiled.isEmpty();
    }
}
