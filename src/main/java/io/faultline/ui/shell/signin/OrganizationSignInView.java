package io.faultline.ui.shell.signin;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.VaadinServletRequest;
import com.vaadin.flow.server.VaadinServletResponse;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.course.access.ExternalEnrollment.Result;
import io.faultline.course.classes.CourseClass;
import io.faultline.oidc.AccountChoices.Choice;
import io.faultline.oidc.OidcPaths;
import io.faultline.oidc.OrganizationAccounts;
import io.faultline.oidc.SignInFailure;
import io.faultline.oidc.SignInSession;
import io.faultline.oidc.SignInSession.Pending;
import io.faultline.oidc.SignedOutCookie;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.SecurityConfiguration;
import io.faultline.ui.shell.Visitor;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Lets somebody whom the OpenID provider has verified choose or join a class, or explains why the sign-in failed.
@Route(value = OidcPaths.PAGE, layout = MainLayout.class)
@PageTitle("Organization sign-in · Faultline")
@AnonymousAllowed
class OrganizationSignInView extends Div implements BeforeEnterObserver {

    private final Optional<OrganizationAccounts> organization;
    private final Arrival arrival;
    private final Visitor visitor;
    private final InstantSource clock;

    OrganizationSignInView(
            Optional<OrganizationAccounts> organization, Arrival arrival, Visitor visitor, InstantSource clock) {
        this.organization = organization;
        this.arrival = arrival;
        this.visitor = visitor;
        this.clock = clock;
        addClassNames("join-page", "organization-page");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        if (organization.isEmpty()) {
            event.forwardTo(SignInView.class);
            return;
        }
        var failure = event.getLocation()
                .getQueryParameters()
                .getSingleParameter(OidcPaths.FAILURE)
                .flatMap(SignInFailure::named);
        var pending = session().pending(clock.instant());
        if (failure.isEmpty() && pending.isPresent()) {
            showChoices(pending.get(), List.of());
        } else {
            showFailure(failure.orElse(SignInFailure.EXPIRED));
        }
    }

    private void showChoices(Pending pending, List<String> refusals) {
        var choices = organization.orElseThrow().choices(pending.user());
        boolean hasAccount = !choices.available().isEmpty();
        var page = new Doorway(hasAccount ? "Choose a class" : "Join a class")
                .say("Your organization has identified you as " + pending.user().name() + ". "
                        + (hasAccount
                                ? "Continue with one of your accounts, or join another class."
                                : "Enter the class code from your instructor."));
        (refusals.isEmpty() ? choices.notices() : refusals).forEach(text -> page.put(notice(text)));
        var list = new Div();
        list.addClassName("sign-ins");
        list.setVisible(hasAccount);
        choices.available().forEach(choice -> list.add(row(pending, choice)));
        var existing = new Paragraph(
                "Do you already have a recovery phrase for this class, or a password? Sign in with it instead, and "
                        + "link your organization account on the Account page.");
        existing.addClassName("small-print");
        var cancel = new NativeButton("Cancel", _ -> cancel());
        cancel.addClassName("btn");
        page.put(list, joinForm(pending, hasAccount), cancel, existing);
        show(visitor.isGuest() ? page.put(new GuestTransferNote()) : page);
    }

    private Section row(Pending pending, Choice choice) {
        String title = choice.courseClass().map(CourseClass::name).orElse("Instructor account");
        boolean archived = choice.courseClass().filter(CourseClass::isArchived).isPresent();
        var open = new NativeButton(
                "Continue",
                _ -> enter(
                        pending,
                        () -> organization.orElseThrow().admit(pending.user(), choice),
                        reason -> showChoices(pending, List.of(reason))));
        open.addClassName("btn");
        open.setAriaLabel("Continue with " + title);
        return new Section(new H2(title), new Paragraph(choice.name() + (archived ? " · archived" : "")), open);
    }

    private Div joinForm(Pending pending, boolean hasAccount) {
        TextField code = Doorway.text("Class code", "off");
        code.addClassName("code");
        code.setPlaceholder("___-___");
        code.setValue(pending.intent().classCode().orElse(""));
        code.setAutofocus(!hasAccount);
        Supplier<Result> enroll = () -> {
            var result = organization.orElseThrow().join(pending.user(), code.getValue(), Arrival.address());
            if (result instanceof Result.Admitted && !hasAccount) {
                arrival.forgetRequestedAttempt();
            }
            return result;
        };
        var join = new NativeButton("Join", _ -> {
            Doorway.clear(code);
            if (Doorway.isFilled(code, "Enter your class code.")) {
                enter(pending, enroll, reason -> Doorway.fault(code, reason));
            }
        });
        return new Div(Doorway.form(join, code));
    }

    /// The page may have been left open, so the session must still hold the sign-in that it shows.
    private void enter(Pending shown, Supplier<Result> attempt, Consumer<String> refused) {
        if (session().pending(clock.instant()).filter(shown::equals).isEmpty()) {
            showFailure(SignInFailure.EXPIRED);
            return;
        }
        switch (attempt.get()) {
            case Result.Admitted(var admission) ->
                arrival.enter(admission, shown.intent().next(), false);
            case Result.Refused(var reason) -> refused.accept(reason);
        }
    }

    /// The provider may have named the wrong person, so the next attempt asks for credentials.
    private void cancel() {
        session().clear();
        SignedOutCookie.set(VaadinServletRequest.getCurrent(), VaadinServletResponse.getCurrent());
        UI.getCurrent().navigate(hasSignedIn() ? AccountView.ROUTE : SecurityConfiguration.SIGN_IN);
    }

    private void showFailure(SignInFailure failure) {
        var page = new Doorway(failure.title()).say(failure.text());
        if (hasSignedIn()) {
            show(page.put(OrganizationButton.link("/" + AccountView.ROUTE, "Go to your account")));
            return;
        }
        var local = new Paragraph(
                new Span("You can also sign in with "),
                new Anchor("/" + JoinView.ROUTE + "?way=back", "a recovery phrase"),
                new Span(" or "),
                new Anchor(SignInView.WITH_PASSWORD, "a password"),
                new Span("."));
        local.addClassName("small-print");
        String start = OidcPaths.start(Optional.empty(), Optional.empty());
        show(page.put(OrganizationButton.link(start, "Try again"), local));
    }

    private boolean hasSignedIn() {
        return visitor.isIn() && !visitor.isGuest();
    }

    private static Paragraph notice(String text) {
        var notice = new Paragraph(text);
        notice.addClassName("account-notice");
        notice.getElement().setAttribute("role", "alert");
        return notice;
    }

    private static SignInSession session() {
        return SignInSession.of(VaadinServletRequest.getCurrent());
    }

    private void show(Doorway page) {
        removeAll();
        add(page);
    }
}
