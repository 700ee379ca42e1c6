package io.faultline.ui.advisor.record;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Aside;
import com.vaadin.flow.component.html.Div;
import io.faultline.planning.report.BillOfMaterials;
import io.faultline.planning.report.Report;
import io.faultline.planning.workshop.analysis.CardFocus;
import io.faultline.planning.workshop.analysis.ScenarioAnalyses;
import io.faultline.planning.workshop.link.Asking;
import io.faultline.planning.workshop.link.Decision;
import io.faultline.planning.workshop.link.DesignSelection;
import io.faultline.planning.workshop.link.LinkedRecord;
import io.faultline.ui.advisor.AdvisorView;
import io.faultline.ui.advisor.answer.ShareButton;
import io.faultline.ui.advisor.element.EarlierDesignNotice;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.simulation.SimulationStatus;
import io.faultline.ui.report.PrintButton;
import io.faultline.ui.report.ReportArticle;
import io.faultline.ui.report.SaveMarkdown;
import io.faultline.ui.report.SaveWord;
import io.faultline.ui.report.SaveWorkbook;
import java.util.Optional;
import java.util.function.Consumer;

/// The record as it will be printed, and beside it what people say of the decision. The design is measured while they
/// write.
public final class RecordPage extends Div {

    private final LinkedRecord record;
    private final String labParameter;
    private final SaveWorkbook bill;
    private final SimulationStatus simulation;

    private final Revisited revisited;
    private final SaveMarkdown save;
    private final SaveWord word;
    private final Aside beside = new Aside();
    private final Div sheet = Pieces.div("paper-ground");

    private String origin = "";
    private Consumer<Decision> updateHandler = _ -> anew();

    private int proofsShown = -1;
    private boolean thresholdsShown;

    /// @param forLab whether its links keep the server's policy away
    public RecordPage(LinkedRecord record, ScenarioAnalyses.Job job, boolean forLab) {
        this.record = record;
        labParameter = Asking.labParameter(forLab);
        DesignSelection selection = record.selection();
        if (!record.isDesignFound() && !record.hasEarlierDesign()) {
            beside.add(new EarlierDesignNotice());
        }
        var form = new DecisionForm(record.decision().notes(), Decision.LONGEST, notes -> {
            record.edit(notes);
            show();
        });
        revisited = new Revisited(() -> updateHandler.accept(record.decision()));
        Report report = record.report();
        save = new SaveMarkdown(report);
        word = new SaveWord(report);
        bill = new SaveWorkbook(BillOfMaterials.of(selection.design()));
        simulation = new SimulationStatus(job, new CardFocus(record.selection().index(), ""), this::progressed);
        addClassName("record");
        var back = new Anchor(
                "/" + AdvisorView.ROUTE + "?" + record.advisorQuery() + labParameter + "&step=decision",
                "‹ Back to the decision");
        back.addClassName("back");
        beside.add(
                back,
                revisited,
                form,
                Pieces.div(
                        "actions",
                        new PrintButton(),
                        PrintButton.withoutAppendix(),
                        word,
                        save,
                        bill,
                        new ShareButton("record")),
                simulation);
        beside.getElement().setAttribute("aria-label", "Decision details");
        add(beside, sheet);
        progressed();
    }

    public String title() {
        return record.title();
    }

    /// As it is now, with the address that brings it back.
    public String markdown() {
        return save.text();
    }

    /// Sets what "Update the record" does, since a new assessment date needs another analysis.
    void setUpdateHandler(Consumer<Decision> handler) {
        updateHandler = handler;
    }

    /// What else can be done with the record.
    void beside(Component more) {
        beside.add(more);
    }

    @Override
    protected void onAttach(AttachEvent event) {
        var ui = event.getUI();
        ui.getPage().fetchCurrentURL(here -> {
            origin = here.getProtocol() + "://" + here.getAuthority() + "/";
            show();
        });
    }

    private void progressed() {
        DesignSelection selection = record.selection();
        int proofs = selection.analysis().progress().proofs().size();
        boolean newThresholds = selection.thresholds().isPresent() != thresholdsShown;
        thresholdsShown = selection.thresholds().isPresent();
        if (proofs == proofsShown) {
            if (newThresholds) {
                show();
            }
            return;
        }
        proofsShown = proofs;
        if (record.hasEarlierDesign()) {
            revisited.showEarlierDesign(record.decision(), selection.design());
        } else if (record.isReopened()) {
            revisited.show(
                    record.decision(),
                    selection.design(),
                    record.ruleChanges(),
                    selection.proof().map(_ -> record.current()));
        } else {
            record.update();
        }
        show();
    }

    /// What is true today is recorded in the place of what was.
    void anew() {
        revisited.setVisible(false);
        record.update();

        show();
    }

    /// Returns the address that brings the record back, without the leading slash.
    public String address() {
        return RecordView.address(record.query() + labParameter, record.decision());
    }

    private void show() {
        var report = record.report();
        var address = address();
        bill.getStyle().set("display", record.hasEarlierDesign() ? "none" : null);
        simulation.setVisible(!record.hasEarlierDesign());
        save.set(report, origin.isEmpty() ? "" : origin + address);
        word.setReport(report);
        word.setText(
                record.hasEarlierDesign() || record.selection().proof().isPresent()
                        ? "Save as Word"
                        : "Save as Word, without simulated runs");
        sheet.removeAll();
        sheet.add(new ReportArticle(report));
        Optional.ofNullable(UI.getCurrent())
                .ifPresent(ui -> ui.getPage().executeJs("history.replaceState(history.state, '', $0)", address));
    }
}
