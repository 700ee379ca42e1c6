package io.faultline.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.faultline.lti.PlatformSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.InstantSource;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/// An LTI 1.3 platform with one course on 127.0.0.1 that behaves as Moodle 4.4 does. To a browser it is another
/// site than a tool on `localhost`.
///
/// ```
/// try (var platform = new TestLtiPlatform("http://localhost:8080")) {
///     platform.addUser("2", "Ines Roth", TestLtiPlatform.INSTRUCTOR);
///     // Register platform.settings() in Faultline.
///     page.navigate(platform.courseUrl("2"));
///     // "Open Faultline" and the title of each activity launch in the same window, "TITLE (in a frame)" in an
///     // iframe, and "Select content" shows the picker in an iframe.
///     platform.services().score("3", "Homework");
/// }
/// ```
public final class TestLtiPlatform implements AutoCloseable {

    public static final String CLIENT_ID = "faultline-client";
    public static final String DEPLOYMENT_ID = "1";
    public static final String COURSE_TITLE = "Hyper-V operations";
    public static final String CLAIM = "https://purl.imsglobal.org/spec/lti/claim/";
    public static final String DEEP_LINKING_CLAIM = "https://purl.imsglobal.org/spec/lti-dl/claim/";

    /// The roles by their short names, as in a roster. A launch has the full URIs.
    public static final String INSTRUCTOR = "Instructor";
    public static final String ASSISTANT = "Instructor#TeachingAssistant";
    public static final String LEARNER = "Learner";

    /// In place of an activity's title: a launch without an assignment, and a deep linking request.
    public static final String PLAIN_LAUNCH = "Open Faultline";
    public static final String SELECT_CONTENT = "Select content";

    private static final RSAKey KEY = TestRsaKeys.ISSUER.withId("platform-key");

    /// An activity that deep linking has added. The line item's URL is empty if it has none.
    public record Activity(String title, Map<String, Object> custom, String lineItemUrl) {}

    private final String toolUrl;
    private final InstantSource clock;
    private final HttpServer server;
    private final TestLtiServices services;
    private final Map<String, Activity> activities = new LinkedHashMap<>();
    private final Map<String, String> openLogins = new HashMap<>();
    private String contextId = "7";
    private boolean down;
    private int logins;

    /// Starts a platform for a running Faultline.
    public TestLtiPlatform(String toolUrl) {
        this(toolUrl, InstantSource.system(), () -> download(toolUrl + "/lti/jwks"));
    }

    /// Starts a platform that gets the tool's public key set from the supplier.
    public TestLtiPlatform(String toolUrl, InstantSource clock, Supplier<String> toolKeySet) {
        this.toolUrl = toolUrl;
        this.clock = clock;
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        services = new TestLtiServices(url(), clock, toolKeySet);
        server.createContext("/", this::handle);
        server.start();
    }

    /// Returns the address of the platform, which is also its issuer.
    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /// Returns what the administrator must register.
    public PlatformSettings settings() {
        return new PlatformSettings(
                "Test platform",
                url(),
                CLIENT_ID,
                List.of(DEPLOYMENT_ID),
                url() + "/auth",
                url() + "/token",
                url() + "/certs",
                List.of(),
                "");
    }

    /// Returns the course page as a user sees it.
    public String courseUrl(String userId) {
        return url() + "/course?user=" + userId;
    }

    /// Returns the roster and the gradebook.
    public TestLtiServices services() {
        return services;
    }

    /// Enrolls a user, or changes their name and role.
    public void addUser(String id, String name, String role) {
        services.put(new TestLtiServices.User(id, name, role, "Active"));
    }

    public synchronized List<Activity> activities() {
        return List.copyOf(activities.values());
    }

    /// Turns the course into a copy for the next term, which has the same activities and empty grade columns.
    public synchronized void copyCourse() {
        contextId = contextId + "1";
        services.clearScores();
    }

    /// While the platform is down, it closes each connection without a response.
    public synchronized void setDown(boolean down) {
        this.down = down;
    }

