package io.faultline.ui.advisor.record;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.HasDynamicTitle;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.course.Assignments;
import io.faultline.planning.workshop.link.Asking;
import io.faultline.planning.workshop.link.Decision;
import io.faultline.planning.workshop.link.LinkedRecord;
import io.faultline.ui.advisor.AdvisorView;
import io.faultline.ui.advisor.simulation.CalculationStatus;
import io.faultline.ui.exam.ScenarioExamBanners;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.workshop.WorkshopServices;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/// The record of a decision. Its address carries all of it, so that it can be kept anywhere; what opens it judges
/// it anew.
@Route(value = RecordView.ROUTE, layout = MainLayout.class)
@AnonymousAllowed
public class RecordView extends Div implements BeforeEnterObserver, HasDynamicTitle {

    static final String ROUTE = AdvisorView.ROUTE + "/record";
    /// What people have said.
    private static final String SAID = "n";

    private final WorkshopServices services;
    private final Assignments assignments;

    private final ScenarioExamBanners banners;
    private final CalculationStatus assessment = new CalculationStatus("assessment");
    private String title = "Decision";
    private boolean forLab;

    RecordView(WorkshopServices services, Assignments assignments, ScenarioExamBanners banners) {
        this.services = services;
        this.assignments = assignments;
        this.banners = banners;
        addClassName("advisor");
        addDetachListener(_ -> assessment.stop());
    }

    /// @param query names the scenario, the design, and the answer on the day of the decision
    static String address(String query, Decision decision) {
        return ROUTE + "?" + query + "&" + SAID + "=" + decision.text();
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        var query = event.getLocation().getQueryParameters();
        if (Asking.of(query.getParameters()) instanceof Asking.Answered asked) {
            Optional<Decision> decision = query.getSingleParameter(SAID).flatMap(Decision::read);
            forLab = services.isForLab(query);
            show(asked, decision, false);
        } else {
            event.forwardTo(AdvisorView.ROUTE, query);
        }
    }

    /// @param update whether to record today's result; otherwise the scenario is assessed as of the recorded date
    private void show(Asking.Answered asked, Optional<Decision> decision, boolean update) {
        var today = LocalTimes.ofBrowser().local(services.clock().instant()).toLocalDate();
        var standard = services.policy().find().filter(_ -> !forLab);
        // A link that has a decision also has the policy that it was made under.
        var scenario = standard.filter(_ -> update || decision.isEmpty())
                .map(policy -> policy.applyTo(asked.scenario()).forCluster(""))
                .orElseGet(asked::scenario)
                .withDefaultDate(update ? today : decision.flatMap(Decision::on).orElse(today));
        var advisor = services.advisors().current();
        var shown = new AtomicReference<RecordPage>();
        // The visitor's assignments are read here, because the result may arrive outside a request.
        Optional<HandIn> handIn = services.visitor().isIn()
                ? Optional.of(new HandIn(
                        assignments,
                        services.workbench(),
                        () -> Objects.requireNonNull(shown.get()).markdown()))
                : Optional.empty();
        removeAll();
        title = "Decision";
        banners.addTo(this);
        add(assessment);
        assessment.startAndWaitBriefly(progress -> services.analyses().open(advisor, scenario, progress), job -> {
            var page = new RecordPage(new LinkedRecord(job.analysis(), asked, decision, today, standard), job, forLab);
            shown.set(page);
            page.setUpdateHandler(edited -> show(asked, Optional.of(edited), true));
            handIn.ifPresent(page::beside);
            add(page);
            if (update) {
                page.anew();
            }
            title = page.title();
            getUI().ifPresent(ui -> ui.getPage().setTitle(getPageTitle()));
        });
    }

    @Override
    public String getPageTitle() {
        return title + " · Faultline";
    }
}
