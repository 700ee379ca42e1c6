package io.faultline.planning.workshop.analysis;

import io.faultline.advisor.UnitPrices;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkOwner;
import io.faultline.coordination.gate.WorkRequest;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.DecisionReport;
import io.faultline.planning.report.EnvironmentFindings;
import io.faultline.planning.report.Report;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.simulation.Proof;
import io.faultline.planning.workshop.Workshop;
import io.faultline.source.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/// Gathers the evidence for one design and writes its record, without storing anything.
///
/// @param index of the chosen design
public record RecordDraft(FailureSweeps sweeps, WorkshopDesigns designs, int index) {

    private ScenarioAnalysis analysis() {
        return designs.job().orElseThrow().analysis();
    }

    public boolean isSimulated() {
        return analysis().isFinished();
    }

    /// Starts the failure sweeps of the current state and the chosen design and the overview of all clusters, if
    /// there is an inventory. Cancelling the future stops them.
    ///
    /// @param problems receives the reason for each sweep that fails, whose results are then missing
    public CompletableFuture<Optional<EnvironmentFindings>> findings(
            WorkOwner owner, DesignCalculator calculator, Consumer<String> problems, CalculationProgress progress) {
        if (designs.inputs().environment().isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        List<CalculationProgress> parts = BackgroundCalculation.concurrentParts(
                progress, designs.inputs().clusters().size() > 1 ? 3 : 2);
        var current = sweep(owner, 0, parts.get(0));
        var chosen = sweep(owner, index + 1, parts.get(1));
        var overview = BackgroundCalculation.start(
                own -> calculator.overview(designs.inputs(), own),
                parts.getLast(),
                calculator.analyses().gate(),
                WorkRequest.of(WorkKind.CALCULATION, owner));
        var findings = orNone(current, problems)
                .thenCombine(orNone(chosen, problems), List::of)
                .thenCombine(
                        overview,
                        (both, clusters) -> designs.inputs()
                                .environment()
                                .map(environment -> new EnvironmentFindings(
                                        environment,
                                        designs.inputs().inventory(),
                                        designs.sizing(),
                                        both.getFirst(),
                                        both.getLast(),
                                        clusters.table(),
                                        calculator.compliance(designs.inputs()))));
        var _ = findings.whenComplete(
                (_, _) -> List.of(current, chosen, overview).forEach(part -> part.cancel(false)));
        return findings;
    }

    private CompletableFuture<List<FailureResult>> sweep(WorkOwner owner, int subject, CalculationProgress progress) {
        return sweeps.results(
                WorkRequest.of(WorkKind.FAILURE_SWEEP, owner),
                designs.subjects().get(subject),
                now -> progress.report(now.results().size(), now.failures().size()));
    }

    private static CompletableFuture<List<FailureResult>> orNone(
            CompletableFuture<List<FailureResult>> sweep, Consumer<String> problems) {
        return sweep.exceptionally(failure -> {
            if (failure instanceof ProblemException refused) {
                problems.accept(refused.problems().getFirst().message());
                return List.of();
            }
            throw new CompletionException(failure);
        });
    }

    /// Writes the record, once [#isSimulated()].
    public Report write(Optional<EnvironmentFindings> findings, UnitPrices prices, DecisionNotes notes) {
        ScenarioAnalysis.Progress progress = analysis().progress();
        return DecisionReport.write(
                designs.inputs().scenario().withPrices(prices),
                withFinishedSweeps(),
                index,
                Optional.ofNullable(progress.proofs().get(index)),
                progress.thresholds().getOrDefault(index, List.of()),
                findings,
                TodayAssessment.of(designs.inputs(), analysis().advisor())
                        .flatMap(today -> today.column(findings.map(EnvironmentFindings::currentFailures)
                                .orElse(List.of()))),
                notes,
                Proof.SEED);
    }

    /// Returns the designs with the sweeps that the screens show too. A record waits only for that of its design.
    private List<DesignResult> withFinishedSweeps() {
        List<DesignResult> all = new ArrayList<>(designs.all());
        for (int subject = 1; subject < designs.subjects().size(); subject++) {
            all.set(
                    subject - 1,
                    all.get(subject - 1)
                            .withSweep(sweeps.finishedResults(designs.subjects().get(subject))));
        }
        return all;
    }

    /// Adds the workshop's title, actions and revealed positions to what the facilitator has entered.
    public DecisionNotes complete(DecisionNotes entered, Workshop workshop) {
        List<String> names = AssessmentSummary.of(designs.all()).designs().stream()
                .map(DesignResult::name)
                .toList();
        return new DecisionNotes(
                workshop.title(),
                entered.date(),
                entered.decidedBy().strip(),
                entered.reason().strip(),
                entered.objections().strip(),
                entered.review(),
                StatedPosition.of(workshop, designs.choices(), names, index).stream()
                        .map(one ->
                                new DecisionNotes.Position(one.name(), one.agrees(), one.datedStance(), one.reason()))
                        .toList(),
                workshop.actions().stream()
                        .map(action -> new DecisionNotes.Action(action.text(), action.owner(), action.due()))
                        .toList());
    }
}
