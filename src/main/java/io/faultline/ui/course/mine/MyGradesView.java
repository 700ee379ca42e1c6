package io.faultline.ui.course.mine;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import io.faultline.account.person.Role;
import io.faultline.ui.course.FinalExamSummary;
import io.faultline.ui.course.Nothing;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.PageGuard;
import io.faultline.workbench.model.Restrictions;
import jakarta.annotation.security.RolesAllowed;
import java.util.Optional;

/// A learner's released grades with their weights, the total and all receipts.
@Route(value = "grades", layout = MainLayout.class)
@PageTitle("My grades · Faultline")
@RolesAllowed(Role.LEARNERS)
class MyGradesView extends Div implements BeforeEnterObserver {

    private final MineServices services;

    MyGradesView(MineServices services) {
        this.services = services;
        addClassName("my-grades");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        // An exam that starts or ends in another tab changes what this page may show.
        Restrictions shown = services.workbench().restrictions();
        PageGuard.closeWhen(
                event.getUI(),
                services.workbench(),
                now -> now.equals(shown) ? Optional.empty() : Optional.of("The exam restrictions changed."));
        removeAll();
        add(new H1("My grades"));
        var cards = services.reportCards().mine().stream()
                .filter(card -> !card.entries().isEmpty())
                .toList();
        if (cards.isEmpty()) {
            add(new Nothing("You have no assignments. Practice is not graded."));
        }
        services.finalExams()
                .mine()
                .forEach(result -> add(new Section(
                        new H2(result.exam().title()),
                        new FinalExamSummary(result, part -> part.attempt().map(id -> "/result/" + id)))));
        cards.forEach(card -> add(new ReportCardSection(
                card, LocalTimes.ofBrowser(), services.clock().instant())));
    }
}
