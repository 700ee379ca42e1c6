package io.faultline.ui.workshop;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.AfterNavigationEvent;
import com.vaadin.flow.router.AfterNavigationObserver;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.planning.workshop.BrowserToken;
import io.faultline.planning.workshop.Workshop;
import io.faultline.planning.workshop.WorkshopId;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.exam.ScenarioExamBanners;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.workshop.flow.FlowFrame;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.flow.FlowStep;
import io.faultline.ui.workshop.flow.StoredFlowState;
import io.faultline.ui.workshop.flow.WorkshopNotices;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One workshop, as its facilitator or a participant sees it, updated live.
@Route(value = WorkshopListView.ROUTE + "/:workshop/:tab?", layout = MainLayout.class)
@PageTitle("Workshop · Faultline")
@AnonymousAllowed
class WorkshopView extends FlowFrame implements BeforeEnterObserver, AfterNavigationObserver {

    private final WorkshopServices services;
    private final ScenarioExamBanners banners;
    private @Nullable StoredFlowState stored;

    WorkshopView(WorkshopServices services, ScenarioExamBanners banners) {
        this.services = services;
        this.banners = banners;
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        BrowserToken browser = ParticipantCookie.read();
        Optional<Workshop> found = event.getRouteParameters()
                .get("workshop")
                .flatMap(WorkshopId::parse)
                .flatMap(id -> services.workshops().find(id, browser));
        if (found.isEmpty()) {
            showNoAccess();
            return;
        }
        Workshop workshop = found.get();
        if (stored == null
                || !state().flatMap(FlowState::workshop).map(Workshop::id).equals(Optional.of(workshop.id()))) {
            var exams = new Div();
            banners.addTo(exams);
            stored = new StoredFlowState(services, workshop, browser, this::showNoAccess);
            open(stored);
            addComponentAsFirst(new InjectedFailurePane(stored));
            addComponentAsFirst(new WorkshopNotices(stored));
            exams.getChildren().toList().forEach(this::addComponentAsFirst);
        }
        FlowStep joinAt = workshop.revealed() ? FlowStep.DECISION : FlowStep.OPTIONS;
        show(event.getRouteParameters().get("tab"), workshop.facilitating() ? FlowStep.TODAY : joinAt);
        stored.reload();
    }

    @Override
    public void afterNavigation(AfterNavigationEvent event) {
        state().filter(state -> state.section().matches("people|.+-invite")).ifPresent(FlowState::invite);
        resumeSimulation(event);
    }

    private void showNoAccess() {
        clear();
        add(Pieces.div("workshop-page", noAccess()));
    }

    static Div noAccess() {
        var list = new Anchor("/" + WorkshopListView.ROUTE, "Go to workshops");
        list.addClassName("btn");
        return new Div(
                new H1("You do not have access to this workshop"),
                new Paragraph("It was deleted, your access was revoked, or you have not joined it. Participants join "
                        + "with the facilitator's link. If you are the facilitator, sign in."),
                list);
    }
}
