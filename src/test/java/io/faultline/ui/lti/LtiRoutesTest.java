package io.faultline.ui.lti;

import static io.faultline.testing.TestLtiPlatform.PLAIN_LAUNCH;
import static io.faultline.testing.TestLtiPlatform.SELECT_CONTENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Application;
import io.faultline.account.ExternalAccounts;
import io.faultline.account.FirstInstructor;
import io.faultline.account.person.ExternalIdentity;
import io.faultline.account.person.NameScope;
import io.faultline.account.person.Person;
import io.faultline.account.person.Role;
import io.faultline.course.Assignments;
import io.faultline.course.administration.Courses;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.ClassId;
import io.faultline.lti.LtiTestActions;
import io.faultline.lti.PlatformUrls;
import io.faultline.lti.Platforms;
import io.faultline.testing.TestLtiPlatform;
import java.net.HttpCookie;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.authority.SimpleGrantedAuthority;
import org.springframework.security.core.context.SecurityContextHolder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The launch over HTTP, with a client that treats cookies as a browser does that blocks third-party ones.
@SpringBootTest(
        classes = Application.class,
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = {"vaadin.productionMode=true", "spring.datasource.url=jdbc:h2:mem:routes;DB_CLOSE_DELAY=-1"})
@Tag("long")
class LtiRoutesTest {

    private final HttpClient client = HttpClient.newHttpClient();
    private final Map<String, String> cookies = new LinkedHashMap<>();
    private final String tool;
    private final TestLtiPlatform platform;
    private final ApplicationContext beans;
    private boolean framed;

    @Autowired
    LtiRoutesTest(Environment environment, ApplicationContext beans) {
        this.beans = beans;
        tool = "http://localhost:" + environment.getRequiredProperty("local.server.port");
        platform = new TestLtiPlatform(tool);
        actAs(new Person(beans.getBean(FirstInstructor.class).id(), "instructor", Role.INSTRUCTOR));
        beans.getBean(Platforms.class).register(platform.settings());
        platform.addUser("2", "Ines <b>Roth</b>", TestLtiPlatform.INSTRUCTOR);
        platform.addUser("3", "Ada", TestLtiPlatform.LEARNER);
    }

    @AfterEach
    void stop() {
        SecurityContextHolder.clearContext();
        platform.close();
        client.close();
    }

    @Test
    void canvasReadsItsConfigurationWithoutSigningIn() throws Exception {
        JsonNode json =
                JsonMapper.shared().readTree(get(tool + "/lti/canvas.json").body());
        assertThat(json.path("oidc_initiation_url").asString()).isEqualTo(tool + "/lti/login");
        assertThat(json.path("target_link_uri").asString()).isEqualTo(tool + "/lti/launch");
        assertThat(get(json.path("public_jwk_url").asString()).body()).contains("RS256");
        assertThat(json.at("/extensions/0/settings/placements/0/target_link_uri")
                        .asString())
                .isEqualTo(tool + "/lti/select");
        assertThat(cookies).isEmpty();
    }

    @Test
    void aCourseIsLinkedAndFilledFromAFrameAndALearnerArrivesInANewWindow() throws Exception {
        framed = true;
        HttpResponse<String> picker = launch("2", SELECT_CONTENT);
        assertThat(policy(picker)).endsWith("frame-ancestors " + platform.url());
        assertThat(picker.headers().firstValue("X-Frame-Options")).isEmpty();
        assertThat(picker.headers().allValues("Set-Cookie")).noneMatch(cookie -> cookie.startsWith("JSESSIONID"));

        framed = false;
        HttpResponse<String> setUp = press(picker, "Open Faultline in a new window", Map.of());
        assertThat(page(setUp).text()).contains("as Ines <b>Roth</b>");
        assertThat(policy(setUp)).endsWith("frame-ancestors 'self'");
        assertThat(page(press(setUp, "Create class", Map.of("name", " "))).text())
                .contains("must have 1 to 60 characters");
        assertThat(location(press(setUp, "Create class", Map.of()))).matches("/teach/\\d+/platform");
        Assignment assignment = assign();

        framed = true;
        picker = press(picker, "Refresh", Map.of());
        assertThat(page(press(picker, "Add to course", Map.of())).text()).contains("Select an assignment first.");
        HttpResponse<String> reply = press(
                picker,
                "Add to course",
                Map.of("assignment", "" + assignment.id().value()));
        assertThat(policy(reply)).contains("form-action 'self' " + platform.url());
        assertThat(page(press(reply, "Continue", Map.of())).text()).contains("Activities added: 1");
        assertThat(press(picker, "Cancel", Map.of()).statusCode()).isEqualTo(400);

        String instructorSession = cookies.get("JSESSIONID");
        Element button = page(launch("3", "Homework")).expectFirst("a[target=_blank]");
        assertThat(button.root().text()).contains("Reload this page first", "more than five minutes");
        framed = false;
        assertThat(location(follow(get(tool + button.attr("href")))))
                .isEqualTo("/assignment/" + assignment.id().value());
        String session = cookies.get("JSESSIONID");
        assertThat(session).isNotEqualTo(instructorSession);
        launch("3", "Homework");
        assertThat(cookies)
                .containsEntry("JSESSIONID", session)
                .containsOnlyKeys("JSESSIONID", "faultline-way", "faultline-sign-in", "faultline-browser");
    }

