package io.faultline.planning.result.verdict;

import io.faultline.advisor.facts.CheckOutcome;

/// The verdict on one requirement, from the best to the worst.
public enum VerdictState {
    MET("Met"),
    /// Met once the listed changes are made, and while the listed limits hold.
    MET_IF("Met if"),
    /// The verdict depends on something that the scenario does not state.
    UNKNOWN("Unknown"),
    NOT_MET("Not met");

    private final String title;

    VerdictState(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    /// Returns the verdict that the worst outcome of its checks gives.
    public static VerdictState of(CheckOutcome worst) {
        return switch (worst) {
            case PASSED, NOT_CHECKED, WARNING -> MET;
            case OPEN -> UNKNOWN;
            case FAILED -> NOT_MET;
        };
    }
}
