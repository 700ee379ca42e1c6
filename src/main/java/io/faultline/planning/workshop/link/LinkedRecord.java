package io.faultline.planning.workshop.link;

import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.EarlierDesignReport;
import io.faultline.planning.report.Report;
import io.faultline.planning.simulation.DesignProof;
import io.faultline.planning.workshop.StandardPolicy;
import io.faultline.planning.workshop.analysis.DesignChoices;
import io.faultline.planning.workshop.analysis.ScenarioAnalysis;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A decision record that lives in its link. One that is opened again keeps what it recorded until it is updated.
public final class LinkedRecord {

    private final DesignSelection selection;
    private final Asking.Answered asked;
    private final LocalDate today;
    private final Optional<StandardPolicy> standard;
    private final boolean designFound;
    private Decision decision;
    private boolean reopened;

    /// Opens a record, or starts one if `recorded` is empty.
    ///
    /// @param standard the server's policy, under which an update would be made
    public LinkedRecord(
            ScenarioAnalysis analysis,
            Asking.Answered asked,
            Optional<Decision> recorded,
            LocalDate today,
            Optional<StandardPolicy> standard) {
        this.standard = standard;
        this.asked = asked;
        this.today = today;
        Optional<Integer> found = DesignSelection.find(analysis, asked, recorded.orElse(Decision.NONE));
        selection = new DesignSelection(
                analysis, found.orElse(0), asked.scenario().assessmentDate().filter(_ -> standard.isEmpty()));
        designFound = found.isPresent();
        reopened = recorded.isPresent();
        decision = recorded.orElseGet(() -> Decision.of(selection.design(), today));
    }

    /// Returns the design that an update would record.
    public DesignSelection selection() {
        return selection;
    }

    public Decision decision() {
        return decision;
    }

    public boolean isReopened() {
        return reopened;
    }

    public boolean isDesignFound() {
        return designFound;
    }

    /// Returns whether it records a design that is no longer proposed.
    public boolean hasEarlierDesign() {
        return reopened && !designFound && decision.key().isPresent();
    }

    public String title() {
        return hasEarlierDesign()
                ? decision.design() + DesignChoices.EARLIER
                : selection.design().label() + ": " + selection.design().title();
    }

    public void edit(DecisionNotes notes) {
        decision = decision.said(notes.reason(), notes.decidedBy(), notes.objections(), notes.review());
    }

    /// Replaces the recorded design and results with today's.
    public void update() {
        reopened = false;
        decision = current();
    }

    /// Returns the decision as it would be recorded now.
    public Decision current() {
        return decision.on(selection.design(), today)
                .with(selection.proof().map(DesignProof::evidence).orElse(List.of()));
    }

    /// Describes the rules and the policy that have changed, and the exceptions that have expired since it was
    /// recorded.
    public List<String> ruleChanges() {
        Seal now = Seal.of(selection.advice());
        List<String> known = selection.scenario().warnings();
        Stream<String> expired =
                selection.withGivenDate(selection.scenario()).withDefaultDate(today).warnings().stream()
                        .filter(warning -> !known.contains(warning));
        Stream<String> stricter = standard.stream()
                .filter(policy -> !policy.isPartOf(selection.scenario()))
                .map(_ -> "This server's policy is stricter than the recorded one. Updating the record applies it.");
        return Stream.of(asked.shared().orElse(now).changes(now).stream(), expired, stricter)
                .flatMap(changes -> changes)
                .toList();
    }

    public Report report() {
        return hasEarlierDesign()
                ? EarlierDesignReport.write(title(), selection.scenario(), decision.verdicts(), decision.notes())
                : selection.report(decision.notes());
    }

    /// Returns the query that continues in the Advisor, with the scenario as it was given.
    public String advisorQuery() {
        return Asking.query(asked.scenario(), selection, Seal.of(selection.advice()));
    }

    /// Returns the part of the link that names the scenario and the design.
    public String query() {
        return reopened ? Asking.query(asked) : Asking.query(selection);
    }
}