    @Test
    void aLaunchContinuesOnlyInItsOwnBrowser() throws Exception {
        HttpResponse<String> login =
                post(tool + "/lti/login", platform.loginParameters("2", PLAIN_LAUNCH), platform.url());
        assertThat(login.headers().allValues("Set-Cookie"))
                .singleElement()
                .asString()
                .contains("SameSite=None", "Secure", "HttpOnly", "Max-Age=1800");
        HttpResponse<String> setUp = follow(login);
        String back = location(press(setUp, "Sign in to Faultline", Map.of()));
        assertThat(location(get(tool + back))).endsWith("/sign-in");

        cookies.clear();
        HttpResponse<String> refused = press(setUp, "Create class", Map.of());
        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(page(refused).text()).contains("started in another browser").doesNotContain("Exception");

        Element ticket = page(launch("2", SELECT_CONTENT)).expectFirst("input[name=ticket]");
        assertThat(post(tool + "/lti/set-up", Map.of("ticket", ticket.val()), platform.url())
                        .statusCode())
                .isEqualTo(400);
        for (String path : List.of("/lti/login", "/lti/launch", "/lti/select", "/lti/continue?state=x")) {
            assertThat(page(get(tool + path)).text()).contains("works only when a learning platform opens it");
        }
    }

    private Assignment assign() {
        var identity = new ExternalIdentity(platform.url(), "2");
        actAs(beans.getBean(ExternalAccounts.class)
                .find(identity, NameScope.STAFF)
                .orElseThrow()
                .person());
        ClassId classId = beans.getBean(Courses.class).classes().getFirst().id();
        return LtiTestActions.assignHomework(beans.getBean(Assignments.class), classId);
    }

    private static void actAs(Person instructor) {
        SecurityContextHolder.getContext()
                .setAuthentication(new UsernamePasswordAuthenticationToken(
                        instructor, "", List.of(new SimpleGrantedAuthority("ROLE_INSTRUCTOR"))));
    }

    private HttpResponse<String> launch(String user, String activity) throws Exception {
        return follow(post(tool + "/lti/login", platform.loginParameters(user, activity), platform.url()));
    }

    /// Follows the redirects and the platform's form until a page is shown or Faultline's views are reached.
    private HttpResponse<String> follow(HttpResponse<String> response) throws Exception {
        if (location(response).startsWith("/lti/") || location(response).startsWith(platform.url())) {
            return follow(get(response.uri().resolve(location(response)).toString()));
        }
        return response.uri().getPath().equals("/auth")
                ? submit(response, page(response).expectFirst("form"), Map.of())
                : response;
    }

    private HttpResponse<String> press(HttpResponse<String> page, String text, Map<String, String> entered)
            throws Exception {
        Element button = page(page).expectFirst("button:containsOwn(" + text + ")");
        var fields = new HashMap<>(entered);
        if (button.hasAttr("name")) {
            fields.put(button.attr("name"), button.val());
        }
        return submit(page, Objects.requireNonNull(button.closest("form")), fields);
    }

    private HttpResponse<String> submit(HttpResponse<String> page, Element form, Map<String, String> entered)
            throws Exception {
        var fields = new HashMap<>(entered);
        form.select("input:not([type=checkbox])").forEach(input -> fields.putIfAbsent(input.attr("name"), input.val()));
        return follow(post(
                page.uri().resolve(form.attr("action")).toString(),
                fields,
                "http://" + page.uri().getAuthority()));
    }

    private HttpResponse<String> get(String url) throws Exception {
        return send(HttpRequest.newBuilder(URI.create(url)), false);
    }

    private HttpResponse<String> post(String url, Map<String, String> fields, String origin) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(url))
                .header("Origin", origin)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(
                        PlatformUrls.appendQuery("", fields).substring(1)));
        return send(request, !origin.equals(tool));
    }

    private HttpResponse<String> send(HttpRequest.Builder request, boolean crossSitePost) throws Exception {
        request.header("Sec-Fetch-Dest", framed ? "iframe" : "document").header("Accept", "text/html");
        String sent = cookies.entrySet().stream()
                .filter(cookie -> !framed && (!crossSitePost || cookie.getKey().startsWith("faultline-lti-")))
                .map(cookie -> cookie.getKey() + "=" + cookie.getValue())
                .collect(Collectors.joining("; "));
        HttpResponse<String> response =
                client.send(request.header("Cookie", sent).build(), HttpResponse.BodyHandlers.ofString());
        for (String header : framed ? List.<String>of() : response.headers().allValues("Set-Cookie")) {
            HttpCookie cookie = HttpCookie.parse(header).getFirst();
            cookies.compute(cookie.getName(), (_, _) -> cookie.getValue().isEmpty() ? null : cookie.getValue());
        }
        return response;
    }

    private static Document page(HttpResponse<String> response) {
        return Jsoup.parse(response.body());
    }

    private static String location(HttpResponse<String> response) {
        return response.headers().firstValue("Location").orElse("");
    }

    private static String policy(HttpResponse<String> response) {
        return response.headers().firstValue("Content-Security-Policy").orElseThrow();
    }
}
