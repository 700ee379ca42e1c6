package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.HasTextOptions;
import io.faultline.testing.HttpsProxy;
import io.faultline.testing.PostgresServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// Two servers share one PostgreSQL database. The last test kills server A while people work on it, and their pages go
/// on at server B.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TwoServersIT extends Journey {
    private static final String FIRST = "Suspend-ClusterNode -Name HV01";
    private static final String WATCHED = "Resume-ClusterNode -Name HV01 -Failback NoFailback";
    private static final String REPLY_LOST = "Suspend-ClusterNode -Name HV02";
    private static final String NEVER_ARRIVED = "Resume-ClusterNode -Name HV02 -Failback NoFailback";
    private static final String HALF_TYPED = "Get-ClusterN";

    /// Notes whether Vaadin's "session has ended" dialog is ever drawn.
    private static final String REPORT_DIALOG = """
            setInterval(() => {
              if (document.querySelector('.v-system-error')?.checkVisibility()) sessionStorage.sawDialog = 'yes';
            }, 20)""";

    private static final List<FaultlineServer> servers = new ArrayList<>();
    private static String database = "";

    @BeforeAll
    static void startServers(@TempDir Path folder, @TempDir Path labs) {
        assumeTrue(PostgresServer.isInstalled(), "PostgreSQL is not installed.");
        Chromium.assumeInstalled();
        ClassLeading.writeLab(labs);
        database = PostgresServer.shared().newDatabase();
        for (String name : List.of("a", "b")) {
            servers.add(FaultlineServer.on(
                    folder.resolve(name), "--database", database, "--labs", labs.toString(), "--proxy", "127.0.0.1"));
        }
        Page instructor = anotherVisitor();
        Desk.signIn(instructor, servers.getFirst());
        instructor.context().close();
    }

    @AfterAll
    static void stopServers() {
        servers.forEach(FaultlineServer::close);
    }

    @Test
    @Order(1)
    @Tag("exhaustive")
    void announcementsHelpRequestsAndAnswersCrossServers() {
        Desk.signInAgain(page, servers.getFirst());
        new ClassLeading(page).run(servers.getFirst(), servers.getLast());
    }

    @Test
    @Order(2)
    void aLabRunsBehindAnHttpsProxyWithSecureCookies(@TempDir Path folder) throws Exception {
        FaultlineServer server = servers.getFirst();
        try (var proxy = new HttpsProxy(URI.create(server.url().replace("localhost", "127.0.0.1")), folder)) {
            page.navigate(proxy.url() + "/join?code=" + server.classCode());
            page.getByLabel("Your name").fill("Ada Proxy");
            JoinIT.button(page, "Join").click();
            JoinIT.button(page, "I have written it down").click();
            JoinIT.button(page, "Open the sandbox").click();
            page.waitForURL(Pattern.compile("^" + proxy.url() + "/bench/\\d+$"));
            assertThat(page.locator("time-controls time"))
                    .not()
                    .hasText(Pattern.compile("^(00:00:0[0-3])?$"), new HasTextOptions().setTimeout(20_000));
            Assertions.assertThat(page.context().cookies())
                    .isNotEmpty()
                    .allMatch(cookie -> cookie.secure && cookie.httpOnly);
            page.close();
        }
    }

    @Test
    @Order(3)
    void openPagesContinueOnTheOtherServer() throws IOException {
        FaultlineServer a = servers.getFirst();
        try (var slowBalancer = new TcpForwarder(a);
                var fastBalancer = new TcpForwarder(a)) {
            Page teach = anotherVisitor();
            Desk.signInAgain(teach, fastBalancer.url());
            Desk.addClass(teach, "Failover");
            assertThat(teach.getByText("No learners have joined yet.")).isVisible();
            String code = teach.locator(".join-code").textContent();
            Page idle = anotherVisitor();
            JoinIT.join(idle, fastBalancer.url(), "Ben", code);
            openPausedSandbox(idle);
            Page displaced = anotherVisitor();
            String phrase = join(displaced, fastBalancer.url(), code, "Cy");
            String shared = openPausedSandbox(displaced);
            join(page, slowBalancer.url(), code, "Ada");
            String bench = openPausedSandbox(page);
            run(page, FIRST);

            try (var b = servers.getLast()) {
                openInSecondBrowser(displaced, b.url() + shared, code, phrase);
                Page watcher = watch(b, bench);
                loseAReply(slowBalancer, watcher);
                List<Page> onA = List.of(page, idle, displaced, teach);
                for (Page open : onA) {
                    open.evaluate(REPORT_DIALOG);
                }

                ProblemGuard.allowOutage(fastBalancer.url());
                ProblemGuard.allowOutage(slowBalancer.url());
                ProblemGuard.allowNotifications("The connection was lost");
                fastBalancer.switchTo(b);
                a.kill();
                assertThat(page.getByText("The server is not responding")).isVisible();
                picture("reconnecting");
                slowBalancer.switchTo(b);

                continueWithEveryAcknowledgedCommand();
                assertThat(commands(watcher)).hasCount(4);
                awaitServer(idle, b);
                assertThat(idle.locator("time-controls .state")).hasText("Paused");
                run(idle, FIRST);
                awaitServer(teach, b);
                assertThat(teach.locator(".seat")).hasCount(3);
                assertThat(displaced.getByText("This page is no longer connected"))
                        .isVisible();
                displaced.keyboard().press("Shift");
                awaitServer(displaced, b);
                for (Page open : onA) {
                    Assertions.assertThat(open.evaluate("sessionStorage.sawDialog"))
                            .isNull();
                }
                Assertions.assertThat(journal(database, bench))
                        .containsExactly(FIRST, WATCHED, REPLY_LOST, NEVER_ARRIVED);
            }
        }
    }

    /// Joins the class and returns the recovery phrase.
    private static String join(Page learner, String url, String code, String name) {
        learner.navigate(url + "/join?code=" + code);
        learner.getByLabel("Your name").fill(name);
        JoinIT.button(learner, "Join").click();
        Locator words = learner.locator(".key-words li");
        assertThat(words).hasCount(4);
        String phrase = String.join(" ", words.allTextContents());
        JoinIT.button(learner, "I have written it down").click();
        return phrase;
    }

    /// Returns the path of the new sandbox.
    private static String openPausedSandbox(Page learner) {
        JoinIT.button(learner, "Open the sandbox").click();
        learner.waitForURL(Pattern.compile("/bench/\\d+$"));
        JoinIT.button(learner, "Pause").click();
        assertThat(learner.locator("time-controls .state")).hasText("Paused");
        return URI.create(learner.url()).getPath();
    }

    private static void openInSecondBrowser(Page first, String url, String code, String phrase) {
        Page second = anotherVisitor();
        second.navigate(url);
        second.getByLabel("Class code").fill(code);
        second.getByLabel("Your name").fill("Cy");
        second.getByLabel("Recovery phrase").fill(phrase);
        JoinIT.button(second, "Sign in").click();
        run(second, FIRST);
        assertThat(first.getByText("This attempt was opened in another window")).isVisible();
        assertThat(commands(first)).containsText(new String[] {FIRST});
        picture("opened-in-another-window", first);
        var size = first.viewportSize();
        first.setViewportSize(390, 800);
        first.locator("bench-dock nav").getByText("Console").click();
        picture("opened-in-another-window-phone", first);
        assertThat(JoinIT.button(first, "Continue here")).isVisible();
        first.setViewportSize(size.width, size.height);
        second.context().close();
    }

    private Page watch(FaultlineServer server, String bench) {
        Page watcher = anotherVisitor();
        Desk.signInAgain(watcher, server);
        watcher.navigate(server.url() + bench);
        assertThat(commands(watcher)).containsText(new String[] {FIRST});
        assertThat(watcher.getByLabel("Command line")).isDisabled();
        run(page, WATCHED);
        assertThat(commands(watcher)).containsText(new String[] {FIRST, WATCHED});
        picture("watching-from-another-server", watcher);
        return watcher;
    }

    /// One command is saved without the learner hearing of it. The browser holds the next one back until then.
    private void loseAReply(TcpForwarder balancer, Page watcher) {
        balancer.dropResponses();
        // In one step, because a request for completions would be the one that waits for its reply.
        page.getByLabel("Command line").evaluate("""
                (field, line) => {
                  field.value = line;
                  field.dispatchEvent(new Event('input'));
                  field.dispatchEvent(new KeyboardEvent('keydown', {key: 'Enter'}));
                }""", REPLY_LOST);
        assertThat(commands(watcher)).hasCount(3);
        LabByConsoleIT.type(page, NEVER_ARRIVED);
        page.getByLabel("Command line").fill(HALF_TYPED);
        assertThat(commands(page)).hasCount(2);
    }

    private void continueWithEveryAcknowledgedCommand() {
        assertThat(page.locator(".reconnected pre")).hasText(REPLY_LOST + "\n" + NEVER_ARRIVED);
        assertThat(JoinIT.openMenu(page)).containsText("Ada");
        page.keyboard().press("Escape");
        assertThat(commands(page)).hasCount(3);
        assertThat(commands(page)).containsText(new String[] {FIRST, WATCHED, REPLY_LOST});
        Locator prompt = page.getByLabel("Command line");
        assertThat(prompt).hasValue(HALF_TYPED);
        picture("reconnected");
        Assertions.assertThat(Axe.serious(page, "reconnected")).isEmpty();
        prompt.press("ArrowUp");
        assertThat(prompt).hasValue(NEVER_ARRIVED);
        prompt.press("Enter");
        assertThat(commands(page)).hasCount(4);
    }

    private static void awaitServer(Page open, FaultlineServer server) {
        String instance = open.request()
                .get(server.url() + "/actuator/health/liveness")
                .headers()
                .get("faultline-instance");
        assertThat(open.locator("meta[name=Faultline-Instance]")).hasAttribute("content", instance);
    }

    private static void run(Page learner, String command) {
        LabByConsoleIT.type(learner, command);
        assertThat(commands(learner).last()).containsText(command);
    }

    /// A command enters the log once it is stored.
    private static Locator commands(Page open) {
        return open.locator("command-line [role=log] .line");
    }

    private static List<String> journal(String database, String bench) {
        return new JdbcTemplate(new DriverManagerDataSource(database))
                .query(
                        "select line from attempt_line where attempt_id = ? order by seq",
                        (row, _) -> row.getString("line"),
                        Long.parseLong(bench.substring("/bench/".length())));
    }
}
