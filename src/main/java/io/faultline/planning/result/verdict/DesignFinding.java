package io.faultline.planning.result.verdict;

import io.faultline.advisor.Finding;

/// A finding of a scenario rule on a finished design.
///
/// @param notApplicable why it does not count for this design; empty if it does
public record DesignFinding(Finding finding, String notApplicable) {

    public boolean applies() {
        return notApplicable.isEmpty();
    }
}
