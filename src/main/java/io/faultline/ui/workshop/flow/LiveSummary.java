package io.faultline.ui.workshop.flow;

import com.vaadin.flow.component.UI;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.workshop.analysis.FailureSweeps;
import io.faultline.planning.workshop.analysis.ScenarioAnalyses;
import io.faultline.planning.workshop.analysis.ScenarioAnalysis;
import io.faultline.planning.workshop.analysis.SweepProgress;
import io.faultline.planning.workshop.analysis.WorkshopDesigns;
import io.faultline.ui.environment.SweepFollower;
import java.util.List;
import java.util.Optional;

/// Summarizes the designs with the results so far. It runs their failure sweeps, because a record includes those.
final class LiveSummary {

    private final Runnable changed;
    private Optional<ScenarioAnalysis> analysis = Optional.empty();
    private int simulationResults;
    private Optional<SweepFollower> follower = Optional.empty();
    private List<List<FailureResult>> sweeps = List.of();
    private AssessmentSummary summary = AssessmentSummary.of(List.of());

    LiveSummary(Runnable changed) {
        this.changed = changed;
    }

    AssessmentSummary current() {
        return summary;
    }

    void start(WorkshopDesigns calculated, FailureSweeps service) {
        stop();
        var next = new SweepFollower(calculated.subjects().stream().skip(1).toList(), service, this::readSweeps);
        next.start(UI.getCurrent(), true);
        follower = Optional.of(next);
        sweeps = finishedSweeps(next);
        analysis = calculated.job().map(ScenarioAnalyses.Job::analysis);
        summarize();
    }

    void readSimulation() {
        if (countSimulationResults() != simulationResults) {
            summarize();
            changed.run();
        }
    }

    private int countSimulationResults() {
        return analysis.map(ScenarioAnalysis::progress)
                .map(ScenarioAnalysis.Progress::version)
                .orElse(0);
    }

    private void summarize() {
        simulationResults = countSimulationResults();
        summary = AssessmentSummary.of(
                analysis.map(ScenarioAnalysis::designs).orElse(List.of()),
                index -> index < sweeps.size() ? sweeps.get(index) : List.of());
    }

    void stop() {
        follower.ifPresent(SweepFollower::stop);
        follower = Optional.empty();
    }

    private void readSweeps() {
        follower.map(LiveSummary::finishedSweeps)
                .filter(finished -> !finished.equals(sweeps))
                .ifPresent(finished -> {
                    sweeps = finished;
                    summarize();
                    changed.run();
                });
    }

    private static List<List<FailureResult>> finishedSweeps(SweepFollower source) {
        return source.progress().stream().map(SweepProgress::completeResults).toList();
    }
}
