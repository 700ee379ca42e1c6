package io.faultline.ui.workshop.today;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Span;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.planning.workshop.analysis.SweepProgress;
import io.faultline.ui.environment.SweepFollower;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Follows the simulated failures of the imported environment while it is attached, and shows their progress.
public final class CurrentFailures extends Span {

    private final FlowState state;
    private final Runnable changed;
    private Optional<AnalysisSubject> subject = Optional.empty();
    private Optional<SweepFollower> follower = Optional.empty();

    public CurrentFailures(FlowState state, Runnable changed) {
        this.state = state;
        this.changed = changed;
        addClassName("dim");
        addDetachListener(_ -> follow(Optional.empty()));
    }

    /// Returns the results once all exist, and none that belong to earlier inputs.
    public Collection<FailureResult> update() {
        Optional<AnalysisSubject> current = state.designs()
                .filter(_ -> !state.isOutdated())
                .flatMap(designs -> designs.subjects().stream().findFirst());
        if (!current.equals(subject)) {
            follow(current);
        }
        Optional<SweepProgress> progress = follower.map(one -> one.progress().getFirst());
        setText(
                follower.filter(SweepFollower::isRefused).isPresent()
                        ? ServerBusyException.MESSAGE
                        : progress.map(CurrentFailures::describe).orElse(""));
        return progress.map(SweepProgress::completeResults).orElse(List.of());
    }

    private void follow(Optional<AnalysisSubject> next) {
        follower.ifPresent(SweepFollower::stop);
        subject = next;
        follower =
                next.map(one -> new SweepFollower(List.of(one), state.services().sweeps(), changed));
        follower.ifPresent(one -> one.start(UI.getCurrent(), true));
    }

    private static String describe(SweepProgress progress) {
        return progress.problem()
                .map(problem -> "Not simulated. " + problem)
                .orElse(
                        progress.isFinished()
                                ? ""
                                : "Simulating: "
                                        + 100
                                                * progress.results().size()
                                                / Math.max(
                                                        1, progress.failures().size()) + "%");
    }
}
