package io.faultline.ui.workshop.decision;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Focusable;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.advisor.UnitPrices;
import io.faultline.planning.report.Report;
import io.faultline.planning.result.DesignAssumptions;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.VerdictConditions;
import io.faultline.planning.result.comparison.ComparisonRow;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.workshop.BrowserToken;
import io.faultline.planning.workshop.Workshop;
import io.faultline.planning.workshop.analysis.RecordChanges;
import io.faultline.planning.workshop.analysis.WorkshopDesigns;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowCard;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.flow.FlowStep;
import io.faultline.ui.workshop.flow.StepPane;
import io.faultline.ui.workshop.options.ArchitectureDiagram;
import io.faultline.ui.workshop.policy.ViolationLine;
import io.faultline.ui.workshop.summary.CapacityPane;
import io.faultline.ui.workshop.summary.ConditionsDialog;
import io.faultline.ui.workshop.summary.CoverageNotes;
import io.faultline.ui.workshop.summary.UncheckedButton;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/// The selected design with its purchases, conditions, positions and runbook, and the way to its record.
@StyleSheet("flow-decision.css")
public final class DecisionStep extends StepPane {

    private final H1 title = new H1("Decision");
    private final Span status = new Span();
    private final Paragraph figures = new Paragraph();
    private final Div recordChanges = new Div();
    private final Div conditions = Pieces.div("decision-lines flow-result");
    private final Component conditionDetails =
            Controls.link("Full text", () -> ConditionsDialog.open(state, state.selectedIndex()));
    private final FlowCard diagram = new FlowCard();
    private final Div overview = Pieces.div("decision-overview");
    private final Div document = Pieces.div("decision-document");
    private final List<Component> aboutDesign;

    public DecisionStep(FlowState state) {
        super(state);
        figures.addClassNames("decision-figures", "flow-result");
        FlowCard open = FlowCard.titled("Conditions", conditionDetails, new UncheckedButton(state));
        open.add(conditions);
        var purchases = new PurchasesCard(state);
        diagram.addClassNames("decision-diagram", "flow-result");
        purchases.add(diagram);
        var runbook = new RunbookCard(state, this::showDocument);
        var change = Controls.link(
                state.canEdit() ? "Change design" : "Compare the designs", () -> state.goTo(FlowStep.OPTIONS));
        aboutDesign = List.of(status, change, open, purchases, runbook);
        Div side = Pieces.div("decision-side", open);
        if (state.context().isPresent()) {
            side.add(new PositionsCard(state));
            footerStart().add(new ActionsButton(state), new RecordsButton(state));
        }
        side.add(runbook);
        overview.add(
                Pieces.div("flow-heading", Pieces.div("flow-row flow-result", title, status), change),
                Pieces.div("decision-summary", figures, CapacityPane.link(state, _ -> "Memory and storage")),
                recordChanges,
                Pieces.div("decision-columns", purchases, side));
        recordChanges.setVisible(false);
        add(overview, document);
        footerEnd().add(new RecordControls(state, purchases::checkPrices, this::showDocument));
    }

    @Override
    protected void refresh() {
        state.workshop().ifPresent(this::compareWithRecord);
        if (!changed("design", state.resultVersion(), state.selectedIndex())) {
            return;
        }
        Optional<DesignResult> selected = state.selectedDesign();
        aboutDesign.forEach(part -> part.setVisible(selected.isPresent()));
        title.setText(selected.map(DesignResult::name).orElse("Decision"));
        figures.setText(state.designs().map(WorkshopDesigns::problem).orElse("Calculating the designs…"));
        selected.ifPresent(this::show);
    }

    private void compareWithRecord(Workshop workshop) {
        UnitPrices prices = state.inputs().given().prices();
        int selected = state.selectedIndex();
        if (changed("record", workshop.decisions(), workshop.revision(), state.isOutdated(), selected, prices)) {
            BrowserToken browser = state.context().orElseThrow().browser();
            IntFunction<Optional<Report>> reports =
                    version -> state.services().workshops().report(workshop.id(), version, browser);
            recordChanges.removeAll();
            state.designs()
                    .flatMap(designs -> RecordChanges.describe(workshop, designs, selected, prices, reports))
                    .ifPresent(text -> recordChanges.add(StatusIcon.CONDITION.line(text)));
            recordChanges.setVisible(recordChanges.getComponentCount() > 0);
        }
    }

    private void show(DesignResult design) {
        status.setText(design.status());
        status.setClassName("flow-badge");
        status.setClassName("down", design.finalState() == VerdictState.NOT_MET);
        status.setClassName("isolated", design.finalState() == VerdictState.UNKNOWN);
        status.addComponentAsFirst(StatusIcon.of(design.finalState()).create());
        diagram.removeAll();
        diagram.add(new ArchitectureDiagram(design));
        diagram.setVisible(design.isBuilt());
        String cluster = state.inputs().clusters().size() > 1
                ? "Cluster: " + state.inputs().cluster() + ". "
                : "";
        figures.setText(cluster
                + (design.isBuilt() ? design.storage() + " " : "")
                + recoveryFigures(design)
                + new DesignAssumptions(design).growthSentence());
        conditions.removeAll();
        design.failed()
                .forEach(one -> conditions.add(StatusIcon.FAILED.line(one.title() + " is not met. " + one.problem())));
        design.byNeed().stream()
                .filter(one -> one.state() == VerdictState.UNKNOWN)
                .forEach(one ->
                        conditions.add(StatusIcon.UNCHECKED.line(one.title() + " depends on an open question.")));
        ViolationLine.of(state, design).ifPresent(conditions::add);
        conditions.add(CoverageNotes.lines(state, design, state::selectedIndex));
        VerdictConditions all = VerdictConditions.of(design);
        all.texts().forEach(text -> conditions.add(StatusIcon.CONDITION.line(text)));
        all.prerequisiteTexts().forEach(text -> conditions.add(StatusIcon.CONDITION.line("Prerequisite: " + text)));
        if (conditions.getComponentCount() == 0) {
            conditions.add(Controls.hint("None."));
        }
        conditionDetails.setVisible(!design.conditions().isEmpty());
    }

    /// Returns a sentence for each row of Options that has an RPO.
    private static String recoveryFigures(DesignResult design) {
        return ComparisonRow.requirements(List.of(design)).stream()
                .flatMap(row -> row
                        .resultOf(design)
                        .filter(result -> result.rpo().isPresent())
                        .map(result -> row.title() + ": " + result.qualifiedFigure() + ". ")
                        .stream())
                .collect(Collectors.joining());
    }

    /// Shows a document in place of the overview, because browsers print only the first page of a dialog.
    private void showDocument(Component content, Focusable<?> opener) {
        var back = Controls.link("‹ Back to the decision", () -> {
            document.removeAll();
            overview.setVisible(true);
            opener.focus();
        });
        overview.setVisible(false);
        document.removeAll();
        var outdated = StatusIcon.CONDITION.line("The inputs or the design have changed. Open this again.");
        var opened = List.of(state.inputs().version(), state.selectedIndex());
        state.observe(
                outdated,
                () -> outdated.setVisible(!opened.equals(List.of(state.inputs().version(), state.selectedIndex()))));
        document.add(back, outdated, content);
        back.focus();
    }
}
