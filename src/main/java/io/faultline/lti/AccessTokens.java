package io.faultline.lti;

import io.faultline.lti.PlatformException.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.converter.FormHttpMessageConverter;
import org.springframework.http.converter.HttpMessageConversionException;
import org.springframework.security.oauth2.client.endpoint.NimbusJwtClientAuthenticationParametersConverter;
import org.springframework.security.oauth2.client.endpoint.OAuth2ClientCredentialsGrantRequest;
import org.springframework.security.oauth2.client.endpoint.RestClientClientCredentialsTokenResponseClient;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.core.AuthorizationGrantType;
import org.springframework.security.oauth2.core.ClientAuthenticationMethod;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2AuthorizationException;
import org.springframework.security.oauth2.core.http.converter.OAuth2AccessTokenResponseHttpMessageConverter;
import org.springframework.stereotype.Component;
import org.springframework.web.client.ResourceAccessException;

/// Obtains access tokens for a platform's services with a signed client assertion, and reuses them until they
/// expire.
@Component
final class AccessTokens {

    private static final Duration EXPIRY_MARGIN = Duration.ofSeconds(30);

    /// Has the settings, so that a changed registration never finds the old token.
    private record Key(PlatformSettings platform, String scope) {}

    private record Token(String value, Instant usableUntil) {}

    private final Map<Key, Token> tokens = new ConcurrentHashMap<>();
    private final ToolKeys keys;
    private final PlatformHttp http;
    private final InstantSource clock;

    AccessTokens(ToolKeys keys, PlatformHttp http, InstantSource clock) {
        this.keys = keys;
        this.http = http;
        this.clock = clock;
    }

    String get(Platform platform, String scope) {
        tokens.values().removeIf(token -> !token.usableUntil().isAfter(clock.instant()));
        Token token = tokens.get(new Key(platform.settings(), scope));
        return token == null ? renew(platform, scope) : token.value();
    }

    String renew(Platform platform, String scope) {
        OAuth2AccessToken token = request(platform.settings(), scope);
        Duration lifetime = Duration.between(
                Objects.requireNonNull(token.getIssuedAt()), Objects.requireNonNull(token.getExpiresAt()));
        tokens.put(
                new Key(platform.settings(), scope),
                new Token(token.getTokenValue(), clock.instant().plus(lifetime).minus(EXPIRY_MARGIN)));
        return token.getTokenValue();
    }

    private OAuth2AccessToken request(PlatformSettings platform, String scope) {
        var registration = ClientRegistration.withRegistrationId("lti")
                .clientId(platform.clientId())
                .clientAuthenticationMethod(ClientAuthenticationMethod.PRIVATE_KEY_JWT)
                .authorizationGrantType(AuthorizationGrantType.CLIENT_CREDENTIALS)
                .tokenUri(platform.tokenUrl())
                .scope(scope)
                .build();
        var responses = new OAuth2AccessTokenResponseHttpMessageConverter();
        // Moodle labels its JSON as text/html.
        responses.setSupportedMediaTypes(List.of(MediaType.ALL));
        var client = new RestClientClientCredentialsTokenResponseClient();
        var assertions = new NimbusJwtClientAuthenticationParametersConverter<OAuth2ClientCredentialsGrantRequest>(
                _ -> keys.signingKey());
        if (!platform.tokenAudience().isEmpty()) {
            assertions.setJwtClientAssertionCustomizer(
                    assertion -> assertion.getClaims().audience(List.of(platform.tokenAudience())));
        }
        client.addParametersConverter(assertions);
        client.setRestClient(http.builder()
                .configureMessageConverters(converters -> converters
                        .disableDefaults()
                        .addCustomConverter(new FormHttpMessageConverter())
                        .addCustomConverter(responses))
                .defaultStatusHandler(HttpStatusCode::isError, (_, response) -> {
                    throw refused(PlatformRefusal.of(PlatformHttp.Response.read(response), clock.instant()));
                })
                .build());
        try {
            return client.getTokenResponse(new OAuth2ClientCredentialsGrantRequest(registration))
                    .getAccessToken();
        } catch (OAuth2AuthorizationException refused) {
            if (refused.getCause() instanceof ResourceAccessException unreachable) {
                throw PlatformHttp.unreachable(platform.tokenUrl(), unreachable);
            }
            throw noToken(" (" + PlatformJson.shorten(refused.getError().getErrorCode(), 100) + ").");
        } catch (HttpMessageConversionException unreadable) {
            throw noToken(" (unreadable response).");
        }
    }

    private static PlatformException refused(PlatformRefusal refusal) {
        if (refusal.isThrottled()) {
            return PlatformException.of(refusal);
        }
        return refusal.status() >= 500
                ? new PlatformException(Kind.UNAVAILABLE, "The platform is unavailable" + refusal.details(), refusal)
                : noToken(refusal.details());
    }

    private static PlatformException noToken(String details) {
        return new PlatformException(
                Kind.UNAVAILABLE,
                "The platform did not issue an access token" + details + " Check the registration, that the service"
                        + " is turned on for the tool, and that the platform can reach Faultline's public key set.");
    }
}
