package io.faultline.ui.shell.signin;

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
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.account.Accounts;
import io.faultline.account.SignInResult;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.SecurityConfiguration;
import io.faultline.ui.shell.Visitor;
import io.faultline.ui.shell.start.StartView;
import java.util.Optional;

/// Where instructors sign in, and where whoever must sign in first is sent: learners are led on to their own way.
@Route(value = SecurityConfiguration.SIGN_IN, layout = MainLayout.class)
@PageTitle("Sign in · Faultline")
@AnonymousAllowed
class SignInView extends Div implements BeforeEnterObserver {

    /// Where a password is asked for whoever was here last.
    static final String WITH_PASSWORD = "/" + SecurityConfiguration.SIGN_IN + "?way=password";

    /// The way of someone who wants to facilitate a workshop.
    static final String FACILITATOR = "facilitator";

    private final TextField name = Doorway.text("Name", "username");
    private final PasswordField password = Doorway.secret("Password", "current-password");
    private final RememberMe remember = new RememberMe();
    private final Accounts accounts;
    private final Arrival arrival;
    private final Visitor visitor;

    SignInView(Accounts accounts, Arrival arrival, Visitor visitor) {
        this.accounts = accounts;
        this.arrival = arrival;
        this.visitor = visitor;
        name.setAutofocus(true);
        password.setHelperText("On its first start, the server writes a one-time password to its log.");
        var join = new Anchor("/" + JoinView.ROUTE, "Join with a class code");
        var back = new Anchor("/" + JoinView.ROUTE + "?way=back", "sign in with your recovery phrase");
        var learners = new Paragraph(new Span("Are you a learner? "), join, new Span(" or "), back, new Span("."));
        learners.addClassName("small-print");
        var organization = arrival.organizationButton(Optional.empty(), Optional.empty());
        var page = new Doorway("Sign in")
                .say(
                        organization.isVisible()
                                ? "Use your organization account, or an instructor’s name and password."
                                : "For instructors. Learners do not need a password.")
                .put(organization)
                .put(Doorway.form(new NativeButton("Sign in", _ -> signIn()), name, password, remember), learners);
        add(visitor.isGuest() ? page.put(new GuestTransferNote()) : page);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        if (visitor.owesPassword()) {
            event.forwardTo(ChangePasswordView.class);
        } else if (visitor.isIn() && !visitor.isGuest()) {
            event.forwardTo(StartView.class);
        } else if (!asksFor("password", event) && arrival.lastUsedProfile()) {
            event.forwardTo(ProfileView.class);
        } else if (!asksFor("password", event) && !asksFor(FACILITATOR, event) && arrival.isForKeys()) {
            event.forwardTo(JoinView.class, QueryParameters.of("way", "back"));
        }
    }

    private static boolean asksFor(String way, BeforeEnterEvent event) {
        return event.getLocation()
                .getQueryParameters()
                .getSingleParameter("way")
                .filter(way::equals)
                .isPresent();
    }

    private void signIn() {
        Doorway.clear(name, password);
        boolean complete =
                Doorway.isFilled(password, "Enter your password.") & Doorway.isFilled(name, "Enter your name.");
        if (!complete) {
            return;
        }
        switch (accounts.signInInstructor(name.getValue(), password.getValue(), Arrival.address())) {
            case SignInResult.SignedIn(var admission) ->
                arrival.enter(admission, Optional.empty(), remember.getValue());
            case SignInResult.WrongNameOrSecret _ -> Doorway.fault(password, "The name or password is incorrect.");
            case SignInResult.Unreadable(var reason) -> Doorway.fault(password, reason);
            case SignInResult.TooSoon(var seconds) -> Doorway.fault(password, Doorway.tooSoon(seconds));
        }
    }
}