    /// Returns the parameters of a login. As in Moodle, its message hint is JSON and works once.
    public synchronized Map<String, String> loginParameters(String userId, String activity) {
        String hint = "{\"launchid\":\"launch " + ++logins + "\"}";
        openLogins.put(hint, activity);
        return Map.of(
                "iss", url(),
                "client_id", CLIENT_ID,
                "lti_deployment_id", DEPLOYMENT_ID,
                "login_hint", userId,
                "lti_message_hint", hint,
                "target_link_uri", toolUrl + (activity.equals(SELECT_CONTENT) ? "/lti/select" : "/lti/launch"));
    }

    /// Returns the claims of a launch, which a test may change before it signs them.
    public synchronized JWTClaimsSet.Builder claims(String userId, String title, String nonce) {
        TestLtiServices.User user = services.user(userId);
        Activity activity = activities.getOrDefault(title, new Activity(title, Map.of(), ""));
        String role = "http://purl.imsglobal.org/vocab/lis/v2/membership"
                + (user.role().contains("#") ? "/" : "#") + user.role();
        var claims = new JWTClaimsSet.Builder()
                .issuer(url())
                .audience(CLIENT_ID)
                .subject(userId)
                .issueTime(Date.from(clock.instant()))
                .expirationTime(Date.from(clock.instant().plusSeconds(60)))
                .claim("nonce", nonce)
                .claim("name", user.name())
                .claim(CLAIM + "version", "1.3.0")
                .claim(CLAIM + "deployment_id", DEPLOYMENT_ID)
                .claim(CLAIM + "roles", List.of(role))
                .claim(CLAIM + "context", Map.of("id", contextId, "title", COURSE_TITLE))
                .claim(CLAIM + "custom", activity.custom());
        services.claims(activity.lineItemUrl()).forEach(claims::claim);
        if (title.equals(SELECT_CONTENT)) {
            return claims.claim(CLAIM + "message_type", "LtiDeepLinkingRequest")
                    .claim(
                            DEEP_LINKING_CLAIM + "deep_linking_settings",
                            Map.of(
                                    "deep_link_return_url",
                                    url() + "/content?user=" + userId,
                                    "accept_types",
                                    List.of("ltiResourceLink"),
                                    "accept_multiple",
                                    true,
                                    "data",
                                    "opaque"));
        }
        return claims.claim(CLAIM + "message_type", "LtiResourceLinkRequest")
                .claim(CLAIM + "resource_link", Map.of("id", title));
    }

    public static String sign(JWTClaimsSet claims) {
        return sign(claims, KEY);
    }

