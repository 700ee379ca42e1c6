package io.faultline.ui.shell.signin;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.spring.annotation.SpringComponent;
import io.faultline.course.classes.GuestResult;
import io.faultline.course.guests.GuestAccess;
import io.faultline.course.guests.LocalProfiles;
import io.faultline.ui.admission.PageAdmission;
import io.faultline.ui.shell.SecurityConfiguration;
import io.faultline.ui.shell.Visitor;
import java.util.Optional;

/// Starts a guest session. It is called only by click listeners, so loading a page never creates an account.
@SpringComponent
public final class GuestEntry {

    private final GuestAccess guests;
    private final LocalProfiles profiles;
    private final Arrival arrival;
    private final Visitor visitor;

    GuestEntry(GuestAccess guests, LocalProfiles profiles, Arrival arrival, Visitor visitor) {
        this.guests = guests;
        this.profiles = profiles;
        this.arrival = arrival;
        this.visitor = visitor;
    }

    /// Returns whether the visitor has no account and can become a guest.
    public boolean isOffered() {
        return visitor.person().isEmpty() && guests.isEnabled();
    }

    /// Returns whether the visitor is a guest who can keep their work in a local profile.
    public boolean offersProfile() {
        return profiles.canCreate();
    }

    /// Returns a link to the sign-in for local profiles, if the server has any.
    Optional<Paragraph> profileSignIn() {
        return profiles.anyExist() ? Optional.of(ProfileView.signInHint()) : Optional.empty();
    }

    /// Loads the page at the given path, as a new guest unless the visitor has signed in meanwhile.
    public void start(String path) {
        if (visitor.person().isPresent()) {
            UI.getCurrent().getPage().setLocation(path);
            return;
        }
        PageAdmission.requireCapacityForPractice();
        switch (guests.start(Arrival.address())) {
            // The browser is always remembered, because a guest has no other way to return.
            case GuestResult.Started(var admission) -> arrival.enter(admission, Optional.of(path), true);
            case GuestResult.Disabled _ -> refuse("Guest access is turned off on this server.");
            case GuestResult.Full _ -> refuse("This server has reached its limit of guests. Try again later.");
            case GuestResult.TooSoon(int seconds) ->
                refuse("Too many guests have started from your network. Try again in " + Math.ceilDiv(seconds, 60)
                        + " min.");
        }
    }

    /// Opens the sign-in instead, which then leads to the given path. The path must be one that the server built.
    public void signIn(String path) {
        Arrival.returnTo(path);
        UI.getCurrent().navigate(SecurityConfiguration.SIGN_IN);
    }

    /// Returns the buttons with which a visitor gets to a path as a guest or by signing in.
    public Div waysIn(String path) {
        var signIn = new NativeButton("Sign in or join", _ -> signIn(path));
        signIn.addClassName("btn");
        var ways = new Div(signIn);
        ways.addClassName("workshop-row");
        if (isOffered()) {
            var guest = new NativeButton("Continue as a guest", _ -> start(path));
            guest.addClassNames("btn", "primary");
            ways.addComponentAsFirst(guest);
        }
        return ways;
    }

    /// Opens the sign-in like [#signIn], but never with the form for learners.
    public void signInToFacilitate(String path) {
        Arrival.returnTo(path);
        UI.getCurrent().navigate(SecurityConfiguration.SIGN_IN, QueryParameters.of("way", SignInView.FACILITATOR));
    }

    /// Returns the sentences that tell a guest how long their work is kept; empty for anyone else.
    public Optional<String> expiryNotice() {
        if (!visitor.isGuest()) {
            return Optional.empty();
        }
        return Optional.of("Your work is available only in this browser."
                + (guests.expires()
                        ? " It is deleted if you stay away for more than " + GuestAccess.RETENTION_DAYS + " days."
                        : ""));
    }

    private static void refuse(String reason) {
        var dialog = new Dialog(new Paragraph(reason + " With a class code, you can join a class instead."));
        dialog.setHeaderTitle("Cannot start as a guest");
        var join = new NativeButton("Join a class", _ -> {
            dialog.close();
            UI.getCurrent().navigate(JoinView.class);
        });
        join.addClassNames("btn", "primary");
        var close = new NativeButton("Close", _ -> dialog.close());
        close.addClassName("btn");
        dialog.getFooter().add(close, join);
        dialog.open();
    }
}
