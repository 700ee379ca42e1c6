package io.faultline.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.faultline.testing.TestRsaKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.springframework.http.HttpHeaders;

/// An OpenID provider on loopback. It checks the client secret, PKCE and the redirect URI, and accepts a code once.
final class TestProvider implements AutoCloseable {

    static final String CLIENT_ID = "faultline";
    static final String SECRET = "the-client-secret";
    static final RSAKey KEY = TestRsaKeys.ISSUER.withId("first");

    final AtomicInteger discoveries = new AtomicInteger();
    final Map<String, Object> metadata = new ConcurrentHashMap<>();

    /// While it is set, connections are closed without a response.
    volatile boolean down;

    volatile List<RSAKey> publishedKeys = List.of(KEY);

    private record Grant(Map<String, String> request, String idToken) {}

    private final HttpServer server;
    private final Map<String, Grant> grants = new ConcurrentHashMap<>();
    private final AtomicInteger codes = new AtomicInteger();

    TestProvider() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        metadata.putAll(Map.of(
                "issuer", issuer(),
                "authorization_endpoint", issuer() + "/authorize",
                "token_endpoint", issuer() + "/token",
                "jwks_uri", issuer() + "/keys",
                "response_types_supported", List.of("code"),
                "subject_types_supported", List.of("pairwise"),
                "id_token_signing_alg_values_supported", List.of("RS256")));
        server.createContext("/tenant/", this::serve);
        server.start();
    }

    String issuer() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/tenant";
    }

    OidcSettings settings() {
        return settings(issuer());
    }

    static OidcSettings settings(String issuer) {
        var rule = new InstructorRule("roles", List.of("Instructor"));
        return new OidcSettings(issuer, CLIENT_ID, SECRET, "Sign in with Contoso", rule);
    }

    /// Plays the authorization endpoint, and returns the address to which it sends the browser back.
    ///
    /// @param idToken makes the token from valid claims, which name a subject but no name
    String authorize(String address, String subject, Function<JWTClaimsSet.Builder, String> idToken) {
        Map<String, String> request = query(address);
        Instant now = Instant.now();
        var claims = new JWTClaimsSet.Builder()
                .issuer(issuer())
                .audience(CLIENT_ID)
                .subject(subject)
                .claim("iat", now.minusSeconds(600).getEpochSecond())
                .claim("exp", now.plusSeconds(600).getEpochSecond())
                .claim("nonce", request.get("nonce"));
        String code = "code-" + codes.incrementAndGet();
        grants.put(code, new Grant(request, idToken.apply(claims)));
        return request.get("redirect_uri") + "?code=" + code + "&state=" + request.get("state");
    }

    static String sign(JWTClaimsSet.Builder claims) {
        return sign(claims, KEY);
    }

    static String sign(JWTClaimsSet.Builder claims, RSAKey key) {
        var header = new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID());
        var token = new SignedJWT(header.build(), claims.build());
        try {
            token.sign(new RSASSASigner(key));
        } catch (JOSEException failure) {
            throw new IllegalStateException(failure);
        }
        return token.serialize();
    }

    static Map<String, String> query(String address) {
        return parameters(URI.create(address).getRawQuery());
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (down) {
                return;
            }
            switch (exchange.getRequestURI().getPath()) {
                case "/tenant/.well-known/openid-configuration" -> {
                    discoveries.incrementAndGet();
                    send(exchange, 200, metadata);
                }
                case "/tenant/keys" -> send(exchange, 200, new JWKSet(List.copyOf(publishedKeys)).toJSONObject(true));
                case "/tenant/token" -> redeem(exchange);
                default -> send(exchange, 404, Map.of());
            }
        }
    }

    private void redeem(HttpExchange exchange) throws IOException {
        var form = parameters(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        Grant grant = grants.remove(form.getOrDefault("code", ""));
        String credentials = "Basic " + HttpHeaders.encodeBasicAuth(CLIENT_ID, SECRET, null);
        if (!credentials.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            send(exchange, 401, Map.of("error", "invalid_client"));
        } else if (grant == null
                || !Objects.equals(form.get("redirect_uri"), grant.request().get("redirect_uri"))
                || !CodeChallenge.compute(CodeChallengeMethod.S256, new CodeVerifier(form.get("code_verifier")))
                        .getValue()
                        .equals(grant.request().get("code_challenge"))) {
            send(exchange, 400, Map.of("error", "invalid_grant"));
        } else {
            send(exchange, 200, Map.of("access_token", "unused", "token_type", "Bearer", "id_token", grant.idToken()));
        }
    }

    private static Map<String, String> parameters(String encoded) {
        var parameters = new HashMap<String, String>();
        URLUtils.parseParameters(encoded).forEach((name, values) -> parameters.put(name, values.getFirst()));
        return parameters;
    }

    private static void send(HttpExchange exchange, int status, Map<String, ?> body) throws IOException {
        byte[] json = JSONObjectUtils.toJSONString(body).getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, json.length);
        exchange.getResponseBody().write(json);
    }
}
