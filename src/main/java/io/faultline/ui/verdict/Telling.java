package io.faultline.ui.verdict;

import io.faultline.lab.Mode;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.Disclosure;

/// What a screen may tell of an attempt, as its [Disclosure] has decided.
///
/// @param ticks a check ticks as soon as it is decided, and points are shown
/// @param seen  what was seen is told
public record Telling(boolean ticks, boolean seen) {
    public static final Telling ALL = new Telling(true, true);

    /// @param handedIn whether it is
    public static Telling of(Attempt attempt, boolean handedIn) {
        return of(attempt.disclosure(handedIn));
    }

    /// @param over nothing can be changed any more by whoever looks
    public static Telling of(Mode mode, boolean over) {
        return of(new Disclosure(mode, over));
    }

    private static Telling of(Disclosure disclosure) {
        return new Telling(disclosure.showsPoints(), disclosure.showsFeedback());
    }
}
