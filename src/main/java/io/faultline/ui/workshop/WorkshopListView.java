package io.faultline.ui.workshop;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.planning.workshop.Facilitation;
import io.faultline.planning.workshop.Workshop.Summary;
import io.faultline.planning.workshop.Workshops;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.environment.Tables;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.Visitor;
import io.faultline.ui.shell.signin.GuestEntry;
import io.faultline.ui.workshop.flow.CreateWorkshopDialog;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/// Lists the workshops that the visitor facilitates or has joined, and creates new ones.
@Route(value = WorkshopListView.ROUTE, layout = MainLayout.class)
@PageTitle("Workshops · Faultline")
@AnonymousAllowed
class WorkshopListView extends Div {

    static final String ROUTE = "workshops";

    WorkshopListView(
            Workshops workshops, Facilitation facilitation, Visitor visitor, GuestEntry guests, InstantSource clock) {
        addClassName("workshop-page");
        add(
                new H1("Workshops"),
                Controls.hint("Import an inventory, simulate failures on it, and choose a design together. "
                        + "Participants join by a link and need no account."));
        if (visitor.isIn()) {
            add(CreateWorkshopDialog.form("", name -> ROUTE + "/" + facilitation.create(name)));
            guests.expiryNotice().ifPresent(notice -> add(Controls.hint(notice)));
        } else {
            add(CreateWorkshopDialog.signIn(guests, "/" + ROUTE));
        }
        List<Summary> all = workshops.list(ParticipantCookie.read());
        add(
                all.isEmpty()
                        ? Pieces.div("nothing", new Span("You have no workshops yet."))
                        : table(all, clock.instant()));
    }

    private static Div table(List<Summary> all, Instant now) {
        NativeTable table = Controls.table("Workshop", "Your role", "Participants", "Decision", "Last change");
        LocalTimes times = LocalTimes.ofBrowser();
        for (Summary one : all) {
            Controls.addRow(
                    table,
                    new Anchor("/" + ROUTE + "/" + one.id(), one.title()),
                    one.facilitating() ? "Facilitator" : "Participant",
                    one.participants(),
                    one.decisions() == 0 ? "Open" : "Version " + one.decisions(),
                    times.words(one.updatedAt(), now));
        }
        return Tables.scrolling("Your workshops", table);
    }
}
