package io.faultline.authoring;

import java.util.List;
import java.util.Optional;

/// The state of the checks of a draft.
///
/// @param quick the latest quick check; its report is the previous one while it is pending
/// @param full the latest full check, which may be of an earlier version
public record DraftChecks(long draftVersion, Run quick, Optional<Run> full) {

    /// How far a check is. One that was running on a server that stopped is queued again.
    public enum State {
        QUEUED,
        RUNNING,
        DONE
    }

    /// One check of one version of the draft.
    public record Run(long draftVersion, State state, int percent, LintReport report) {
        public boolean isPending() {
            return state != State.DONE;
        }
    }

    public boolean isPending() {
        return quick.isPending() || full.filter(Run::isPending).isPresent();
    }

    /// Returns the report of the full check, if it is finished and the draft has not changed since.
    public Optional<LintReport> currentFullReport() {
        return full.filter(run -> !run.isPending() && run.draftVersion() == draftVersion)
                .map(Run::report);
    }

    /// Returns the most complete report on the draft.
    public LintReport report() {
        return currentFullReport().orElse(quick.report());
    }

    /// Returns what only the full check found in an earlier version of the draft.
    public List<LintReport.Item> outdatedFindings() {
        return full.filter(_ -> currentFullReport().isEmpty()).stream()
                .flatMap(run -> run.report().findings().stream())
                .filter(LintReport.Item::played)
                .toList();
    }

    public boolean allowsPreview() {
        return !quick.isPending()
                && quick.draftVersion() == draftVersion
                && !quick.report().modes().isEmpty();
    }

    public boolean allowsPublishing() {
        return currentFullReport().filter(report -> report.countErrors() == 0).isPresent();
    }
}
