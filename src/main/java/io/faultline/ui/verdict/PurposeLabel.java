package io.faultline.ui.verdict;

import io.faultline.workbench.model.Purpose;

/// The wording for whether an attempt is practice or counts for an assignment.
public final class PurposeLabel {

    private PurposeLabel() {}

    public static String of(Purpose purpose) {
        return purpose == Purpose.PRACTICE ? "Practice attempt" : "Counts for an assignment";
    }
}
