package io.faultline.ui.advisor.element;

import io.faultline.advisor.Line;

/// How well a technology serves one requirement.
public record Rating(String word, StatusIcon icon) {

    public static Rating of(Line.Kind kind) {
        return switch (kind) {
            case STOPS, LACKS -> new Rating("Blocked", StatusIcon.FAILED);
            case AT_A_COST, STANDS_IN -> new Rating("Trade-off", StatusIcon.CONDITION);
            case ANSWERS -> new Rating("Suitable", StatusIcon.MET);
            case HELPS -> new Rating("Supporting", StatusIcon.SUPPORTING);
            case LOSES, NOT_ITS_JOB, DOES_NOT_PROTECT -> new Rating("Not applicable", StatusIcon.INAPPLICABLE);
        };
    }
}
