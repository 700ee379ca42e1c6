package io.faultline.ui.shell.signin;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.VaadinServletRequest;
import io.faultline.account.Accounts;
import io.faultline.account.ExternalAccounts;
import io.faultline.account.person.Role;
import io.faultline.oidc.OrganizationAccounts;
import io.faultline.oidc.SignInIntent;
import io.faultline.oidc.SignInSession;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.Visitor;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Optional;

/// Which computers let one in, and how to end that; the link to an organization account.
@Route(value = AccountView.ROUTE, layout = MainLayout.class)
@PageTitle("Account · Faultline")
@RolesAllowed({Role.LEARNERS, Role.INSTRUCTORS})
public class AccountView extends Div implements BeforeEnterObserver {

    public static final String ROUTE = "account";

    private final Accounts accounts;
    private final Arrival arrival;
    private final Visitor visitor;
    private final GuestEntry guests;
    private final ExternalAccounts external;
    private final Optional<OrganizationAccounts> organization;

    AccountView(
            Accounts accounts,
            Arrival arrival,
            Visitor visitor,
            GuestEntry guests,
            ExternalAccounts external,
            Optional<OrganizationAccounts> organization) {
        this.accounts = accounts;
        this.arrival = arrival;
        this.visitor = visitor;
        this.guests = guests;
        this.external = external;
        this.organization = organization;
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        guests.expiryNotice().ifPresentOrElse(this::showGuest, () -> show(arrival.isRemembered(), ""));
    }

    private void showGuest(String expiry) {
        var parts = new Div(
                part(
                        "Keep your work in a class",
                        "Join a class, and your attempts move to the new account as practice.",
                        link("Join a class", JoinView.ROUTE)),
                part(
                        "Already in a class?",
                        "Sign in with your recovery phrase, and your attempts move to that account.",
                        link("Sign in", JoinView.ROUTE + "?way=back")),
                part(
                        "Instructors",
                        "Sign in with your password.",
                        link("Instructor sign-in", SignInView.WITH_PASSWORD.substring(1))),
                part(
                        "End the guest session",
                        "Do this before you leave a shared computer. You cannot return to your work afterward.",
                        button("End session", visitor::signOut)));
        if (guests.offersProfile()) {
            parts.addComponentAsFirst(part(
                    "Keep your work on this computer",
                    "A local profile needs no class and does not expire.",
                    link("Create a local profile", ProfileView.CREATE)));
        }
        if (guests.profileSignIn().isPresent()) {
            parts.addComponentAtIndex(
                    1,
                    part(
                            "Already have a local profile?",
                            "Sign in with its recovery phrase, and your work moves to it.",
                            link("Open profile", ProfileView.SIGN_IN)));
        }
        parts.addClassName("sign-ins");
        removeAll();
        add(new Doorway("You are a guest")
                .say(expiry)
                .put(arrival.organizationButton(Optional.empty(), Optional.empty()), parts));
    }

    private static Anchor link(String text, String route) {
        var link = new Anchor("/" + route, text);
        link.addClassName("btn");
        return link;
    }

    private void show(boolean remembered, String done) {
        var told = new Paragraph(done);
        told.addClassName("small-print");
        told.getElement().setAttribute("role", "status");
        boolean hasSecret = external.hasSecret(visitor.person().orElseThrow().id());
        var parts = new Div(here());
        // Remembering an account without a secret would outlast its removal at the provider or platform.
        if (remembered || hasSecret) {
            parts.add(remembered ? known() : unknown());
        }
        parts.add(elsewhere(remembered), hasSecret ? secret() : noSecret());
        if (visitor.isLocalProfile()) {
            parts.add(part(
                    "Your data",
                    "Download everything that is stored about you.",
                    link("Export data", ProfileView.EXPORT)));
            parts.add(part(
                    "Local profile",
                    "Your work is kept until you delete it.",
                    link("Delete profile…", ProfileView.DELETE)));
        } else {
            organization.ifPresent(linking -> organizationParts(linking).forEach(parts::add));
        }
        parts.addClassName("sign-ins");
        removeAll();
        add(new Doorway("Account")
                .say("Manage the computers on which you stay signed in.")
                .put(parts, told));
    }

