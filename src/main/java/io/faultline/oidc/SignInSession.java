package io.faultline.oidc;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.springframework.web.util.WebUtils;

/// The unfinished sign-in of one HTTP session. Nothing in it grants a right.
public final class SignInSession {

    /// How long a verified user has to choose a class. It is short because classroom computers are shared.
    static final Duration TIME_TO_CHOOSE = Duration.ofMinutes(10);

    private static final String ATTRIBUTE = SignInSession.class.getName();

    /// A verified user who has not chosen an account yet.
    public record Pending(VerifiedUser user, SignInIntent.SignIn intent, Instant verifiedAt) {}

    private record Prepared(String ticket, SignInIntent intent) {}

    private record Started(String state, SignInIntent intent) {}

    private final HttpSession session;

    private SignInSession(HttpSession session) {
        this.session = session;
    }

    public static SignInSession of(HttpServletRequest request) {
        return new SignInSession(request.getSession(true));
    }

    /// Returns a path that starts the flow once, in this session, for somebody who is already signed in. Call it
    /// only from a request that cannot be forged, such as a click in a view.
    public String prepare(SignInIntent intent) {
        String ticket = UUID.randomUUID().toString();
        session.setAttribute(ATTRIBUTE, new Prepared(ticket, intent));
        return OidcPaths.START + "?" + OidcPaths.TICKET + "=" + ticket;
    }

    public Optional<Pending> pending(Instant now) {
        return session.getAttribute(ATTRIBUTE) instanceof Pending pending
                        && now.isBefore(pending.verifiedAt().plus(TIME_TO_CHOOSE))
                ? Optional.of(pending)
                : Optional.empty();
    }

    public void clear() {
        session.removeAttribute(ATTRIBUTE);
    }

    Optional<SignInIntent> redeem(String ticket) {
        synchronized (WebUtils.getSessionMutex(session)) {
            if (session.getAttribute(ATTRIBUTE) instanceof Prepared prepared
                    && prepared.ticket().equals(ticket)) {
                clear();
                return Optional.of(prepared.intent());
            }
            return Optional.empty();
        }
    }

    void start(String state, SignInIntent intent) {
        session.setAttribute(ATTRIBUTE, new Started(state, intent));
    }

    /// Returns, once, the intent of the authorization request with this `state` parameter.
    Optional<SignInIntent> finish(String state) {
        synchronized (WebUtils.getSessionMutex(session)) {
            if (session.getAttribute(ATTRIBUTE) instanceof Started started
                    && started.state().equals(state)) {
                clear();
                return Optional.of(started.intent());
            }
            return Optional.empty();
        }
    }

    void hold(Pending pending) {
        session.setAttribute(ATTRIBUTE, pending);
    }
}
