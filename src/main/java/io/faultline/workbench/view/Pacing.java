package io.faultline.workbench.view;

import io.faultline.lab.Lab;
import io.faultline.lab.MarkingRules;

/// How a lab's scoring rules treat work on a step that has not opened.
public enum Pacing {
    /// It does not count: rules 1 and 2.
    IN_ORDER,
    /// It counts one step ahead: rules 3 to 5.
    ONE_STEP_AHEAD,
    /// The learner skips the open tasks first: from rules 6.
    SKIPPING;

    public static Pacing of(Lab lab) {
        MarkingRules rules = lab.scoring().rules();
        return rules.allowsSkipping() ? SKIPPING : rules.creditsEarlyWork() ? ONE_STEP_AHEAD : IN_ORDER;
    }
}
