package io.faultline.planning.simulation;

import io.faultline.advisor.Need;
import io.faultline.kernel.Dice;
import io.faultline.kernel.SimTime;
import java.time.Duration;

/// What a design has to live through for one need: when, and whom it hits. It knows no design, so that it is the same
/// for all.
///
/// @param run  which of many
/// @param whom 0 to 1: the first to the last of those that it can hit
public record Accident(Need need, int run, SimTime at, double whom) {
    /// The longest interval of a replica has passed once, and the moment may be anywhere in the next one.
    private static final Duration SPAN = Duration.ofMinutes(15);

    static Accident draw(long seed, Need need, int run) {
        Dice dice = new Dice(seed);
        int into = dice.roll("proof.when", need.key(), run, (int) SPAN.toSeconds());
        SimTime at = SimTime.ZERO.plus(SPAN.plusSeconds(into));
        return new Accident(need, run, at, dice.roll("proof.whom", need.key(), run));
    }

    Accident delayedBy(Duration delay) {
        return new Accident(need, run, at.plus(delay), whom);
    }

    int among(int count) {
        return (int) (whom * count);
    }
}
