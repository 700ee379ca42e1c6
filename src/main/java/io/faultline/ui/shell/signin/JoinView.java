package io.faultline.ui.shell.signin;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.BeforeLeaveEvent;
import com.vaadin.flow.router.BeforeLeaveObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.VaadinSession;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.account.Admission;
import io.faultline.account.credentials.SignInCode;
import io.faultline.account.person.Person;
import io.faultline.course.classes.FirstSignInResult;
import io.faultline.course.classes.JoinResult;
import io.faultline.course.enrollment.Joining;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.Visitor;
import io.faultline.ui.shell.Wish;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The learner's way in. `?code=` fills in the class code, `?lab=` is where to go on, `?way=back` is for
/// whoever has a return key, and `?first=` fills in a one-time sign-in code.
@Route(value = JoinView.ROUTE, layout = MainLayout.class)
@PageTitle("Join a class · Faultline")
@AnonymousAllowed
public class JoinView extends Div implements BeforeEnterObserver, BeforeLeaveObserver {

    public static final String ROUTE = "join";

    private static final String FIRST = "first";

    private enum Method {
        JOIN,
        SIGN_IN_CODE,
        RECOVERY_PHRASE
    }

    private final Joining joining;
    private final Arrival arrival;
    private final Visitor visitor;
    private final GuestEntry guests;
    private String code = "";
    private boolean signedInHere;
    private Optional<String> destination = Optional.empty();
    private FirstSignInResult.@Nullable Accepted confirmed;

    JoinView(Joining joining, Arrival arrival, Visitor visitor, GuestEntry guests) {
        this.joining = joining;
        this.arrival = arrival;
        this.visitor = visitor;
        this.guests = guests;
        addClassName("join-page");
    }

    /// Returns the path that opens this page with a sign-in code filled in. Opening it does not use the code up.
    public static String firstSignInPath(SignInCode code) {
        return "/" + ROUTE + "?" + FIRST + "=" + code.printed();
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        var asked = event.getLocation().getQueryParameters();
        code = asked.getSingleParameter("code").orElse("");
        destination = Wish.of(asked).map(Wish::path).or(() -> TourLink.of(asked).map(TourLink::path));
        if (visitor.owesPassword()) {
            event.forwardTo(ChangePasswordView.class);
        } else if (visitor.person().isPresent() && !visitor.isGuest()) {
            Person person = visitor.person().get();
            Optional.ofNullable(VaadinSession.getCurrent().getAttribute(JoinResult.Joined.class))
                    .filter(unconfirmed -> unconfirmed.admission().person().id().equals(person.id()))
                    .ifPresentOrElse(this::showPhrase, () -> show(alreadyIn(person)));
        } else if (asked.getSingleParameter(FIRST).isPresent()) {
            askSignInCode(asked.getSingleParameter(FIRST).get());
        } else if (wantsBack(asked)) {
            askKey(code, "");
        } else {
            askName();
        }
    }

    /// Loads the next page in full after a sign-in on this one, because the layout was built for a visitor.
    @Override
    public void beforeLeave(BeforeLeaveEvent event) {
        if (signedInHere) {
            event.forwardToUrl("/" + event.getLocation().getPathWithQueryParameters());
        }
    }

    private static boolean wantsBack(QueryParameters asked) {
        return asked.getSingleParameter("way").filter("back"::equals).isPresent();
    }

    private void askName() {
        show(new Doorway("Join a class")
                .say("Enter the class code from your instructor, and the name that your instructor will see.")
                .put(arrival.organizationButton(Optional.of(code), destination))
                .put(ways(Method.JOIN), new JoinForm(joining, code, this::joined, this::askKey), guestOption()));
    }

    private void askSignInCode(String givenCode) {
        show(new Doorway("Sign in for the first time")
                .say("Enter the personal sign-in code from your instructor. You then get your own recovery phrase.")
                .put(
                        ways(Method.SIGN_IN_CODE),
                        new FirstSignInForm(joining, givenCode, this::accepted),
                        guestOption()));
    }

    private void askKey(String typedCode, String typedName) {
        show(new Doorway("Welcome back")
                .say("Sign in with your four-word recovery phrase to continue where you left off.")
                .put(arrival.organizationButton(Optional.empty(), destination))
                .put(
                        ways(Method.RECOVERY_PHRASE),
                        new ComeBackForm(joining, typedCode, typedName, this::enter),
                        guestOption(),
                        teachers()));
    }

