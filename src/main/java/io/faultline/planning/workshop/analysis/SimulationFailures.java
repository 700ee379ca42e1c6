package io.faultline.planning.workshop.analysis;

import io.faultline.coordination.gate.BudgetExceededException;
import io.faultline.source.ProblemException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Words the reason why a background simulation has stopped without a result.
public final class SimulationFailures {

    private static final Logger LOG = LoggerFactory.getLogger(SimulationFailures.class);

    private SimulationFailures() {}

    /// Returns a sentence for the page, and logs an internal error.
    public static String explain(Throwable failure) {
        if (failure instanceof BudgetExceededException exceeded) {
            return exceeded.getMessage();
        }
        if (failure instanceof ProblemException impossible) {
            return impossible.problems().getFirst().message();
        }
        if (failure instanceof OutOfMemoryError) {
            return "The simulation needs more memory than the server has free.";
        }
        LOG.error("A simulation failed", withoutMessage(failure));
        return "The simulation stopped with an internal error.";
    }

    /// Returns the type and stack trace of an exception, whose message could quote a confidential inventory.
    static Throwable withoutMessage(Throwable fault) {
        var anonymous = new IllegalStateException(fault.getClass().getName());
        anonymous.setStackTrace(fault.getStackTrace());
        return anonymous;
    }
}
