package io.faultline.ui.workshop;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.function.SerializableRunnable;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.planning.report.Report;
import io.faultline.planning.workshop.BrowserToken;
import io.faultline.planning.workshop.WorkshopId;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.report.ReportPane;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.workshop.flow.FlowStep;
import java.util.Optional;

/// The record of a decision, as it was frozen.
@Route(value = WorkshopListView.ROUTE + "/:workshop/record/:version([0-9]{1,6})", layout = MainLayout.class)
@PageTitle("Decision record · Faultline")
@AnonymousAllowed
public class WorkshopRecordView extends Div implements BeforeEnterObserver {

    private final WorkshopServices services;
    private Runnable unsubscribe = () -> {};

    WorkshopRecordView(WorkshopServices services) {
        this.services = services;
        addDetachListener(_ -> unsubscribe.run());
    }

    public static String path(WorkshopId id, int version) {
        return WorkshopListView.ROUTE + "/" + id + "/record/" + version;
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        unsubscribe.run();
        removeAll();
        BrowserToken browser = ParticipantCookie.read();
        int version = event.getRouteParameters().getInteger("version").orElse(0);
        Optional<WorkshopId> found = event.getRouteParameters().get("workshop").flatMap(WorkshopId::parse);
        Optional<Report> report = found.flatMap(id -> services.workshops().report(id, version, browser));
        if (report.isEmpty()) {
            deny(found, browser);
            return;
        }
        WorkshopId id = found.orElseThrow();
        var back = new Anchor("/" + FlowStep.DECISION.path(id), "‹ Back to the workshop");
        add(Pieces.div("workshop-back", back, Pieces.span("tag", "Version " + version)), new ReportPane(report.get()));
        Pieces.scrollToTop(this);
        SerializableRunnable check = () -> {
            if (services.workshops()
                    .find(id, browser)
                    .filter(one -> one.decisions().size() >= version)
                    .isEmpty()) {
                deny(found, browser);
            }
        };
        unsubscribe = services.changes().subscribe(id, event.getUI().accessLater(check, () -> {}));
    }

    private void deny(Optional<WorkshopId> workshop, BrowserToken browser) {
        removeAll();
        Div message = workshop.filter(
                        id -> services.workshops().find(id, browser).isPresent())
                .map(id -> new Div(
                        new H1("This record does not exist"),
                        new Paragraph("Records are deleted together with the inventory."),
                        new Anchor("/" + FlowStep.DECISION.path(id), "Back to the workshop")))
                .orElseGet(WorkshopView::noAccess);
        add(Pieces.div("workshop-page", message));
    }
}
