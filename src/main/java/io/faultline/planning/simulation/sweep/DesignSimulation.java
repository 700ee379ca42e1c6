package io.faultline.planning.simulation.sweep;

import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimits;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.result.failure.FailureImpact;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.SingleFailure.Kind;
import io.faultline.planning.result.failure.WorstImpact;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.simulation.DesignProof;
import io.faultline.planning.simulation.FailureRun;
import io.faultline.planning.simulation.Proof;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Simulates everything that the card of a design shows, one failure after the other in any order: the seeded runs of
/// its requirements, and the impact of each failure that it offers. Not thread-safe.
///
/// An impact comes from the seeded runs if those watch every VM. Otherwise it has runs of its own.
public final class DesignSimulation {

    private final DesignResult assessed;
    private final ProductLimits limits;
    private final ImpactEvaluator evaluator;
    private final Set<Need> openNeeds = EnumSet.noneOf(Need.class);
    private final Set<Kind> openKinds = EnumSet.noneOf(Kind.class);
    private final Map<Kind, List<FailureImpact>> runs = new EnumMap<>(Kind.class);
    private final Map<Kind, FailureImpact> impacts = new EnumMap<>(Kind.class);
    private @Nullable Proof proof;
    private @Nullable FailureCatalog catalog;
    private Optional<String> problem = Optional.empty();

    public DesignSimulation(DesignResult assessed, ProductLimits limits) {
        this.assessed = assessed;
        this.limits = limits;
        evaluator = new ImpactEvaluator(assessed);
        assessed.requirements().stream().map(RequirementVerdict::need).forEach(openNeeds::add);
        Stream.of(FailedPart.values())
                .filter(part -> part.existsIn(assessed))
                .forEach(part -> part.kind().ifPresent(openKinds::add));
    }

    /// Returns a design with everything simulated.
    ///
    /// @throws io.faultline.source.ProblemException if it cannot be simulated
    public static DesignResult complete(DesignResult assessed, ProductLimits limits) {
        var simulation = new DesignSimulation(assessed, limits);
        for (FailedPart part : FailedPart.values()) {
            while (simulation.isOpen(part)) {
                simulation.step(part);
            }
        }
        return simulation.design();
    }

    /// Returns whether runs remain for a failure. Those of planned work belong to [FailedPart#NONE].
    public boolean isOpen(FailedPart part) {
        return openNeed(part).isPresent() || openKind(part).isPresent();
    }

    /// Simulates at most one run of a failure that [is open][#isOpen].
    ///
    /// @throws io.faultline.source.ProblemException if it cannot be simulated; call [#abandon] then
    public void step(FailedPart part) {
        openNeed(part)
                .ifPresentOrElse(this::runSeeded, () -> runOwn(openKind(part).orElseThrow()));
    }

    /// Gives up what the last step of a failure worked on. The seeded runs are given up for all requirements.
    public void abandon(FailedPart part, String reason) {
        if (openNeed(part).isPresent()) {
            problem = Optional.of(reason);
            proof = null;
            openNeeds.clear();
            runs.clear();
        } else {
            openKind(part).ifPresent(kind -> finish(kind, FailureImpact.unavailable(kind, reason)));
        }
    }

    /// Returns the design with the requirements and impacts whose runs have finished.
    public DesignResult design() {
        DesignResult judged = problem.map(
                        reason -> DesignProof.failed(assessed, reason).design())
                .orElseGet(() -> proof == null ? assessed : proof.simulatedDesign());
        return judged.withImpacts(List.copyOf(impacts.values()));
    }

    /// Returns the design with its evidence, once the simulation has finished.
    public DesignProof result() {
        return new DesignProof(
                design(),
                Optional.ofNullable(proof).map(Proof::fabric),
                proof == null ? List.of() : proof.evidence(),
                problem.orElse(""));
    }

    private Optional<Need> openNeed(FailedPart part) {
        return openNeeds.stream().filter(need -> FailedPart.of(need) == part).findFirst();
    }

    private Optional<Kind> openKind(FailedPart part) {
        return part.kind().filter(openKinds::contains);
    }

    private void runSeeded(Need need) {
        if (proof == null) {
            proof = new Proof(assessed, limits, Proof.runsFor(assessed.design()), Proof.SEED);
        }
        proof.next(need, this::add);
        if (proof.isFinished(need)) {
            openNeeds.remove(need);
            FailedPart.of(need).kind().filter(runs::containsKey).ifPresent(this::finishWithWorstRun);
        }
    }

    private void runOwn(Kind kind) {
        Optional<FailureImpact> calculated = kind == Kind.STORAGE ? evaluator.ofUnsimulatedStorage() : Optional.empty();
        if (calculated.isPresent()) {
            finish(kind, calculated.get());
            return;
        }
        if (catalog == null) {
            catalog = new FailureCatalog(assessed);
        }
        List<SingleFailure> failures = catalog.representing(kind);
        int done = runs.getOrDefault(kind, List.of()).size();
        if (done < failures.size()) {
            add(failures.get(done), catalog.plan(failures.get(done)).finish());
        }
        if (done + 1 >= failures.size()) {
            finishWithWorstRun(kind);
        }
    }

    private void add(SingleFailure failure, FailureRun run) {
        runs.computeIfAbsent(failure.kind(), _ -> new ArrayList<>()).add(evaluator.of(failure, run));
    }

    private void finishWithWorstRun(Kind kind) {
        finish(
                kind,
                WorstImpact.of(runs.getOrDefault(kind, List.of()))
                        .orElseGet(() -> FailureImpact.unavailable(
                                kind, "The simulator does not support this component of the design.")));
    }

    private void finish(Kind kind, FailureImpact impact) {
        impacts.put(kind, impact);
        runs.remove(kind);
        openKinds.remove(kind);
        if (openKinds.isEmpty()) {
            catalog = null;
        }
    }
}
