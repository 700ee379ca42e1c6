package io.faultline.planning.simulation;

import io.faultline.advisor.ProductLimits;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.SimulatedResult;
import io.faultline.source.ProblemException;
import java.util.List;
import java.util.Optional;

/// A design after its simulation.
///
/// @param design   with verdicts that take the runs into account
/// @param fabric   empty if the design cannot be simulated
/// @param problem  why it cannot; otherwise empty
public record DesignProof(DesignResult design, Optional<Fabric> fabric, List<Evidence> evidence, String problem) {

    /// Simulates all runs of a design.
    public static DesignProof run(DesignResult design, ProductLimits limits, long seed) {
        try {
            return of(new Proof(design, limits, Proof.runsFor(design.design()), seed).run());
        } catch (ProblemException impossible) {
            return failed(design, impossible.problems().getFirst().message());
        }
    }

    public static DesignProof of(Proof finished) {
        return new DesignProof(finished.simulatedDesign(), Optional.of(finished.fabric()), finished.evidence(), "");
    }

    public static DesignProof failed(DesignResult design, String problem) {
        SimulatedResult none = SimulatedResult.notSimulated(problem);
        return new DesignProof(
                design.withVerdicts(design.requirements().stream()
                        .map(verdict -> verdict.with(none))
                        .toList()),
                Optional.empty(),
                List.of(),
                problem);
    }
}
