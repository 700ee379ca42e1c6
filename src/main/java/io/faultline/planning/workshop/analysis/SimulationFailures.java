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
        LOG.error("A simulation failed", SweepJob.withoutMessage(failure));
        return "The simulation stopped with an internal error.";
    }
}
