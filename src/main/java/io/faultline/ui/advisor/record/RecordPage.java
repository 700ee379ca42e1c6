package io.faultline.ui.advisor.record;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Aside;
import com.vaadin.flow.component.html.Div;
import io.faultline.advisor.Scenario;
import io.faultline.proof.DesignProof;
import io.faultline.report.BillOfMaterials;
import io.faultline.report.DecisionNotes;
import io.faultline.report.EarlierDesignReport;
import io.faultline.ui.advisor.AdvisorView;
import io.faultline.ui.advisor.answer.ShareButton;
import io.faultline.ui.advisor.element.EarlierDesignNotice;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.simulation.SimulationStatus;
import io.faultline.ui.report.PrintButton;
import io.faultline.ui.report.ReportArticle;
import io.faultline.ui.report.SaveMarkdown;
import io.faultline.ui.report.SaveWorkbook;
import io.faultline.workshop.analysis.AnalysisQueue;
import io.faultline.workshop.analysis.DesignChoices;
import io.faultline.workshop.link.Asking;
import io.faultline.workshop.link.Decision;
import io.faultline.workshop.link.DesignSelection;
import io.faultline.workshop.link.Seal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The record as it will be printed, and beside it what people say of the decision. The design is measured while they
/// write.
public final class RecordPage extends Div {

    private final DesignSelection selection;
    private final Asking.Answered asked;
    private final SaveWorkbook bill;
    private final SimulationStatus simulation;
    private final LocalDate today;

    private final Revisited revisited;
    private final SaveMarkdown save;
    private final Aside beside = new Aside();
    private final Div sheet = Pieces.div("paper-ground");
    private Seal seal;
    private Decision decision;
    private String origin = "";
    private Consumer<Decision> updateHandler = _ -> anew();

    /// Whether the record was opened from a link and has not been updated since.
    private boolean earlier;

    /// Whether the recorded design is no longer proposed. The selection is then what an update would record.
    private boolean unmatched;

    private int proofsShown = -1;
    private boolean thresholdsShown;

    /// @param said nothing where the record is to be written
    public RecordPage(AnalysisQueue.Job job, Asking.Answered asked, Optional<Decision> said, LocalDate today) {
        this.today = today;
        this.asked = asked;
        Optional<Integer> found = DesignSelection.find(job.analysis(), asked, said.orElse(Decision.NONE));
        selection = new DesignSelection(
                job.analysis(), found.orElse(0), asked.scenario().assessmentDate());
        unmatched = found.isEmpty() && said.flatMap(Decision::key).isPresent();
        if (found.isEmpty() && !unmatched) {
            beside.add(new EarlierDesignNotice());
        }
        earlier = said.isPresent();
        seal = said.flatMap(_ -> asked.shared()).orElseGet(() -> Seal.of(selection.advice()));
        decision = said.orElseGet(() -> Decision.of(selection.design(), today));
        var form = new DecisionForm(decision.notes(), Decision.LONGEST, this::told);
        revisited = new Revisited(() -> updateHandler.accept(decision));
        save = new SaveMarkdown(selection.report(decision.notes()));
        bill = new SaveWorkbook(BillOfMaterials.of(selection.design()));
        simulation = new SimulationStatus(job, this::progressed);
        addClassName("record");
        var back = new Anchor(
                "/" + AdvisorView.ROUTE + "?step=decision&" + Asking.query(selection), "‹ Back to the decision");
        back.addClassName("back");
        beside.add(
                back,
                revisited,
                form,
                Pieces.div("actions", new PrintButton(), save, bill, new ShareButton("record")),
                simulation);
        beside.getElement().setAttribute("aria-label", "Decision details");
        add(beside, sheet);
        progressed();
    }

    public String title() {
        return unmatched
                ? decision.design() + DesignChoices.EARLIER
                : selection.design().title();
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

    private void told(DecisionNotes now) {
        decision = decision.said(now.reason(), now.decidedBy(), now.objections(), now.review());
        show();
    }

    private void progressed() {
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
        if (unmatched) {
            revisited.showEarlierDesign(decision, selection.design());
            show();
        } else if (earlier) {
            revisited.show(
                    decision,
                    selection.design(),
                    Stream.concat(seal.changes(Seal.of(selection.advice())).stream(), expiredSinceRecorded())
                            .toList(),
                    selection.proof().map(_ -> current()));
            show();
        } else {
            anew();
        }
    }

    private Stream<String> expiredSinceRecorded() {
        Scenario recorded = selection.scenario();
        List<String> known = recorded.warnings();
        return selection.withGivenDate(recorded).withDefaultDate(today).warnings().stream()
                .filter(warning -> !known.contains(warning));
    }

    private Decision current() {
        return decision.on(selection.design(), today)
                .with(selection.proof().map(DesignProof::evidence).orElse(List.of()));
    }

    /// What is true today is recorded in the place of what was.
    void anew() {
        revisited.setVisible(false);
        earlier = false;
        unmatched = false;
        decision = current();
        seal = Seal.of(selection.advice());

        show();
    }

    private void show() {
        var report = unmatched
                ? EarlierDesignReport.write(title(), selection.scenario(), decision.verdicts(), decision.notes())
                : selection.report(decision.notes());
        var address = RecordView.address(earlier ? Asking.query(asked) : Asking.query(selection, seal), decision);
        bill.getStyle().set("display", unmatched ? "none" : null);
        simulation.setVisible(!unmatched);
        save.set(report, origin.isEmpty() ? "" : origin + address);
        sheet.removeAll();
        sheet.add(new ReportArticle(report));
        Optional.ofNullable(UI.getCurrent())
                .ifPresent(ui -> ui.getPage().executeJs("history.replaceState(history.state, '', $0)", address));
    }
}
