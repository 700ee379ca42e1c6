package io.faultline.planning.workshop.link;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Scenario;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.DecisionReport;
import io.faultline.planning.report.Report;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Threshold;
import io.faultline.planning.simulation.DesignProof;
import io.faultline.planning.simulation.Proof;
import io.faultline.planning.workshop.analysis.DesignChoices;
import io.faultline.planning.workshop.analysis.ScenarioAnalysis;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/// The designs for a scenario, and the one that the page is about.
///
/// @param index into [ScenarioAnalysis#designs()]
/// @param givenDate the assessment date that the user stated; empty if it defaults to today
public record DesignSelection(ScenarioAnalysis analysis, int index, Optional<LocalDate> givenDate) {

    public DesignSelection(ScenarioAnalysis analysis, int index) {
        this(analysis, index, Optional.empty());
    }

    /// Selects the design that a link names, or the recommended one if [#find] finds none.
    public static DesignSelection of(ScenarioAnalysis analysis, Asking.Answered asked) {
        return new DesignSelection(
                analysis, find(analysis, asked).orElse(0), asked.scenario().assessmentDate());
    }

    /// Returns the index of the design that a link names; empty if it is no longer proposed. A link of an earlier
    /// release names none when it shows the design without purchases; any other such address means the recommended
    /// one.
    public static Optional<Integer> find(ScenarioAnalysis analysis, Asking.Answered asked) {
        DesignChoices choices = DesignChoices.of(analysis.assessment());
        if (asked.key().isPresent()) {
            return choices.findByKey(asked.key().get());
        }
        Optional<String> aim = asked.design().or(() -> asked.shared().map(_ -> DesignChoices.NO_PURCHASES));
        return aim.isPresent() ? choices.findByAim(aim.get()) : Optional.of(0);
    }

    /// Returns the index of the design that a record chose; empty if it is no longer proposed.
    public static Optional<Integer> find(ScenarioAnalysis analysis, Asking.Answered asked, Decision decision) {
        return decision.key().isEmpty()
                ? find(analysis, asked)
                : DesignChoices.of(analysis.assessment())
                        .findRecorded(decision.key().get(), decision.design(), asked.design());
    }

    public DesignSelection select(int other) {
        return new DesignSelection(analysis, other, givenDate);
    }

    public Scenario scenario() {
        return analysis.assessment().scenario();
    }

    /// Removes a defaulted date, with which the exceptions in a link or a file would never expire.
    public Scenario withGivenDate(Scenario assessed) {
        return assessed.withAssessmentDate(givenDate);
    }

    /// Returns what the rules say about the scenario as it is given.
    public Advice advice() {
        return analysis.assessment().screening();
    }

    /// Returns the selected design, with the failures that are simulated so far.
    public DesignResult design() {
        return analysis.designs().get(index);
    }

    public Optional<DesignProof> proof() {
        return Optional.ofNullable(analysis.progress().proofs().get(index));
    }

    public Optional<List<Threshold>> thresholds() {
        return Optional.ofNullable(analysis.progress().thresholds().get(index));
    }

    /// Returns the decision record of the selected design, with the results that are available so far.
    public Report report(DecisionNotes notes) {
        return DecisionReport.write(
                scenario(),
                analysis.designs(),
                index,
                proof(),
                thresholds().orElse(List.of()),
                Optional.empty(),
                analysis.today(),
                notes,
                Proof.SEED);
    }

    Optional<String> aim() {
        return DesignChoices.of(analysis.assessment()).aims(index).stream().findFirst();
    }
}
