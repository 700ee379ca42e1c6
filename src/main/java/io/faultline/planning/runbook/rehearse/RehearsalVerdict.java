package io.faultline.planning.runbook.rehearse;

import java.util.List;

/// The result of a rehearsal. The component names are stored.
///
/// @param figures sentences on the running VMs, their outage and their data loss; empty if nothing was measured
/// @param reasons sentences; at least one
public record RehearsalVerdict(Kind kind, List<String> figures, List<String> reasons) {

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
        return new RehearsalVerdict(Kind.NOT_CHECKED, List.of(), List.of(reason));
    }

    /// Returns this earlier result with the reason why a later check gave none.
    public RehearsalVerdict notCheckedAgain(RehearsalVerdict later) {
        return new RehearsalVerdict(
                kind,
                figures,
                List.of("This is the stored result. It cannot be checked again. " + String.join(" ", later.reasons())));
    }
}
