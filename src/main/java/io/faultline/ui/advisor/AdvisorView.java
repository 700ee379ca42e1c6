package io.faultline.ui.advisor;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.AfterNavigationEvent;
import com.vaadin.flow.router.AfterNavigationObserver;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.HasDynamicTitle;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.advisor.Scenario;
import io.faultline.planning.workshop.link.Asking;
import io.faultline.source.Problem;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.exam.ScenarioExamBanners;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.workshop.WorkshopServices;
import io.faultline.ui.workshop.flow.CreateWorkshopDialog;
import io.faultline.ui.workshop.flow.FlowFrame;
import io.faultline.ui.workshop.flow.FlowStep;
import io.faultline.ui.workshop.flow.LinkFlowState;
import java.util.List;
import java.util.Optional;

/// A scenario in, an answer out. The address carries all of it, so that it can be reloaded and shared.
@Route(value = AdvisorView.ROUTE, layout = MainLayout.class)
@AnonymousAllowed
public class AdvisorView extends FlowFrame implements BeforeEnterObserver, AfterNavigationObserver, HasDynamicTitle {

    public static final String ROUTE = "advisor";

    private final WorkshopServices services;
    private final ScenarioExamBanners banners;

    AdvisorView(WorkshopServices services, ScenarioExamBanners banners) {
        this.services = services;
        this.banners = banners;
        addClassName("advisor");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        QueryParameters query = event.getLocation().getQueryParameters();
        if (state().orElse(null) instanceof LinkFlowState link && link.wrote(query)) {
            link.readWhatIf(query);
            show(query.getSingleParameter(Asking.STEP), FlowStep.REQUIREMENTS);
            return;
        }
        switch (Asking.of(query.getParameters())) {
            case Asking.Start() -> openForm(Asking.blank(), query);
            case Asking.Form(Scenario scenario) -> openForm(scenario, query);
            case Asking.Answered asked ->
                openLink(
                        asked,
                        query,
                        asked.scenario().together().wanted().isEmpty() ? FlowStep.REQUIREMENTS : FlowStep.OPTIONS);
            case Asking.Unreadable(List<Problem> problems) -> {
                clear();
                banners.addTo(this);
                add(unreadable(problems));
            }
        }
    }

    @Override
    public void afterNavigation(AfterNavigationEvent event) {
        event.getLocation()
                .getQueryParameters()
                .getSingleParameter(CreateWorkshopDialog.PARAMETER)
                .filter(section -> FlowStep.of(section).isPresent())
                .ifPresent(section -> state().ifPresent(state -> state.convertToWorkshop(section)));
        resumeSimulation(event);
    }

    @Override
    public String getPageTitle() {
        return state().map(state -> state.inputs().given().name())
                        .filter(name -> !name.isEmpty())
                        .orElse("Advisor") + " · Faultline";
    }

    private void openForm(Scenario scenario, QueryParameters query) {
        openLink(new Asking.Answered(scenario, Optional.empty(), Optional.empty()), query, FlowStep.REQUIREMENTS);
    }

    private void openLink(Asking.Answered asked, QueryParameters query, FlowStep defaultStep) {
        var notices = new Div();
        banners.addTo(notices);
        var link = new LinkFlowState(
                services, asked, query.getSingleParameter(Asking.FAILURE).orElse(""), services.isForLab(query));
        link.readWhatIf(query);
        open(link);
        notices.addComponentAsFirst(link.notices());
        addComponentAsFirst(notices);
        show(query.getSingleParameter(Asking.STEP), defaultStep);
    }

    private static Div unreadable(List<Problem> problems) {
        var told = Pieces.div("told ours", new H1("The scenario in this link cannot be read."));
        told.getElement().setAttribute("role", "alert");
        for (var problem : problems) {
            told.add(new Paragraph(problem.message()));
            if (!problem.maybe().isEmpty()) {
                told.add(new Paragraph(problem.maybe()));
            }
        }
        told.add(new Anchor("/" + ROUTE, "Back to the advisor"));
        return told;
    }
}
