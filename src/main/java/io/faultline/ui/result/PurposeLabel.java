package io.faultline.ui.result;

import io.faultline.workbench.model.Purpose;

/// The wording for whether an attempt is practice or counts for an assignment.
final class PurposeLabel {

    private PurposeLabel() {}

    static String of(Purpose purpose) {
        return purpose == Purpose.PRACTICE ? "Practice, not graded" : "Counts for an assignment";
    }
}
