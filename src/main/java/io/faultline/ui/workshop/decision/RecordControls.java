package io.faultline.ui.workshop.decision;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Focusable;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.QueryParameters;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.EnvironmentFindings;
import io.faultline.planning.report.Report;
import io.faultline.planning.workshop.Workshop;
import io.faultline.planning.workshop.analysis.DesignChoices;
import io.faultline.planning.workshop.analysis.DesignRehearsal;
import io.faultline.planning.workshop.analysis.RecordDraft;
import io.faultline.planning.workshop.analysis.RecordWriter;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.record.DecisionForm;
import io.faultline.ui.advisor.record.RecordView;
import io.faultline.ui.report.ReportPane;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.WorkshopRecordView;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.units.Plural;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// The buttons that end the flow: preview, record, or for a participant, take a position.
final class RecordControls extends Div {

    private final FlowState state;
    private final DecisionNotes previous;
    private final DecisionForm form;

    RecordControls(FlowState state, BooleanSupplier pricesValid, BiConsumer<Component, Focusable<?>> showDocument) {
        this.state = state;
        previous = previousNotes(state);
        form = new DecisionForm(previous, 2_000, _ -> {});
        form.mentionPositions();
        state.workshop()
                .filter(_ -> state.canEdit())
                .ifPresent(workshop -> form.keepDraft(
                        workshop.id() + "." + workshop.decisions().size()));
        addClassNames("flow-row", "record-controls");
        var note = Pieces.span("dim", "");
        note.getElement().setAttribute("role", "status");
        var preview = new NativeButton("Preview PDF", click -> {
            if (pricesValid.getAsBoolean()) {
                preview(report -> showDocument.accept(new ReportPane(report), click.getSource()));
            }
        });
        preview.addClassName("btn");
        var record = Controls.button("Record the decision", "primary", () -> {
            if (pricesValid.getAsBoolean()) {
                record();
            }
        });
        List.of(preview, record).forEach(button -> button.setVisible(state.canEdit()));
        var positionDialog = new FlowDialog("Your position");
        var position = Controls.button("State your position", state.canEdit() ? "" : "primary", positionDialog::open);
        positionDialog.add(new OwnPositionForm(state, positionDialog::close));
        add(note, position, preview, record);
        state.observe(this, () -> {
            position.setVisible(state.workshop().flatMap(Workshop::self).isPresent());
            position.setText(OwnPositionForm.saved(state).isPresent() ? "Change your position" : "State your position");
            position.setEnabled(state.selection().isPresent());
            List.of(preview, record).forEach(button -> button.setEnabled(position.isEnabled() && !state.isOutdated()));
            long objections = PositionsCard.positions(state).stream()
                    .filter(one -> !one.agrees())
                    .count();
            note.setText(OwnPositionForm.saved(state)
                    .map(own -> own.revision() < state.inputs().revision()
                            ? "The inputs have changed. Check your position."
                            : "Your position is saved.")
                    .orElse(
                            objections == 0
                                    ? ""
                                    : "The next record will include " + Plural.of(objections, "objection") + "."));
        });
    }

    /// Returns the entries of the latest version, from which a new one starts.
    private static DecisionNotes previousNotes(FlowState state) {
        return state.workshop()
                .filter(workshop -> state.canEdit() && !workshop.decisions().isEmpty())
                .flatMap(workshop -> state.services()
                        .workshops()
                        .notes(
                                workshop.id(),
                                workshop.decisions().getFirst().version(),
                                state.context().orElseThrow().browser()))
                .orElse(DecisionNotes.NONE);
    }

    /// The rationale of the latest version does not explain another design. The same one may have been resized.
    private void dropRationaleOfAnotherDesign() {
        boolean same = state.workshop().stream()
                .flatMap(workshop -> workshop.decisions().stream().limit(1))
                .allMatch(decision -> state.selectedDesign()
                        .filter(design -> DesignChoices.isLabelOf(decision.design(), design))
                        .isPresent());
        if (!same) {
            form.clearUnchanged(previous);
        }
    }

    private DecisionNotes notes() {
        return form.notes(Optional.of(
                LocalTimes.ofBrowser().local(state.services().clock().instant()).toLocalDate()));
    }

    private DecisionNotes notes(RecordDraft draft, Workshop workshop) {
        var finished = state.services()
                .rehearsals()
                .results(workshop.id(), state.context().orElseThrow().browser());
        return draft.complete(notes(), workshop)
                .withRehearsals(DesignRehearsal.select(finished, draft.designs(), draft.index()).stream()
                        .map(rehearsal -> rehearsal.cite(LocalTimes.ofBrowser().zone()))
                        .toList());
    }

    private void preview(Consumer<Report> show) {
        dropRationaleOfAnotherDesign();
        var evidence = new EvidenceProgress(state);
        var dialog = new FlowDialog("Preview PDF", evidence);
        dialog.addOpenedChangeListener(_ -> evidence.stop());
        dialog.open();
        evidence.gather((draft, findings) -> {
            dialog.close();
            DecisionNotes notes =
                    state.workshop().map(workshop -> notes(draft, workshop)).orElseGet(this::notes);
            show.accept(draft.write(findings, state.inputs().given().prices(), notes));
        });
    }

    private void record() {
        if (state.context().isEmpty()) {
            UI.getCurrent().navigate(RecordView.class, QueryParameters.fromString(state.linkQuery()));
            return;
        }
        dropRationaleOfAnotherDesign();
        var evidence = new EvidenceProgress(state);
        var effect = new Paragraph();
        state.observe(
                effect,
                () -> state.selection()
                        .ifPresent(selected -> effect.setText("This freezes a record of “"
                                + PositionsCard.designNames(state).get(selected.index())
                                + "” and reveals the positions.")));
        var dialog = new FlowDialog("Record the decision", effect, form, evidence);
        dialog.addOpenedChangeListener(_ -> evidence.stop());
        dialog.getFooter()
                .add(Controls.button(
                        "Record",
                        "primary",
                        () -> form.problem()
                                .ifPresentOrElse(
                                        evidence::fail,
                                        () -> evidence.gather((draft, findings) -> form.problem()
                                                .or(() -> freeze(draft, findings))
                                                .ifPresent(evidence::fail)))));
        dialog.open();
        form.focus();
    }

    private Optional<String> freeze(RecordDraft draft, Optional<EnvironmentFindings> findings) {
        return state.change(c -> {
            var writer = new RecordWriter(c.services().workshops(), c.facilitation(), c.id(), draft);
            int version = writer.freeze(findings, workshop -> notes(draft, workshop));
            UI.getCurrent().navigate(WorkshopRecordView.path(c.id(), version));
        });
    }
}
