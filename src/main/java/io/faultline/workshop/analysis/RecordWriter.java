package io.faultline.workshop.analysis;

import io.faultline.advisor.UnitPrices;
import io.faultline.assessment.PlanningProgress;
import io.faultline.environment.Environment;
import io.faultline.environment.analysis.FailureResult;
import io.faultline.environment.analysis.MigrationMatrix;
import io.faultline.report.DecisionNotes;
import io.faultline.report.DecisionReport;
import io.faultline.report.EnvironmentFindings;
import io.faultline.report.Report;
import io.faultline.source.ProblemException;
import io.faultline.workshop.BrowserToken;
import io.faultline.workshop.Facilitation;
import io.faultline.workshop.Workshop;
import io.faultline.workshop.WorkshopId;
import io.faultline.workshop.Workshops;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;

/// Gathers the evidence for one design of a workshop and freezes its record.
///
/// @param index of the chosen design
public record RecordWriter(
        Workshops workshops,
        Facilitation facilitation,
        FailureSweeps sweeps,
        WorkshopId id,
        WorkshopDesigns designs,
        int index) {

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
            DesignCalculator calculator, Consumer<String> problems, PlanningProgress progress) {
        if (designs.inputs().environment().isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        List<PlanningProgress> parts = BackgroundCalculation.concurrentParts(
                progress, designs.inputs().clusters().size() > 1 ? 3 : 2);
        var current = sweep(0, parts.get(0));
        var chosen = sweep(index + 1, parts.get(1));
        var overview = BackgroundCalculation.start(
                own -> calculator.overview(designs.inputs(), own), parts.getLast(), Thread::startVirtualThread);
        var findings = orNone(current, problems)
                .thenCombine(orNone(chosen, problems), this::findingsOf)
                .thenCombine(overview, (found, clusters) -> Optional.of(found.withClusters(clusters.table())));
        var _ = findings.whenComplete(
                (_, _) -> List.of(current, chosen, overview).forEach(part -> part.cancel(false)));
        return findings;
    }

    private EnvironmentFindings findingsOf(List<FailureResult> current, List<FailureResult> chosen) {
        Environment environment = designs.inputs().environment().orElseThrow();
        MigrationMatrix matrix = MigrationMatrix.of(environment);
        var findings = new EnvironmentFindings(
                        environment, designs.sizing(), matrix.columns(), matrix.rows(), current, chosen)
                .withInventory(designs.inputs().inventory().orElseThrow());
        return designs.current().map(findings::withCurrent).orElse(findings);
    }

    private CompletableFuture<List<FailureResult>> sweep(int subject, PlanningProgress progress) {
        return sweeps.results(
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

    /// Reveals the positions, writes the record with them, and returns its version.
    public int freeze(Optional<EnvironmentFindings> findings, Function<Workshop, DecisionNotes> notes) {
        facilitation.reveal(id);
        IntFunction<Report> report = prepare(findings, notes);
        return facilitation.decide(
                id,
                designs.inputs().revision(),
                (designs.inputs().clusters().size() > 1 ? designs.inputs().cluster() + " · " : "")
                        + designs.labels().get(index),
                report);
    }

    /// Returns the record as it would be now, without storing it or revealing hidden positions.
    public Report preview(
            Optional<EnvironmentFindings> findings, Workshop workshop, UnitPrices prices, DecisionNotes notes) {
        return write(findings, prices, complete(notes, workshop));
    }

    private IntFunction<Report> prepare(
            Optional<EnvironmentFindings> findings, Function<Workshop, DecisionNotes> notes) {
        DecisionNotes entered =
                notes.apply(workshops.find(id, BrowserToken.NONE).orElseThrow());
        UnitPrices prices = workshops.inputs(id, BrowserToken.NONE).given().prices();
        return version -> write(findings, prices, entered.withVersion(version));
    }

    private Report write(Optional<EnvironmentFindings> findings, UnitPrices prices, DecisionNotes notes) {
        ScenarioAnalysis.Progress progress = analysis().progress();
        return DecisionReport.write(
                designs.inputs().scenario().withPrices(prices),
                designs.all(),
                index,
                Optional.of(progress.proofs().get(index)),
                progress.thresholds().get(index),
                findings,
                notes);
    }

    /// Adds the workshop's title, actions and revealed positions to what the facilitator has entered.
    public DecisionNotes complete(DecisionNotes entered, Workshop workshop) {
        DesignChoices choices = designs.choices();
        return new DecisionNotes(
                workshop.title(),
                entered.date(),
                entered.decidedBy().strip(),
                entered.reason().strip(),
                entered.objections().strip(),
                entered.review(),
                workshop.participants().stream()
                        .filter(_ -> workshop.revealed())
                        .flatMap(one -> one.position().stream()
                                .map(position -> new DecisionNotes.Position(
                                        one.name(),
                                        choices.describe(position)
                                                + (position.revision() < workshop.revision()
                                                        ? " (before the last change)"
                                                        : ""),
                                        position.reason())))
                        .toList(),
                workshop.actions().stream()
                        .map(action -> new DecisionNotes.Action(action.text(), action.owner(), action.due()))
                        .toList());
    }
}
