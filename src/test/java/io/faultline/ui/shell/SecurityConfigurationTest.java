package io.faultline.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Application;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.security.core.userdetails.UserDetailsService;

/// The door as a stranger's HTTP client finds it.
@SpringBootTest(
        classes = Application.class,
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = {"vaadin.productionMode=true", "spring.datasource.url=jdbc:h2:mem:routes;DB_CLOSE_DELAY=-1"})
@Tag("long")
class SecurityConfigurationTest {

    private final HttpClient client = HttpClient.newHttpClient();

    @Autowired
    private Environment environment;

    @Autowired
    private ApplicationContext rooms;

    @Test
    void whatNoViewOpensLeadsToSignInWithoutASessionIdInTheAddress() throws Exception {
        var answer = send(request("/no-such-place").GET());
        assertThat(answer.statusCode()).isEqualTo(302);
        assertThat(answer.headers().firstValue("Location"))
                .hasValueSatisfying(place -> assertThat(place).endsWith("/sign-in"));
        assertThat(answer.headers().firstValue("Set-Cookie"))
                .hasValueSatisfying(cookie -> assertThat(cookie).contains("HttpOnly", "SameSite=Lax"));
    }

    @Test
    void aRequestForgedByAnotherSiteIsRefused() throws Exception {
        assertThat(send(request("/logout").POST(BodyPublishers.noBody())).statusCode())
                .isEqualTo(403);
        assertThat(send(request("/anything").POST(BodyPublishers.ofString("x"))).statusCode())
                .isEqualTo(403);
    }

    @Test
    void aFormPostedPastTheViewsSignsNobodyIn() throws Exception {
        var form = BodyPublishers.ofString("username=instructor&password=whatever");
        var answer = send(request("/sign-in")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(form));
        assertThat(answer.headers().firstValue("Location"))
                .hasValueSatisfying(place -> assertThat(place).endsWith("/sign-in?error"));
    }

    @Test
    void withoutAProviderThereIsNoOpenIdConnect() throws Exception {
        assertThat(rooms.getBeansOfType(Object.class).values())
                .noneMatch(bean -> bean.getClass().getPackageName().equals("io.faultline.oidc"));
        assertThat(send(request("/oidc/start").GET()).headers().firstValue("Location"))
                .hasValueSatisfying(place -> assertThat(place).endsWith("/sign-in"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/help", "/help/labs/blueprints", "/help/search?q=backup", "/help/manual.js", "/manual.css"})
    void theManualNeedsNoSignInAndCreatesNoSession(String path) throws Exception {
        var answer = send(request(path).header("Accept", "text/html").GET());
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().allValues("Set-Cookie")).isEmpty();
    }

    @Test
    void thereIsNoUserButOurs() {
        assertThat(rooms.getBeanProvider(UserDetailsService.class).stream()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "/join",
                "/no-such-place",
                "/styles.css",
                "/help",
                "/VAADIN/build/no-such.js",
                "/error",
                "/?v-r=uidl",
                "/?v-r=heartbeat",
                "/a;b=c//d"
            })
    void everyAnswerSaysWhatABrowserMayDoWithIt(String path) throws Exception {
        var answer = send(request(path).header("Accept", "text/html").GET());
        assertThat(answer.headers().map())
                .containsEntry("x-content-type-options", List.of("nosniff"))
                .containsEntry("x-frame-options", List.of("SAMEORIGIN"))
                .containsEntry("referrer-policy", List.of("same-origin"))
                .containsKeys("cache-control", "permissions-policy", "cross-origin-opener-policy")
                .doesNotContainKey("strict-transport-security");
        assertThat(answer.headers().allValues("content-security-policy"))
                .singleElement()
                .asString()
                .contains("default-src 'self'", "object-src 'none'", "frame-ancestors 'self'")
                .doesNotContain("script-src 'self' 'unsafe-inline'");
    }

    @Test
    void aPushConnectionHasThemToo() throws Exception {
        var port = Integer.parseInt(environment.getRequiredProperty("local.server.port"));
        try (var line = new Socket("localhost", port)) {
            line.getOutputStream().write("""
                    GET /VAADIN/push?v-r=push HTTP/1.1
                    Host: localhost
                    Connection: Upgrade
                    Upgrade: websocket
                    Sec-WebSocket-Version: 13
                    Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==

                    """.getBytes(StandardCharsets.US_ASCII));
            var head = new BufferedReader(new InputStreamReader(line.getInputStream(), StandardCharsets.US_ASCII))
                    .lines()
                    .takeWhile(text -> !text.isEmpty())
                    .toList();
            assertThat(head.getFirst()).startsWith("HTTP/1.1 101");
            assertThat(head).contains("X-Content-Type-Options: nosniff", "Referrer-Policy: same-origin");
        }
    }

    @Test
    void aScriptInAPageRunsOnlyWithTheNumberOfThatPage() throws Exception {
        var page = send(request("/").GET());
        var policy = page.headers().firstValue("Content-Security-Policy").orElseThrow();
        var number = policy.replaceAll(".*'nonce-([^']+)'.*", "$1");
        assertThat(page.body().split("<script", -1))
                .hasSizeGreaterThan(3)
                .satisfies(parts -> assertThat(parts)
                        .as("each script tag")
                        .allMatch(part -> part.startsWith("<!doctype") || part.contains("nonce=\"" + number + "\"")));
        assertThat(send(request("/").GET()).body()).doesNotContain(number);
    }

    @Test
    void whatAnybodySaysInForwardedHeadersIsIgnored() throws Exception {
        var answer = send(request("/no-such-place")
                .header("X-Forwarded-Proto", "https")
                .header("X-Forwarded-Host", "elsewhere.example")
                .GET());
        assertThat(answer.headers().firstValue("Location"))
                .hasValueSatisfying(place -> assertThat(place).startsWith("http://localhost:"));
        assertThat(answer.headers().firstValue("Set-Cookie"))
                .hasValueSatisfying(cookie -> assertThat(cookie).doesNotContain("Secure"));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(
                URI.create("http://localhost:" + environment.getRequiredProperty("local.server.port") + path));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), BodyHandlers.ofString());
    }
}
