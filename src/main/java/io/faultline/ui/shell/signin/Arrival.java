package io.faultline.ui.shell.signin;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.server.VaadinServletRequest;
import com.vaadin.flow.server.VaadinServletResponse;
import com.vaadin.flow.server.auth.NavigationAccessControl;
import com.vaadin.flow.spring.annotation.SpringComponent;
import io.faultline.account.Admission;
import io.faultline.account.Door;
import io.faultline.account.person.Role;
import io.faultline.course.guests.GuestAccess;
import io.faultline.oidc.OrganizationAccounts;
import io.faultline.oidc.SessionEntry;
import io.faultline.oidc.SignInSession;
import io.faultline.ui.shell.Visitor;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.util.Optional;
import org.springframework.security.web.savedrequest.HttpSessionRequestCache;

/// Lets somebody in, and leads them where they wanted to go. The page is loaded anew, since the session has a new
/// id.
@SpringComponent
class Arrival implements SessionEntry {

    private static final String RETURN_PATH = Arrival.class.getName() + ".returnPath";

    private final Door door;
    private final Visitor visitor;
    private final GuestAccess guests;
    private final Optional<OrganizationAccounts> organization;

    Arrival(Door door, Visitor visitor, GuestAccess guests, Optional<OrganizationAccounts> organization) {
        this.door = door;
        this.visitor = visitor;
        this.guests = guests;
        this.organization = organization;
    }

    /// @param wished a path that the page itself knows of; else the one at which the visitor was turned away
    ///     counts
    /// @param remember the computer, at the visitor's wish
    void enter(Admission admission, Optional<String> wished, boolean remember) {
        signIn(admission);
        proceed(admission, wished, remember);
    }

    /// Loads the next page for somebody who has just been signed in.
    void proceed(Admission admission, Optional<String> wished, boolean remember) {
        var request = VaadinServletRequest.getCurrent();
        var response = VaadinServletResponse.getCurrent();
        String next = next(admission, wished, request, response);
        if (remember) {
            door.remember(admission, request, response);
        }
        UI.getCurrent().getPage().setLocation(next);
    }

    @Override
    public String enter(
            Admission admission, Optional<String> wished, HttpServletRequest request, HttpServletResponse response) {
        signIn(admission, request, response);
        return next(admission, wished, request, response);
    }

    /// Signs in without leaving the page. The caller must load the next page in full.
    void signIn(Admission admission) {
        signIn(admission, VaadinServletRequest.getCurrent(), VaadinServletResponse.getCurrent());
    }

    private void signIn(Admission admission, HttpServletRequest request, HttpServletResponse response) {
        if (visitor.isGuest()) {
            guests.transferWork(admission);
        }
        if (visitor.person()
                .filter(previous -> !previous.id().equals(admission.person().id()))
                .isPresent()) {
            door.forgetComputer(request, response);
        }
        door.enter(admission, request, response);
        SignInSession.of(request).clear();
    }

    /// Returns the button for OpenID Connect, which is hidden unless that is configured.
    ///
    /// @param classCode present, even if blank, on a page for joining a class
    /// @param wished the path to open after the sign-in
    OrganizationButton organizationButton(Optional<String> classCode, Optional<String> wished) {
        return new OrganizationButton(organization.map(OrganizationAccounts::label), classCode, wished);
    }

    /// Whoever must choose a password first is led on after that.
    private static String next(
            Admission admission, Optional<String> wished, HttpServletRequest request, HttpServletResponse response) {
        if (admission.mustChangePassword()) {
            return "/" + ChangePasswordView.ROUTE;
        }
        var turnedAway = turnedAway(request, response);
        forgetTurnedAway(request, response);
        return wished.or(() -> turnedAway).orElse("/");
    }

    /// Drops a requested attempt or result page. It belongs to an earlier user of this browser if the account is
    /// new.
    void forgetRequestedAttempt() {
        var request = VaadinServletRequest.getCurrent();
        var response = VaadinServletResponse.getCurrent();
        if (turnedAway(request, response)
                .filter(page -> page.matches("/(bench|result|tries)/\\d+.*"))
                .isPresent()) {
            forgetTurnedAway(request, response);
        }
    }

    /// Sets the path and query to open after the next sign-in in this session.
    static void returnTo(String path) {
        VaadinServletRequest.getCurrent().getSession(true).setAttribute(RETURN_PATH, path);
    }

    boolean isRemembered() {
        return door.isRemembered(VaadinServletRequest.getCurrent());
    }

    void rememberComputer(Admission admission) {
        door.remember(admission, VaadinServletRequest.getCurrent(), VaadinServletResponse.getCurrent());
    }

    void forgetComputer() {
        door.forgetComputer(VaadinServletRequest.getCurrent(), VaadinServletResponse.getCurrent());
    }

    /// Whether whoever must sign in first is to be asked for a return key: who came last on this computer says it,
    /// else the page at which they were turned away.
    boolean isForKeys() {
        var request = VaadinServletRequest.getCurrent();
        var response = VaadinServletResponse.getCurrent();
        return door.lastRole(request)
                .map(role -> role == Role.LEARNER)
                .orElseGet(() -> turnedAway(request, response)
                        .filter(page -> !page.matches("/(teach|authors|staff-invitation)(/.*)?"))
                        .isPresent());
    }

    /// Returns whether the last sign-in in this browser was to a local profile.
    boolean lastUsedProfile() {
        return door.lastRole(VaadinServletRequest.getCurrent()).equals(Optional.of(Role.PROFILE));
    }

    /// Where a guess is counted against.
    static String address() {
        return VaadinServletRequest.getCurrent().getRemoteAddr();
    }

    /// Spring Security remembers a page that was loaded, Vaadin one that was navigated to. Only its path is
    /// taken, so that nobody is led to another site.
    private static Optional<String> turnedAway(HttpServletRequest request, HttpServletResponse response) {
        if (request.getSession(true).getAttribute(RETURN_PATH) instanceof String path) {
            return Optional.of(path);
        }
        var loaded = Optional.ofNullable(new HttpSessionRequestCache().getRequest(request, response))
                .map(saved -> saved.getRedirectUrl());
        var navigated = Optional.ofNullable(
                        request.getSession(true).getAttribute(NavigationAccessControl.SESSION_STORED_REDIRECT_ABSOLUTE))
                .map(Object::toString);
        return navigated.or(() -> loaded).map(URI::create).map(URI::getRawPath).filter(Arrival::isAPage);
    }

    private static void forgetTurnedAway(HttpServletRequest request, HttpServletResponse response) {
        new HttpSessionRequestCache().removeRequest(request, response);
        var session = request.getSession(true);
        session.removeAttribute(RETURN_PATH);
        session.removeAttribute(NavigationAccessControl.SESSION_STORED_REDIRECT);
        session.removeAttribute(NavigationAccessControl.SESSION_STORED_REDIRECT_ABSOLUTE);
    }

    private static boolean isAPage(String path) {
        return path.startsWith("/")
                && !path.startsWith("//")
                && path.matches("/(account|authors|bench|result|tries|advisor|workshops|teach|ledger"
                        + "|staff-invitation)(/[\\w/-]*)?");
    }
}
