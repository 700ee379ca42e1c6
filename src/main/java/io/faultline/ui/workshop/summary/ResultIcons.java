package io.faultline.ui.workshop.summary;

import io.faultline.assessment.check.VerdictState;
import io.faultline.ui.workshop.flow.StatusIcon;

/// Chooses the icon for a verdict.
public final class ResultIcons {

    private ResultIcons() {}

    public static StatusIcon of(VerdictState state) {
        return switch (state) {
            case MET -> StatusIcon.MET;
            case MET_IF -> StatusIcon.CONDITION;
            case UNKNOWN -> StatusIcon.UNCHECKED;
            case NOT_MET -> StatusIcon.FAILED;
        };
    }
}
