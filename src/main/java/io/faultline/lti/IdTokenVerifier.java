package io.faultline.lti;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.Resource;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.security.oauth2.core.DelegatingOAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.core.OAuth2ErrorCodes;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2TokenValidatorResult;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.jwt.JwtTimestampValidator;
import org.springframework.security.oauth2.jwt.JwtValidationException;
import org.springframework.security.oauth2.jwt.MappedJwtClaimSetConverter;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.stereotype.Component;

/// Verifies the signature and the claims of a launch's ID token (1EdTech Security Framework 1.0, section 5.1.3).
@Component
final class IdTokenVerifier {

    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    /// Shorter than the time for which a used nonce is stored, whatever expiry the token claims.
    private static final Duration MAX_TOKEN_AGE = Duration.ofMinutes(10);

    private static final int MAX_TOKEN_LENGTH = 64_000;
    private static final String REGISTRATION_MISMATCH = "registration_mismatch";

    /// By URL. Nimbus caches each key set for five minutes, and loads it again for an unknown key ID.
    private final Map<String, JWKSource<SecurityContext>> keySets = new ConcurrentHashMap<>();

    private final PlatformHttp http;
    private final InstantSource clock;

    IdTokenVerifier(PlatformHttp http, InstantSource clock) {
        this.http = http;
        this.clock = clock;
    }

    /// Returns the message of a valid token.
    ///
    /// @throws LtiException otherwise
    LaunchMessage verify(Platform platform, String idToken, String nonce) {
        if (idToken.isEmpty() || idToken.length() > MAX_TOKEN_LENGTH) {
            throw new LtiException("The ID token of the launch is missing or too long.");
        }
        var decoder = NimbusJwtDecoder.withJwkSource(
                        keySets.computeIfAbsent(platform.settings().keySetUrl(), this::keySet))
                .jwsAlgorithm(SignatureAlgorithm.RS256)
                .build();
        decoder.setClaimSetConverter(IdTokenVerifier::convertClaims);
        decoder.setJwtValidator(validator(platform.settings(), nonce));
        try {
            return LaunchMessage.of(
                    platform.id(),
                    PlatformJson.MAPPER.valueToTree(decoder.decode(idToken).getClaims()));
        } catch (JwtValidationException invalid) {
            OAuth2Error first = invalid.getErrors().iterator().next();
            String reason = String.valueOf(first.getDescription());
            throw first.getErrorCode().equals(REGISTRATION_MISMATCH)
                    ? ReceivedRegistration.refuse(reason)
                    : new LtiException(reason);
        } catch (JwtException unverified) {
            if (unverified.getCause() instanceof KeySourceException cause
                    && !(cause instanceof RateLimitReachedException)) {
                throw new LtiException("Faultline could not load the platform's public keys. Try again in a minute."
                        + " If the error remains, the administrator must check the key set URL.");
            }
            throw new LtiException(
                    "The signature of the launch could not be verified with the platform's public keys.");
        }
    }

    /// Spring's converter makes up a missing `iat` claim, which LTI requires.
    private static Map<String, Object> convertClaims(Map<String, Object> claims) {
        var converted =
                new HashMap<>(MappedJwtClaimSetConverter.withDefaults(Map.of()).convert(claims));
        if (claims.get("iat") == null) {
            converted.remove("iat");
        }
        return converted;
    }

    private OAuth2TokenValidator<Jwt> validator(PlatformSettings platform, String nonce) {
        var timestamps = new JwtTimestampValidator(CLOCK_SKEW);
        timestamps.setClock(clock.withZone(ZoneOffset.UTC));
        timestamps.setAllowEmptyExpiryClaim(false);
        return new DelegatingOAuth2TokenValidator<>(List.of(
                registrationRule(
                        jwt -> platform.issuer().equals(jwt.getClaimAsString("iss")),
                        "The launch is from another issuer."),
                registrationRule(
                        jwt -> isAddressedTo(jwt, platform.clientId()),
                        "The launch is addressed to another tool (client ID)."),
                rule(
                        jwt -> !timestamps.validate(jwt).hasErrors() && isRecent(jwt.getIssuedAt()),
                        "The launch has expired or is not valid yet. If this happens again, the administrator must"
                                + " check the clocks of both servers."),
                rule(
                        jwt -> nonce.equals(jwt.getClaimAsString("nonce")),
                        "The launch belongs to another sign-in (nonce)."),
                registrationRule(
                        jwt -> platform.deploymentIds().stream()
                                .anyMatch(id -> id.equals(jwt.getClaimAsString(LtiNames.DEPLOYMENT_ID))),
                        "The deployment ID of the launch is not registered in Faultline. Contact the administrator."),
                rule(
                        jwt -> LtiNames.LTI_VERSION.equals(jwt.getClaimAsString(LtiNames.VERSION)),
                        "The launch does not use LTI version 1.3.0.")));
    }

    private static boolean isAddressedTo(Jwt jwt, String clientId) {
        List<String> audience = Objects.requireNonNullElse(jwt.getAudience(), List.of());
        String authorizedParty = jwt.getClaimAsString("azp");
        return audience.contains(clientId)
                && (authorizedParty == null ? audience.size() == 1 : authorizedParty.equals(clientId));
    }

    private boolean isRecent(@Nullable Instant issuedAt) {
        Instant now = clock.instant();
        return issuedAt != null
                && issuedAt.isAfter(now.minus(MAX_TOKEN_AGE))
                && issuedAt.isBefore(now.plus(CLOCK_SKEW));
    }

    private static OAuth2TokenValidator<Jwt> rule(Predicate<Jwt> holds, String message) {
        return jwt -> holds.test(jwt)
                ? OAuth2TokenValidatorResult.success()
                : OAuth2TokenValidatorResult.failure(new OAuth2Error(OAuth2ErrorCodes.INVALID_TOKEN, message, null));
    }

    private static OAuth2TokenValidator<Jwt> registrationRule(Predicate<Jwt> holds, String message) {
        return jwt -> {
            if (holds.test(jwt)) {
                return OAuth2TokenValidatorResult.success();
            }
            var received = new ReceivedRegistration(
                    jwt.getClaimAsString("iss"),
                    String.join(",", Objects.requireNonNullElse(jwt.getAudience(), List.of())),
                    jwt.getClaimAsString(LtiNames.DEPLOYMENT_ID));
            return OAuth2TokenValidatorResult.failure(
                    new OAuth2Error(REGISTRATION_MISMATCH, received.explain(message), null));
        };
    }

    private JWKSource<SecurityContext> keySet(String url) {
        try {
            return JWKSourceBuilder.create(URI.create(url).toURL(), this::download)
                    .refreshAheadCache(false)
                    .build();
        } catch (MalformedURLException malformed) {
            throw new IllegalStateException("The registered key set URL is not valid: " + url, malformed);
        }
    }

    private Resource download(URL url) throws IOException {
        try {
            var response =
                    http.send(HttpMethod.GET, url.toString(), headers -> headers.setAccept(List.of(MediaType.ALL)), "");
            if (!response.status().is2xxSuccessful()) {
                throw new IOException("The key set URL answered with HTTP "
                        + response.status().value());
            }
            return new Resource(response.body(), MediaType.APPLICATION_JSON_VALUE);
        } catch (PlatformException failed) {
            throw new IOException(failed);
        }
    }
}
