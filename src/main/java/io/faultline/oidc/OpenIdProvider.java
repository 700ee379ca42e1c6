package io.faultline.oidc;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.converter.FormHttpMessageConverter;
import org.springframework.security.oauth2.client.endpoint.RestClientAuthorizationCodeTokenResponseClient;
import org.springframework.security.oauth2.client.http.OAuth2ErrorResponseErrorHandler;
import org.springframework.security.oauth2.client.oidc.authentication.OidcIdTokenDecoderFactory;
import org.springframework.security.oauth2.client.oidc.authentication.OidcIdTokenValidator;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrations;
import org.springframework.security.oauth2.core.http.converter.OAuth2AccessTokenResponseHttpMessageConverter;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtDecoderFactory;
import org.springframework.security.oauth2.jwt.JwtValidators;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;

/// Makes all requests to the provider, each with a timeout: for its metadata, its keys and tokens. The first
/// request is made when somebody signs in, so the server starts without the provider.
final class OpenIdProvider implements JwtDecoderFactory<ClientRegistration>, AutoCloseable {

    static final String REGISTRATION_ID = "organization";

    /// How long the result of a discovery, good or bad, is reused. It limits the requests that visitors can cause.
    static final Duration RECHECK_AFTER = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(OpenIdProvider.class);

    private record Check(Instant at, boolean available) {}

    private final OidcSettings settings;
    private final InstantSource clock;
    private final HttpClient http;
    private final JdkClientHttpRequestFactory requests;
    private final ReentrantLock discovering = new ReentrantLock();
    private final Map<String, JwtDecoder> decodersByKeySet = new ConcurrentHashMap<>();
    private volatile @Nullable Check lastCheck;
    private volatile @Nullable ClientRegistration registration;

    OpenIdProvider(OidcSettings settings, InstantSource clock, Duration timeout) {
        this.settings = settings;
        this.clock = clock;
        http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(timeout)
                .build();
        requests = new JdkClientHttpRequestFactory(http);
        requests.setReadTimeout(timeout);
    }

    /// Returns whether the provider has recently answered with usable metadata, and asks it if necessary.
    boolean isAvailable() {
        Check previous = lastCheck;
        if (previous == null) {
            discovering.lock();
        } else if (!discovering.tryLock()) {
            // Request threads must not queue up behind a provider that does not answer.
            return previous.available();
        }
        try {
            Check check = lastCheck;
            if (check == null
                    || Duration.between(check.at(), clock.instant()).abs().compareTo(RECHECK_AFTER) >= 0) {
                boolean available = discover();
                check = new Check(clock.instant(), available);
                lastCheck = check;
            }
            return check.available();
        } finally {
            discovering.unlock();
        }
    }

    /// Returns the registration from the last successful discovery.
    Optional<ClientRegistration> registration() {
        return Optional.ofNullable(registration);
    }

    RestClientAuthorizationCodeTokenResponseClient tokenClient() {
        var template = new RestTemplate(
                List.of(new FormHttpMessageConverter(), new OAuth2AccessTokenResponseHttpMessageConverter()));
        template.setRequestFactory(requests);
        template.setErrorHandler(new OAuth2ErrorResponseErrorHandler());
        var client = new RestClientAuthorizationCodeTokenResponseClient();
        client.setRestClient(RestClient.create(template));
        return client;
    }

    /// Does what Spring's `OidcIdTokenDecoderFactory` does, but with this class's HTTP client.
    @Override
    public JwtDecoder createDecoder(ClientRegistration client) {
        String keySet = Objects.requireNonNull(client.getProviderDetails().getJwkSetUri());
        return decodersByKeySet.computeIfAbsent(keySet, _ -> {
            var decoder = NimbusJwtDecoder.withJwkSetUri(keySet)
                    .jwsAlgorithms(accepted -> accepted.addAll(List.of(SignatureAlgorithm.values())))
                    .restOperations(new RestTemplate(requests))
                    .build();
            decoder.setJwtValidator(JwtValidators.createDefaultWithValidators(new OidcIdTokenValidator(client)));
            decoder.setClaimSetConverter(OidcIdTokenDecoderFactory.createDefaultClaimTypeConverter());
            return decoder;
        });
    }

    @Override
    public void close() {
        http.shutdownNow();
    }

    private boolean discover() {
        String address = settings.issuer().replaceFirst("/$", "") + "/.well-known/openid-configuration";
        try {
            Map<String, Object> metadata = RestClient.builder()
                    .requestFactory(requests)
                    .build()
                    .get()
                    .uri(URI.create(address))
                    .retrieve()
                    .body(new ParameterizedTypeReference<Map<String, Object>>() {});
            registration = register(metadata == null ? Map.of() : metadata);
            return true;
        } catch (RuntimeException failure) {
            // Spring reports metadata that it cannot parse as a plain RuntimeException.
            LOG.warn(
                    "OpenID Connect is unavailable, because {} could not be {}: {}",
                    address,
                    failure instanceof ResourceAccessException ? "reached" : "used",
                    forLog(NestedExceptionUtils.getMostSpecificCause(failure).toString()));
            return false;
        }
    }

    private ClientRegistration register(Map<String, Object> metadata) {
        if (!settings.issuer().equals(metadata.get("issuer"))) {
            throw new IllegalStateException("The provider's issuer is '" + metadata.get("issuer")
                    + "', but --oidc-issuer is '" + settings.issuer() + "'. They must be identical.");
        }
        boolean httpsOnly = settings.issuer().startsWith("https:");
        for (String name : List.of("authorization_endpoint", "token_endpoint", "jwks_uri")) {
            String endpoint = String.valueOf(metadata.get(name));
            if (!OidcSettings.isSecure(URI.create(endpoint)) || (httpsOnly && !endpoint.startsWith("https:"))) {
                throw new IllegalStateException("The " + name + " '" + endpoint + "' is not an HTTPS address.");
            }
        }
        return ClientRegistrations.fromOidcConfiguration(metadata)
                .registrationId(REGISTRATION_ID)
                .clientId(settings.clientId())
                .clientSecret(settings.clientSecret())
                .redirectUri("{baseUrl}" + OidcPaths.CALLBACK)
                .scope("openid", "profile")
                .build();
    }

    /// Returns text from the provider or a visitor as one short line without the client secret.
    String forLog(String text) {
        String line = text.replace(settings.clientSecret(), "(secret)").replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " ");
        return line.length() <= 400 ? line : line.substring(0, 400) + "...";
    }
}
