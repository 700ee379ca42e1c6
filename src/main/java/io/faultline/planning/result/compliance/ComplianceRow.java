package io.faultline.planning.result.compliance;

import java.util.List;

/// One limit of a policy, and what one cluster or design has.
///
/// @param key    stable across releases, such as `spareHosts`; for a custom rule, its ID
/// @param actual a few words, such as `N+1`; if a figure is missing, its name. May be empty.
/// @param detail the message of the deciding rule; empty if none reported
/// @param rule   the ID of the deciding rule, or of the limit's own rule if none reported
/// @param exceptionRules the rules that an exception must disable to waive the limit; empty if nothing is to be waived
/// @param changes the required changes of a design that the limit causes
public record ComplianceRow(
        String key,
        String title,
        String required,
        ComplianceState state,
        String actual,
        String detail,
        String rule,
        List<String> exceptionRules,
        List<String> changes) {

    /// Returns the state with the figure, such as `Violates: N+1`.
    public String result() {
        if (actual.isEmpty()) {
            return state.title();
        }
        return state.title() + (state == ComplianceState.UNKNOWN ? " (" + actual + ")" : ": " + actual);
    }

    /// Returns whether it is neither met, waived nor irrelevant.
    public boolean needsAttention() {
        return state == ComplianceState.VIOLATES || state == ComplianceState.UNKNOWN;
    }
}
