package io.faultline.planning.runbook.rehearse;

import java.util.List;

/// The result of a rehearsal.
///
/// @param reasons sentences; at least one
public record RehearsalVerdict(Kind kind, List<String> reasons) {

    /// Whether the rehearsal achieved what the automated run did.
    public enum Kind {
        PASSED("Passed"),
        FAILED("Failed"),
        /// The two cannot be compared.
        NOT_CHECKED("Not checked");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    public static RehearsalVerdict notChecked(String reason) {
        return new RehearsalVerdict(Kind.NOT_CHECKED, List.of(reason));
    }
}
