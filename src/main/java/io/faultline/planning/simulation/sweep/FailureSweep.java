package io.faultline.planning.simulation.sweep;

import io.faultline.planning.result.failure.FailureImpact;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.simulation.FailureRun;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Simulates the single failures of a subject: each host, each shared storage and each site. The blueprint is read and
/// started once, and the failures do not affect each other. Not thread-safe.
public final class FailureSweep {

    private final AnalysisSubject subject;
    private final FailureCatalog catalog;
    private final ImpactEvaluator impacts;

    /// @throws io.faultline.source.ProblemException if the subject cannot be simulated
    public FailureSweep(AnalysisSubject subject) {
        this.subject = subject;
        catalog = new FailureCatalog(subject.assessed());
        impacts = new ImpactEvaluator(subject.assessed());
    }

    /// Returns the hosts, then the storage, then the sites with the primary site first. One capacity drive stands for
    /// all drives of a pool.
    public List<SingleFailure> failures() {
        return catalog.swept();
    }

    /// Simulates one failure.
    ///
    /// @throws IllegalArgumentException if the subject has no such component
    public FailureResult run(SingleFailure failure) {
        return evaluate(failure, catalog.plan(failure).finish());
    }

    /// Returns the work of [#run] in short steps. Each call simulates one instant, and the last returns the result.
    public Supplier<Optional<FailureResult>> begin(SingleFailure failure) {
        FailureRun run = catalog.plan(failure);
        return () -> run.step() ? Optional.empty() : Optional.of(evaluate(failure, run));
    }

    /// No card shows the current state, or the loss of the second site.
    private FailureResult evaluate(SingleFailure failure, FailureRun run) {
        boolean onCard = !subject.assessed().isCurrent()
                && (failure.kind() != SingleFailure.Kind.SITE
                        || catalog.representing(failure.kind()).contains(failure));
        Optional<FailureImpact> impact = onCard ? Optional.of(impacts.of(failure, run)) : Optional.empty();
        return new FailureEvaluator(subject, failure, run).evaluate(catalog.decision(), impact);
    }
}
