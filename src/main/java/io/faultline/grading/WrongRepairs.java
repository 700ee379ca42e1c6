package io.faultline.grading;

import io.faultline.fabric.event.Event;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Wrong guesses with `Repair-Fault` in an incident. Each rules out a cause, so it is recorded and charged as a hint.
@NullMarked
public final class WrongRepairs {
    /// Takes the place of the step ID in the [HintBought] of a wrong guess.
    public static final String STEP = "Repair-Fault";

    /// The share of the lab's points that each wrong guess costs.
    public static final int PERCENT = 20;

    private WrongRepairs() {}

    /// Returns the rule as it is announced to the learner. Only a graded assignment shows the points of an incident.
    public static String rule(boolean graded) {
        return "Repair-Fault sends a technician to one physical part. After a wrong guess, the solution is no longer unaided."
                + (graded ? " Each wrong guess costs " + PERCENT + "% of the points." : "");
    }

    /// Returns the cost of one wrong guess in a lab with so many points.
    public static int cost(int possible) {
        return Math.ceilDiv(possible * PERCENT, 100);
    }

    public static int count(List<HintBought> hints) {
        return (int) hints.stream().filter(HintBought::isWrongRepair).count();
    }

    static boolean isReportedBy(Event event) {
        return event instanceof Event.CommandRefused refused
                && refused.refusals().stream()
                        .anyMatch(refusal -> refusal.reason().equals("NothingToRepair"));
    }
}