    /// Signs with any key, under the ID of the platform's own.
    public static String sign(JWTClaimsSet claims, RSAKey key) {
        var token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(KEY.getKeyID()).build(), claims);
        try {
            token.sign(new RSASSASigner(key));
        } catch (JOSEException failure) {
            throw new IllegalStateException(failure);
        }
        return token.serialize();
    }

    /// Verifies a deep linking reply, adds its activities, and returns its content items.
    @SuppressWarnings("unchecked")
    public synchronized List<Map<String, Object>> acceptContent(String token) {
        Map<String, Object> claims = services.verify(token, url()).getClaims();
        assertThat(claims)
                .containsEntry(CLAIM + "message_type", "LtiDeepLinkingResponse")
                .containsEntry(CLAIM + "version", "1.3.0")
                .containsEntry(CLAIM + "deployment_id", DEPLOYMENT_ID)
                .containsEntry(DEEP_LINKING_CLAIM + "data", "opaque");
        var items =
                (List<Map<String, Object>>) Objects.requireNonNull(claims.get(DEEP_LINKING_CLAIM + "content_items"));
        for (Map<String, Object> item : items) {
            String title = String.valueOf(item.get("title"));
            String lineItem = item.get("lineItem") instanceof Map<?, ?> column ? services.addColumn(column, true) : "";
            activities.put(
                    title, new Activity(title, (Map<String, Object>) item.getOrDefault("custom", Map.of()), lineItem));
        }
        return items;
    }

    @Override
    public void close() {
        server.stop(0);
    }

    /// Decodes a query or the body of a form.
    public static Map<String, String> parameters(@Nullable String encoded) {
        var parameters = new HashMap<String, String>();
        for (String pair : Objects.requireNonNullElse(encoded, "").split("&", -1)) {
            String[] parts = pair.split("=", 2);
            parameters.put(parts[0], parts.length == 2 ? URLDecoder.decode(parts[1], StandardCharsets.UTF_8) : "");
        }
        return parameters;
    }

    private synchronized void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (down) {
                return;
            }
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            Map<String, String> query = parameters(exchange.getRequestURI().getRawQuery());
            String user = query.getOrDefault("user", "");
            String activity = query.getOrDefault("activity", "");
            switch (exchange.getRequestURI().getPath()) {
                case "/certs" -> TestLtiServices.respond(exchange, 200, "application/json", new JWKSet(KEY).toString());
                case "/course" -> show(exchange, coursePage(user, activity));
                case "/launch" -> show(exchange, autoPost(toolUrl + "/lti/login", loginParameters(user, activity)));
                case "/auth" -> show(exchange, authorize(query));
                case "/content" -> {
                    int added = acceptContent(parameters(body).getOrDefault("JWT", ""))
                            .size();
                    Document page = page("Content added");
                    page.body().appendElement("p").text("Activities added: " + added);
                    page.body()
                            .appendElement("a")
                            .attr("href", courseUrl(user))
                            .attr("target", "_top")
                            .text("Back to course");
                    show(exchange, page);
                }
                default -> services.handle(exchange, query, body, contextId);
            }
        }
    }

    private Document authorize(Map<String, String> request) {
        assertThat(request)
                .containsEntry("scope", "openid")
                .containsEntry("response_type", "id_token")
                .containsEntry("response_mode", "form_post")
                .containsEntry("prompt", "none")
                .containsEntry("client_id", CLIENT_ID)
                .containsEntry("redirect_uri", toolUrl + "/lti/launch");
        String activity = openLogins.remove(request.get("lti_message_hint"));
        String state = request.getOrDefault("state", "");
        if (activity == null) {
            return autoPost(toolUrl + "/lti/launch", Map.of("state", state, "error", "invalid_request"));
        }
        var claims = claims(request.getOrDefault("login_hint", ""), activity, request.getOrDefault("nonce", ""));
        return autoPost(toolUrl + "/lti/launch", Map.of("state", state, "id_token", sign(claims.build())));
    }

    private Document coursePage(String user, String framedActivity) {
        Document page = page(COURSE_TITLE);
        Element list = page.body().appendElement("ul");
        for (String title : Stream.concat(Stream.of(PLAIN_LAUNCH), activities.keySet().stream())
                .toList()) {
            list.appendElement("li")
                    .appendElement("a")
                    .attr("href", link("/launch", user, title))
                    .text(title);
            list.appendElement("li")
                    .appendElement("a")
                    .attr("href", link("/course", user, title))
                    .text(title + " (in a frame)");
        }
        list.appendElement("li")
                .appendElement("a")
                .attr("href", link("/course", user, SELECT_CONTENT))
                .text(SELECT_CONTENT);
        if (!framedActivity.isEmpty()) {
            page.body()
                    .appendElement("iframe")
                    .attr("title", "Tool")
                    .attr("width", "100%")
                    .attr("height", "500")
                    .attr("src", link("/launch", user, framedActivity));
        }
        return page;
    }

    private static String link(String path, String user, String activity) {
        return path + "?user=" + user + "&activity=" + URLEncoder.encode(activity, StandardCharsets.UTF_8);
    }

    private static Document autoPost(String action, Map<String, String> fields) {
        Document page = page("Redirecting");
        Element form = page.body().appendElement("form").attr("method", "post").attr("action", action);
        fields.forEach((name, value) -> form.appendElement("input")
                .attr("type", "hidden")
                .attr("name", name)
                .attr("value", value));
        page.body().append("<script>document.forms[0].submit()</script>");
        return page;
    }

    private static Document page(String title) {
        Document page = Document.createShell("");
        page.title(title);
        page.head().appendElement("link").attr("rel", "icon").attr("href", "data:,");
        page.body().appendElement("h1").text(title);
        return page;
    }

    private static void show(HttpExchange exchange, Document page) throws IOException {
        TestLtiServices.respond(exchange, 200, "text/html;charset=UTF-8", "<!doctype html>" + page.outerHtml());
    }

    private static String download(String url) {
        try {
            return JWKSet.load(URI.create(url).toURL(), 10_000, 10_000, 100_000).toString();
        } catch (IOException | ParseException failure) {
            throw new IllegalStateException("The tool's key set could not be loaded from " + url, failure);
        }
    }
}
