package io.faultline.oidc;

import io.faultline.account.CurrentPerson;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.ExternalEnrollment.Result;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.oidc.user.OidcUser;
import org.springframework.security.web.authentication.AuthenticationFailureHandler;
import org.springframework.security.web.authentication.AuthenticationSuccessHandler;
import org.springframework.security.web.context.HttpSessionSecurityContextRepository;
import org.springframework.security.web.util.ThrowableAnalyzer;
import org.springframework.web.client.HttpServerErrorException;
import org.springframework.web.client.ResourceAccessException;

/// Continues after Spring Security has accepted or rejected the provider's response.
final class SignInCallback implements AuthenticationSuccessHandler, AuthenticationFailureHandler {

    private static final Logger LOG = LoggerFactory.getLogger(SignInCallback.class);

    private final OidcSettings settings;
    private final OpenIdProvider provider;
    private final OrganizationAccounts accounts;
    private final SessionEntry entry;
    private final SecurityContextHolderStrategy contexts;
    private final InstantSource clock;

    SignInCallback(
            OidcSettings settings,
            OpenIdProvider provider,
            OrganizationAccounts accounts,
            SessionEntry entry,
            SecurityContextHolderStrategy contexts,
            InstantSource clock) {
        this.settings = settings;
        this.provider = provider;
        this.accounts = accounts;
        this.entry = entry;
        this.contexts = contexts;
        this.clock = clock;
    }

    @Override
    public void onAuthenticationSuccess(
            HttpServletRequest request, HttpServletResponse response, Authentication authentication)
            throws IOException {
        // The filter has made its own authentication current. The caller is still whoever the session says.
        contexts.setDeferredContext(new HttpSessionSecurityContextRepository().loadDeferredContext(request));
        response.sendRedirect(proceed(request, response, authentication));
    }

    @Override
    public void onAuthenticationFailure(
            HttpServletRequest request, HttpServletResponse response, AuthenticationException exception)
            throws IOException {
        SignInFailure failure = classify(exception);
        if (failure != SignInFailure.EXPIRED) {
            log(exception);
        }
        response.sendRedirect(failure.path());
    }

    private String proceed(HttpServletRequest request, HttpServletResponse response, Authentication authentication) {
        var intent = SignInSession.of(request).finish(String.valueOf(request.getParameter("state")));
        if (intent.isEmpty()) {
            return SignInFailure.EXPIRED.path();
        }
        var principal = (OidcUser) Objects.requireNonNull(authentication.getPrincipal());
        VerifiedUser user;
        try {
            user = VerifiedUser.of(settings, principal.getIdToken().getClaims());
        } catch (IllegalArgumentException invalidSubject) {
            log(invalidSubject);
            return SignInFailure.REJECTED.path();
        }
        if (user.instructorClaim() == InstructorRule.Outcome.OMITTED) {
            LOG.warn(
                    "An ID token omits the claim '{}', as happens with too many groups, so the user is not treated "
                            + "as an instructor. Use app roles, or emit only the groups assigned to the application.",
                    settings.instructors().claim());
        }
        SignedOutCookie.clear(request, response);
        return switch (intent.get()) {
            case SignInIntent.Link(var person) -> link(user, person);
            case SignInIntent.SignIn signIn -> signIn(user, signIn, request, response);
        };
    }

    private String link(VerifiedUser user, PersonId requester) {
        if (new CurrentPerson(contexts)
                .get()
                .map(Person::id)
                .filter(requester::equals)
                .isEmpty()) {
            return SignInFailure.EXPIRED.path();
        }
        return accounts.link(user) ? "/account" : SignInFailure.ALREADY_LINKED.path();
    }

    private String signIn(
            VerifiedUser user, SignInIntent.SignIn intent, HttpServletRequest request, HttpServletResponse response) {
        var choices = accounts.choices(user).available();
        if (choices.size() == 1
                && intent.classCode().map(choices.getFirst()::hasCode).orElse(true)
                && accounts.admit(user, choices.getFirst()) instanceof Result.Admitted(var admission)) {
            return entry.enter(admission, intent.next(), request, response);
        }
        SignInSession.of(request).hold(new SignInSession.Pending(user, intent, clock.instant()));
        return "/" + OidcPaths.PAGE;
    }

    private static SignInFailure classify(AuthenticationException exception) {
        for (Throwable cause : new ThrowableAnalyzer().determineCauseChain(exception)) {
            if (cause instanceof ResourceAccessException || cause instanceof HttpServerErrorException) {
                return SignInFailure.UNAVAILABLE;
            }
        }
        String code = exception instanceof OAuth2AuthenticationException oauth
                ? oauth.getError().getErrorCode()
                : "";
        return switch (code) {
            case "authorization_request_not_found", "invalid_state_parameter" -> SignInFailure.EXPIRED;
            case "access_denied" -> SignInFailure.DENIED;
            case "temporarily_unavailable", "server_error" -> SignInFailure.UNAVAILABLE;
            default -> SignInFailure.REJECTED;
        };
    }

    private void log(Exception failure) {
        LOG.warn("An OpenID Connect sign-in failed: {}", provider.forLog(String.valueOf(failure.getMessage())));
    }
}
