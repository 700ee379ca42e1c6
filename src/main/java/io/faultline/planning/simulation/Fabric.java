package io.faultline.planning.simulation;

import io.faultline.blueprint.Blueprint;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Simulation;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.RecoveryEstimate;
import io.faultline.simulation.FabricSimulation;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/// A design that can run.
///
/// @param text     the blueprint as anybody could write it
/// @param assumed  what nobody told, as sentences
/// @param decision time until people have noticed and decided
public record Fabric(String text, Blueprint blueprint, List<String> assumed, Duration decision) {
    private static final String FILE = "design.yaml";
    private static final Pattern BLUEPRINT_KEY = Pattern.compile("\\w\\[\\d+]|^defaults\\.");

    public Fabric {
        assumed = List.copyOf(assumed);
    }

    /// @throws ProblemException when no such fabric can be
    static Fabric of(String text, List<String> assumed, Duration decision) {
        try {
            return new Fabric(text, Blueprint.read(FILE, text), assumed, decision);
        } catch (ProblemException refused) {
            Problem first = refused.problems().getFirst();
            if (!BLUEPRINT_KEY.matcher(first.message()).find()) {
                throw refused;
            }
            // The user did not write this blueprint, so its keys explain nothing.
            throw ProblemException.of(Problem.at(
                            "the design",
                            0,
                            "",
                            "A host, VM or storage value of this design is outside the range that the simulator supports.")
                    .maybe("Details: " + first.message()));
        }
    }

    /// Returns the fabric with operators who also take the calculated time to fail over replicas, since the simulated
    /// commands take none. They have one delay, so it is left out if another manual recovery has no such phase.
    public Fabric withFailoverTimeOf(DesignResult assessed) {
        Duration failover = assessed.requirements().stream()
                .filter(verdict -> SimulationCoverage.whyNotSimulated(verdict, assessed.design())
                        .isEmpty())
                .flatMap(verdict -> verdict.expected().stream())
                .filter(RecoveryEstimate::isManual)
                .map(estimate -> estimate.length(RecoveryEstimate.Phase.REPLICA_FAILOVER))
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        return new Fabric(text, blueprint, assumed, decision.plus(failover));
    }

    /// Starts a simulation at time zero.
    Simulation<FabricState, Command, Event, Timer> start() {
        return FabricSimulation.start(blueprint.state(), blueprint.seed());
    }
}
