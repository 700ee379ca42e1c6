package io.faultline.ui.verdict;

import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Mode;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.Disclosure;

/// What a screen may tell of an attempt, as its [Disclosure] has decided.
///
/// @param ticks a check ticks as soon as it is decided, and points are shown
/// @param seen  what was seen is told
/// @param answers the correct answers are shown
public record Telling(boolean ticks, boolean seen, boolean answers) {
    public static final Telling ALL = new Telling(true, true);

    public Telling(boolean ticks, boolean seen) {
        this(ticks, seen, seen);
    }

    /// @param handedIn whether it is
    public static Telling of(Attempt attempt, boolean handedIn) {
        return of(attempt.disclosure(handedIn));
    }

    /// @param over nothing can be changed any more by whoever looks
    public static Telling of(Mode mode, boolean over) {
        return of(new Disclosure(mode, over));
    }

    public static Telling of(Disclosure disclosure) {
        return new Telling(disclosure.showsPoints(), disclosure.showsFeedback(), disclosure.showsAnswers());
    }

    /// Returns why a check matters; empty if the disclosed verdict does not say so.
    public String why(Check check, Verdict verdict) {
        return verdict.why().isEmpty() || check.why().isEmpty() ? verdict.why() : check.why();
    }
}