    /// Offers guest access to a visitor without an account, and tells a guest what happens to their work.
    private Div guestOption() {
        var option = new Div();
        option.addClassName("guest-option");
        if (visitor.isGuest()) {
            option.add(new GuestTransferNote());
        } else if (guests.isOffered()) {
            var start = new NativeButton("Continue as a guest", _ -> guests.start(destination.orElse("/")));
            start.addClassNames("btn", "big");
            var note = new Paragraph("No class code? Practice as a guest, and keep your work if you join later.");
            note.addClassName("small-print");
            option.add(note, start);
        }
        guests.profileSignIn().ifPresent(option::addComponentAsFirst);
        return option;
    }

    /// Signs the learner in at once: the name is taken now, so leaving this page must not lock them out.
    private void joined(JoinResult.Joined joined) {
        arrival.forgetRequestedAttempt();
        arrival.signIn(joined.admission());
        signedInHere = true;
        VaadinSession.getCurrent().setAttribute(JoinResult.Joined.class, joined);
        showPhrase(joined);
    }

    private void showPhrase(JoinResult.Joined joined) {
        show(new KeyPage(joined.admission().person(), joined.key(), Optional.empty(), remember -> {
            VaadinSession.getCurrent().setAttribute(JoinResult.Joined.class, null);
            if (joining.mayStillEnter(joined.admission())) {
                arrival.proceed(joined.admission(), destination, remember);
            } else {
                refuse("Your account was removed or reset while this page was open. Contact your instructor.");
            }
        }));
    }

    private void accepted(FirstSignInResult.Accepted accepted) {
        if (!accepted.hasAttempts()) {
            arrival.forgetRequestedAttempt();
        }
        var classCode = Optional.of(accepted.into().code());
        show(new KeyPage(accepted.learner(), accepted.phrase(), classCode, remember -> confirm(accepted, remember)));
    }

    private void confirm(FirstSignInResult.Accepted offer, boolean remember) {
        if (offer.equals(confirmed)) {
            // A double click: the first one has used up the code.
            return;
        }
        Optional<Admission> admission = joining.confirmPhrase(offer);
        if (admission.isEmpty()) {
            refuse("Your sign-in code was used or replaced, or your account was removed, while this page was open. "
                    + "This recovery phrase was not saved. If you did not use the code, contact your instructor.");
            return;
        }
        confirmed = offer;
        enter(admission.get(), remember);
    }

    private void refuse(String reason) {
        show(new Doorway("You cannot sign in").say(reason));
    }

    private void enter(Admission admission, boolean remember) {
        arrival.enter(admission, destination, remember);
    }

    /// Whoever was turned away from a page is sent here too.
    private static Paragraph teachers() {
        var signIn = new Anchor(SignInView.WITH_PASSWORD, "Sign in with your password");
        var hint = new Paragraph(new Span("Are you an instructor? "), signIn, new Span("."));
        hint.addClassName("small-print");
        return hint;
    }

    private Div ways(Method shown) {
        var isNew = new NativeButton("I am new here", _ -> askName());
        var hasCode = new NativeButton("I have a sign-in code", _ -> askSignInCode(""));
        var hasKey = new NativeButton("I have a recovery phrase", _ -> askKey(code, ""));
        isNew.getElement().setAttribute("aria-pressed", String.valueOf(shown == Method.JOIN));
        hasCode.getElement().setAttribute("aria-pressed", String.valueOf(shown == Method.SIGN_IN_CODE));
        hasKey.getElement().setAttribute("aria-pressed", String.valueOf(shown == Method.RECOVERY_PHRASE));
        var ways = new Div(isNew, hasCode, hasKey);
        ways.addClassNames("seg", "ways");
        ways.getElement().setAttribute("role", "group").setAttribute("aria-label", "Sign-in method");
        return ways;
    }

    private Doorway alreadyIn(Person person) {
        var on = new Anchor(destination.orElse("/"), "Continue as " + person.name());
        on.addClassNames("btn", "primary", "big");
        var out = new NativeButton("Sign out", _ -> visitor.signOut());
        out.addClassNames("btn", "big");
        var act = new Div(on, out);
        act.addClassName("act");
        var hint = new Paragraph(new Span("To join " + (person.isLocalProfile() ? "a" : "another")
                + " class, sign out first. Each class has separate accounts."));
        hint.addClassName("small-print");
        return new Doorway("You are signed in")
                .say("Signed in as " + person.name() + ".")
                .put(act, hint);
    }

    private void show(Div page) {
        removeAll();
        add(page);
    }
}
