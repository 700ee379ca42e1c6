package io.faultline.oidc;

import io.faultline.account.CurrentPerson;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.web.DefaultOAuth2AuthorizationRequestResolver;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizationRequestCustomizers;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizationRequestResolver;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;
import org.springframework.security.web.authentication.AuthenticationFailureHandler;

/// Builds the authorization request for [OidcPaths#START], with state, nonce and PKCE.
///
/// Any site can link to that path. It therefore changes the account of somebody who is signed in only with a ticket
/// from [SignInSession#prepare].
final class SignInStart implements OAuth2AuthorizationRequestResolver, AuthenticationFailureHandler {

    private static final Pattern LOCAL_PATH = Pattern.compile("/(?!/)[\\w/?=&-]{0,300}");
    private static final int MAX_CLASS_CODE_LENGTH = 40;

    /// Ends the request with a redirect to one of our pages instead of the provider.
    private static final class NotStartedException extends RuntimeException {

        private final String path;

        NotStartedException(String path) {
            this.path = path;
        }
    }

    private final OpenIdProvider provider;
    private final CurrentPerson current;
    private final DefaultOAuth2AuthorizationRequestResolver standard;

    SignInStart(OpenIdProvider provider, ClientRegistrationRepository registrations, CurrentPerson current) {
        this.provider = provider;
        this.current = current;
        standard = new DefaultOAuth2AuthorizationRequestResolver(registrations, OidcPaths.START);
        standard.setAuthorizationRequestCustomizer(OAuth2AuthorizationRequestCustomizers.withPkce());
    }

    @Override
    public @Nullable OAuth2AuthorizationRequest resolve(HttpServletRequest request) {
        return request.getRequestURI().equals(OidcPaths.START)
                ? resolve(request, OpenIdProvider.REGISTRATION_ID)
                : null;
    }

    @Override
    public OAuth2AuthorizationRequest resolve(HttpServletRequest request, String registrationId) {
        var session = SignInSession.of(request);
        SignInIntent intent = intent(request, session);
        if (!provider.isAvailable()) {
            throw new NotStartedException(SignInFailure.UNAVAILABLE.path());
        }
        var authorization = Objects.requireNonNull(standard.resolve(request, registrationId));
        session.start(Objects.requireNonNull(authorization.getState()), intent);
        // The provider may still have a session of the previous user of this browser.
        boolean askForCredentials = intent instanceof SignInIntent.Link || SignedOutCookie.isSet(request);
        return askForCredentials
                ? OAuth2AuthorizationRequest.from(authorization)
                        .additionalParameters(parameters -> parameters.put("prompt", "login"))
                        .build()
                : authorization;
    }

    @Override
    public void onAuthenticationFailure(
            HttpServletRequest request, HttpServletResponse response, AuthenticationException failure)
            throws IOException {
        if (!(failure.getCause() instanceof NotStartedException notStarted)) {
            throw new IllegalStateException("The authorization request could not be built.", failure);
        }
        response.sendRedirect(notStarted.path);
    }

    private SignInIntent intent(HttpServletRequest request, SignInSession session) {
        String ticket = request.getParameter(OidcPaths.TICKET);
        if (ticket != null) {
            return session.redeem(ticket).orElseThrow(() -> new NotStartedException(SignInFailure.EXPIRED.path()));
        }
        var next = Optional.ofNullable(request.getParameter(OidcPaths.NEXT)).filter(LOCAL_PATH.asMatchPredicate());
        if (current.get().filter(person -> !person.isGuest()).isPresent()) {
            throw new NotStartedException(next.orElse("/"));
        }
        var classCode = Optional.ofNullable(request.getParameter(OidcPaths.CLASS_CODE))
                .map(code -> code.length() <= MAX_CLASS_CODE_LENGTH ? code : "");
        return new SignInIntent.SignIn(classCode, next);
    }
}