    private Section here() {
        var person = visitor.person().orElseThrow();
        return part(person.name(), "Signed in on this computer.", button("Sign out", visitor::signOut));
    }

    private Section known() {
        return part(
                "This computer remembers you",
                "You are signed in automatically on this computer.",
                button("Forget this computer", () -> {
                    arrival.forgetComputer();
                    show(false, "You will be asked to sign in the next time you use this computer.");
                }));
    }

    private Section unknown() {
        return part(
                "This computer does not remember you",
                "Keep this setting if the computer is shared.",
                button("Remember me", () -> {
                    arrival.rememberComputer(accounts.admission());
                    show(true, "You will be signed in automatically on this computer.");
                }));
    }

    private Section elsewhere(boolean remembered) {
        int others = accounts.rememberedComputers() - (remembered ? 1 : 0);
        return part(
                "Other computers",
                others == 0
                        ? "No other computer remembers you."
                        : others + (others == 1 ? " other computer remembers you." : " other computers remember you."),
                button("Sign out other computers", () -> {
                    accounts.signOutElsewhere();
                    if (remembered) {
                        arrival.rememberComputer(accounts.admission());
                    }
                    show(remembered, "You have been signed out on all other computers.");
                }));
    }

    private Section secret() {
        if (visitor.isLocalProfile()) {
            return part(
                    "Recovery phrase",
                    "If you have lost it, replace it before you sign out.",
                    link("Replace phrase", ProfileView.NEW_PHRASE));
        }
        if (!visitor.teaches()) {
            return part(
                    "Recovery phrase",
                    "Your four-word recovery phrase is shown only once. "
                            + "If you lose it, ask your instructor for a new sign-in code.");
        }
        var change = new Anchor("/" + ChangePasswordView.ROUTE, "Change password");
        change.addClassName("btn");
        return part("Password", "Changing your password signs you out on all other computers.", change);
    }

    private Section noSecret() {
        return part(
                visitor.teaches() ? "No password" : "No recovery phrase",
                "You sign in through your organization or learning platform.");
    }

    private List<Section> organizationParts(OrganizationAccounts linking) {
        String title = "Organization account";
        var link = new SignInIntent.Link(visitor.person().orElseThrow().id());
        var choose = new SignInIntent.SignIn(Optional.of(""), Optional.empty());
        var classes = part(
                "Your other classes",
                "Switch to another class in which you are a learner, or join one with its class code.",
                button("Switch or join", () -> goToProvider(choose)));
        return switch (linking.linkStatus()) {
            case NOT_LINKED ->
                List.of(part(
                        title,
                        "Link your organization account to sign in with it as well.",
                        button("Link account", () -> goToProvider(link))));
            case LINKED ->
                List.of(
                        part(
                                title,
                                "Linked. Unlinking it signs you out on all other computers.",
                                button("Unlink account", () -> unlink(linking))),
                        classes);
            case ONLY_SIGN_IN ->
                List.of(part(title, "Linked. You cannot unlink it, because it is your only way to sign in."), classes);
        };
    }

    private void unlink(OrganizationAccounts linking) {
        boolean remembered = arrival.isRemembered();
        boolean unlinked = linking.unlink();
        if (unlinked && remembered) {
            arrival.rememberComputer(accounts.admission());
        }
        show(remembered, unlinked ? "Your organization account has been unlinked." : "");
    }

    private static void goToProvider(SignInIntent intent) {
        String start = SignInSession.of(VaadinServletRequest.getCurrent()).prepare(intent);
        UI.getCurrent().getPage().setLocation(start);
    }

    private static Section part(String title, String text, Component... act) {
        var part = new Section(new H2(title), new Paragraph(text));
        part.add(act);
        return part;
    }

    private static NativeButton button(String words, Runnable does) {
        var button = new NativeButton(words, _ -> does.run());
        button.addClassName("btn");
        return button;
    }
}
