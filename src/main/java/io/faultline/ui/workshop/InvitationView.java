package io.faultline.ui.workshop;

import com.vaadin.flow.component.Key;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.planning.workshop.Participation;
import io.faultline.planning.workshop.Workshop;
import io.faultline.planning.workshop.WorkshopId;
import io.faultline.planning.workshop.Workshops;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.shell.MainLayout;
import java.util.Optional;

/// Lets someone with an invitation link join by name.
@Route(value = InvitationView.ROUTE + "/:secret", layout = MainLayout.class)
@PageTitle("Join a workshop · Faultline")
@AnonymousAllowed
class InvitationView extends Div implements BeforeEnterObserver {

    static final String ROUTE = "invitation";

    private final Participation participation;
    private final Workshops workshops;

    InvitationView(Participation participation, Workshops workshops) {
        this.participation = participation;
        this.workshops = workshops;
        addClassNames("workshop-page", "narrow");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        String secret = event.getRouteParameters().get("secret").orElse("");
        Optional<Participation.Invitation> invitation = participation.findInvitation(secret);
        if (invitation.isEmpty()) {
            add(new H1("This invitation is no longer valid"), new Paragraph("Ask the facilitator for a new link."));
            return;
        }
        WorkshopId id = invitation.get().workshop();
        if (workshops.find(id, ParticipantCookie.read()).flatMap(Workshop::self).isPresent()) {
            event.forwardTo(WorkshopListView.ROUTE + "/" + id);
            return;
        }
        var name = new TextField("Your name");
        name.setMaxLength(Participation.LONGEST_NAME);
        name.setValueChangeMode(ValueChangeMode.EAGER);
        name.setAutofocus(true);
        var status = new ActionStatus();
        Runnable join = () -> status.attempt("", () -> {
            participation.join(secret, name.getValue(), ParticipantCookie.renew());
            // A full page load, because only the next request carries the new cookie.
            UI.getCurrent().getPage().setLocation("/" + WorkshopListView.ROUTE + "/" + id);
        });
        name.addKeyPressListener(Key.ENTER, _ -> join.run());
        add(
                new H1("Join “" + invitation.get().title() + "”"),
                Controls.hint("Your name and your position will appear in the decision record. This browser "
                        + "remembers you; no account is created."),
                Pieces.div("workshop-row", name, Controls.button("Join", "primary", join), status));
    }
}
