package io.faultline.grading;

import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;

/// Of a check that nobody can be asked for. It costs nobody anything.
record AbsentMonitor(Check check, Ruling ruling) implements Monitor {

    /// The check is about something that is not simulated.
    AbsentMonitor(Check check) {
        this(
                check,
                new Ruling(
                        Verdict.State.NOT_MODELLED,
                        "This check depends on " + String.join(", ", check.ledger()) + ", which is not simulated.",
                        null,
                        check.points()));
    }

    static AbsentMonitor lapsed(Check check, SimTime at) {
        return new AbsentMonitor(
                check,
                new Ruling(
                        Verdict.State.LAPSED,
                        "The cause was removed before the error could occur.",
                        at,
                        check.points()));
    }

    @Override
    public boolean isSettled() {
        return true;
    }
}
