package io.faultline.ui.shell.signin;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.textfield.PasswordField;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.account.person.Person;
import io.faultline.course.staff.AcceptanceResult;
import io.faultline.course.staff.StaffInvitation;
import io.faultline.course.staff.StaffInvitations;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.Visitor;
import java.util.Optional;

/// Accepts an invitation to the staff of a class, with the visitor's instructor account or a new one.
@Route(value = StaffInvitationView.ROUTE + "/:secret", layout = MainLayout.class)
@PageTitle("Invitation · Faultline")
@AnonymousAllowed
public class StaffInvitationView extends Div implements BeforeEnterObserver {

    public static final String ROUTE = "staff-invitation";

    private final TextField name = Doorway.text("Your name", "username");
    private final PasswordField password = Doorway.secret("Password", "new-password");
    private final PasswordField confirmation = Doorway.secret("Confirm password", "new-password");
    private final StaffInvitations invitations;
    private final Arrival arrival;
    private final Visitor visitor;

    StaffInvitationView(StaffInvitations invitations, Arrival arrival, Visitor visitor) {
        this.invitations = invitations;
        this.arrival = arrival;
        this.visitor = visitor;
        name.setHelperText("You sign in with this name. Learners see it with your comments.");
        password.setHelperText("Use at least 12 characters. A short sentence works well.");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        String secret = event.getRouteParameters().get("secret").orElse("");
        invitations.find(secret).ifPresentOrElse(invitation -> show(invitation, secret), this::showInvalid);
    }

    private void show(StaffInvitation invitation, String secret) {
        removeAll();
        var page = new Doorway("Join the staff of “" + invitation.className() + "”")
                .say("You are invited with the role " + invitation.role().label() + ".");
        if (visitor.teaches()) {
            var accept = new NativeButton(
                    "Accept invitation",
                    _ -> invitations
                            .accept(secret)
                            .ifPresentOrElse(id -> UI.getCurrent().navigate("teach/" + id.value()), this::showInvalid));
            accept.addClassNames("btn", "primary", "big");
            String account = visitor.person().map(Person::name).orElse("");
            add(page.put(new Paragraph("You are signed in as " + account + "."), accept));
            return;
        }
        var signIn = new Paragraph(
                new Span("Do you have an instructor account on this server? "),
                new Anchor("/" + SignedInStaffInvitationView.PATH + "/" + secret, "Sign in"));
        signIn.addClassName("small-print");
        signIn.setVisible(visitor.person().isEmpty());
        var create = new NativeButton("Create account", _ -> createAccount(secret));
        add(page.put(Doorway.form(create, name, password, confirmation), signIn));
    }

    private void showInvalid() {
        removeAll();
        add(new Doorway("This invitation is no longer valid")
                .say("It has been used or revoked, or has expired. Ask an owner of the class for a new link."));
    }

    private void createAccount(String secret) {
        Doorway.clear(name, password, confirmation);
        if (!password.getValue().equals(confirmation.getValue())) {
            Doorway.fault(confirmation, "The passwords do not match.");
            return;
        }
        switch (invitations.acceptWithNewAccount(secret, name.getValue(), password.getValue())) {
            case AcceptanceResult.Accepted(var admission, var classId) -> {
                arrival.forgetComputer();
                arrival.enter(admission, Optional.of("/teach/" + classId.value()), false);
            }
            case AcceptanceResult.InvalidName(var reason) -> Doorway.fault(name, reason);
            case AcceptanceResult.InvalidPassword(var reason) -> Doorway.fault(password, reason);
            case AcceptanceResult.InvalidInvitation _ -> showInvalid();
        }
    }
}
