package io.faultline.planning.simulation;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// One simulated run and its outcome for the VMs whose requirement it tests.
///
/// @param withinEstimate whether no VM did worse than was calculated
/// @param withinTargets  whether every VM met its RPO and RTO
public record Measured(Accident accident, Outcome outcome, boolean withinEstimate, boolean withinTargets) {

    public String vm() {
        return outcome.vm();
    }

    public Optional<Duration> rto() {
        return outcome.rto();
    }

    public Duration rpo() {
        return outcome.rpo();
    }

    public List<Outcome.Line> done() {
        return outcome.done();
    }
}
