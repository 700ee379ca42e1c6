package io.faultline.planning.workshop.analysis;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.current.SizingFigure;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.planning.workshop.WorkshopInputs;
import io.faultline.source.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The designs for one revision of a workshop.
///
/// @param job      empty if `problem` says why there are no designs
/// @param subjects the current state and each design, for simulated failures; none without an inventory
/// @param sizing   the figures of the current state; none without an inventory
public record WorkshopDesigns(
        WorkshopInputs inputs,
        Optional<ScenarioAnalyses.Job> job,
        List<AnalysisSubject> subjects,
        List<SizingFigure> sizing,
        RuleLibrary library,
        String problem) {

    public static WorkshopDesigns of(
            WorkshopInputs inputs, Advisor advisor, ScenarioAnalyses analyses, CalculationProgress progress) {
        progress.report(0, 0);

        String problem = whyNone(inputs);
        if (problem.isEmpty()) {
            try {
                ScenarioAnalyses.Job job = analyses.open(advisor, inputs.scenario(), progress);
                List<AnalysisSubject> subjects = new ArrayList<>();
                List<SizingFigure> sizing = new ArrayList<>();
                inputs.environment().ifPresent(environment -> {
                    var current = job.analysis().currentState(environment, progress);
                    subjects.add(current.subject());
                    sizing.addAll(current.sizing());
                    job.analysis()
                            .assessment()
                            .allDesigns()
                            .forEach(design -> subjects.add(AnalysisSubject.proposed(environment, design)));
                });
                return new WorkshopDesigns(
                        inputs, Optional.of(job), List.copyOf(subjects), List.copyOf(sizing), advisor.library(), "");
            } catch (ProblemException invalid) {
                problem = invalid.problems().getFirst().message();
            }
        }
        return new WorkshopDesigns(inputs, Optional.empty(), List.of(), List.of(), advisor.library(), problem);
    }

    /// Returns the calculated verdicts of the imported environment as it is.
    public Optional<DesignResult> current() {
        return subjects.stream().findFirst().map(AnalysisSubject::assessed);
    }

    /// Leaves out the S2D figures of a cluster on a SAN or file share, unless it must do without one.
    public List<SizingFigure> relevantSizing() {
        boolean keepsArray = inputs.scenario().have().told(ScenarioField.SHARED_STORAGE) == Told.YES
                && !inputs.scenario().together().wanted().contains(Need.NO_EXTERNAL_SAN);
        return sizing.stream()
                .filter(figure -> !keepsArray || !figure.isAboutPool())
                .toList();
    }

    public ProductLimits limits() {
        return library.limits();
    }

    private static String whyNone(WorkshopInputs inputs) {
        if (!inputs.problem().isEmpty()) {
            return inputs.problem();
        }
        if (inputs.environment().filter(one -> one.vms().isEmpty()).isPresent()) {
            return "The selected cluster has no running VMs. Select another one under Today.";
        }
        return inputs.scenario().together().wanted().isEmpty()
                ? "There are no requirements yet. Add them under Requirements."
                : "";
    }

    /// Returns the designs with the simulation results that exist so far.
    public List<DesignResult> all() {
        return job.map(one -> one.analysis().designs()).orElse(List.of());
    }

    /// Returns how positions and decisions name each design.
    public List<String> labels() {
        return choices().labels();
    }

    public DesignChoices choices() {
        return job.map(one -> DesignChoices.of(one.analysis().assessment())).orElse(DesignChoices.NONE);
    }

    /// Returns the recommended design with its calculated verdicts, however far the simulation is.
    Optional<DesignResult> recommended() {
        return job.map(one -> one.analysis().assessment().recommended());
    }
}
