package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.faultline.journeys.InAppNavigation.go;
import static io.faultline.journeys.JoinIT.button;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.IsVisibleOptions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import io.faultline.authoring.AuthoringRoom;
import io.faultline.database.DataFolder;
import io.faultline.database.RecoveringDataSource;
import io.faultline.testing.DraftLab;
import io.faultline.testing.TestLtiPlatform;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The instructor's journey: a whole term with two instructors and three learners. Ana and Bo come from a learning
/// platform, and Cy from an imported list. `RosterExamFlowTest` has the parts that need no browser.
@Tag("exhaustive")
class TermIT extends Journey {

    private static final double SLOW_MILLIS = 60_000;
    private static final IsVisibleOptions SLOW = new IsVisibleOptions().setTimeout(SLOW_MILLIS);
    private static final String EXAM = "Final exam";
    private static final String PASSWORD = "two nodes and a witness";
    private static final String QUESTION = "Why drain a node first?";

    private final List<String> accessibility = new ArrayList<>();
    private final Page colleague = anotherVisitor();
    private final Page ana = anotherVisitor();
    private final Page bo = anotherVisitor();

    @TempDir
    private Path data;

    @TempDir
    private Path labs;

    private FaultlineServer server;
    private TestLtiPlatform platform;

    @AfterEach
    void stop() {
        platform.close();
        server.close();
    }

    @Test
    void aTermFromTheRosterToTheNextTerm() {
        DraftLab draft = DraftLab.asking(labs);
        server = FaultlineServer.on(data, "--labs", labs.toString());
        platform = new TestLtiPlatform(server.url());
        platform.addUser("2", "Olga Owner", TestLtiPlatform.INSTRUCTOR);
        platform.addUser("3", "Ana Zeller", TestLtiPlatform.LEARNER);
        platform.addUser("4", "Bo Adler", TestLtiPlatform.LEARNER);
        Desk.signIn(page, server);

        inviteColleague();
        startPublishing();
        linkPlatform();
        fillRoster();
        awaitPublication();
        createExam();
        sitExam();
        markAndRelease();
        checkTotals();
        // A periodic job sends the scores to the platform meanwhile.
        go(page, "/teach");
        Desk.addClass(page, "Homework");
        new GradedHomework(page).run(server, draft);
        checkPlatform();
        sitMakeUp();
        copyToNextTerm();
        deleteLearner();

        Assertions.assertThat(accessibility).isEmpty();
    }

    private void linkPlatform() {
        var settings = platform.settings();
        link(page, "Learning platforms").click();
        button(page, "Register platform…").click();
        field(page, "Name").fill(settings.name());
        field(page, "Issuer").fill(settings.issuer());
        field(page, "Client ID").fill(settings.clientId());
        field(page, "Deployment IDs").fill(TestLtiPlatform.DEPLOYMENT_ID);
        field(page, "Key set URL").fill(settings.keySetUrl());
        field(page, "Token URL").fill(settings.tokenUrl());
        field(page, "Authorization URL").fill(settings.authorizationUrl());
        button(page, "Register").click();
        assertThat(page.getByText(settings.name()).first()).isVisible();

        launch(page, "2", TestLtiPlatform.PLAIN_LAUNCH);
        page.getByLabel("First class").check();
        button(page, "Link class").click();
        page.waitForURL("**/teach/1**");
    }

    private void fillRoster() {
        ProblemGuard.allowNotifications(
                "The roster has been synchronized.", "New learners now need a personal sign-in code.");
        go(page, "/teach/1/platform");
        button(page, "Synchronize roster…").click();
        button(page, "Apply").click();
        assertThat(page.getByText("The roster has been synchronized.")).isVisible();
        go(page, "/teach/1/roster/list");
        page.getByLabel("Learner list").fill("Name,Email address\nCy van Moor,cy@example.org\n");
        page.getByRole(AriaRole.BUTTON, named("^Add 1")).click();
        button(page, "Done").click();
        button(page, "Go to roster").click();
        page.getByLabel("Only people on the roster can join").check();
        assertThat(page.getByText("Ana Zeller").first()).isVisible();
    }

    private void inviteColleague() {
        go(page, "/teach/1/settings");
        button(page, "Invite…").click();
        field(page, "Name or email address").fill("ines@example.org");
        button(page, "Create link").click();
        colleague.navigate(field(page, "Invitation link").inputValue());
        button(page, "Done").click();
        check(page, "term-settings");
        field(colleague, "Your name").fill("Ines Roth");
        field(colleague, "Password").fill(PASSWORD);
        field(colleague, "Confirm password").fill(PASSWORD);
        check(colleague, "term-invitation");
        button(colleague, "Create account").click();
        assertThat(colleague.getByText("Your role: Instructor")).isVisible();
    }

    private void startPublishing() {
        link(colleague, "Own labs").click();
        colleague
                .waitForFileChooser(() -> colleague.getByText("Upload zip…").click())
                .setFiles(new FilePayload("drain.zip", "application/zip", AuthoringRoom.zipWithQuestion(QUESTION)));
        link(colleague, "Drain a node in Köln").click();
        Locator text = field(colleague, "Text of lab.yaml");
        assertThat(text).hasValue(Pattern.compile("Drain a node"));
        String yaml = text.inputValue();
        text.fill(yaml.replace("minutes: 3", "minuts: 3"));
        assertThat(colleague
                        .getByText(Pattern.compile("Did you mean .?minutes"))
                        .first())
                .isVisible(SLOW);
        text.fill(yaml.replace("Köln", "Lyon"));
        assertThat(colleague.getByText(Pattern.compile("^0 errors")).first()).isVisible(SLOW);
        button(colleague, "Publish").click();
    }

    private void awaitPublication() {
        assertThat(colleague.getByText("Revision 1 is published.")).isVisible(SLOW);
        check(colleague, "term-lab-editor");
    }

    private void createExam() {
        ProblemGuard.allowNotifications("was assigned to “First class”.");
        go(colleague, "/teach/1/assignments/new");
        colleague.locator(".assignment-form vaadin-select").first().click();
        colleague.getByRole(AriaRole.OPTION, named("Drain a node in Lyon")).click();
        colleague.getByRole(AriaRole.RADIO, named("^Exam")).check();
        field(colleague, "Title").fill(EXAM);
        colleague.getByLabel("Time limit").fill("30");
        button(colleague, "Create assignment").click();
        colleague.waitForURL("**/assignments/1");
        colleague.navigate("about:blank"); // An open page would reload itself after the restart.

        page.navigate(platform.courseUrl("2"));
        link(page, TestLtiPlatform.SELECT_CONTENT).click();
        var picker = page.frameLocator("iframe");
        picker.getByLabel(EXAM).check();
        picker.getByText("Add to course").click();
        page.waitForCondition(() -> !platform.activities().isEmpty());
    }

    private void sitExam() {
        launch(bo, "4", EXAM);
        start(bo);
        drain(bo);
        Hands.withMouse(bo).handIn();
        bo.close();

        launch(ana, "3", EXAM);
        start(ana);
        drain(ana);
        String attempt = ana.url();
        restartAfterTwoHours();

        ana.navigate(attempt); // Everybody is still signed in.
        assertThat(ana.locator("command-line [role=log]")).containsText("Suspend-ClusterNode HV01");
        assertThat(ana.locator(".time-left")).containsText(Pattern.compile("Time left: 2\\d:\\d\\d"));
        Locator card = ana.getByRole(AriaRole.GROUP, named(QUESTION)).first();
        assertThat(ana.getByText("Some questions are not answered yet.")).isVisible();
        assertThat(ana.locator(".task").last()).hasAttribute("data-state", "open");
        card.locator("textarea").fill("So that its roles move away.");
        assertThat(card).containsText("Unsaved changes.");
        picture("term-exam", ana);
        card.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName("Save"))
                .click();
        assertThat(card).containsText("Saved at");
        Hands.withMouse(ana).handIn();
    }

    private static void start(Page learner) {
        learner.getByRole(AriaRole.BUTTON, named("^Start.*: " + EXAM)).click();
        button(learner, "Start exam").click();
        assertThat(learner.locator(".time-left")).containsText("Time left");
    }

    private static void drain(Page learner) {
        LabByConsoleIT.type(learner, "Suspend-ClusterNode HV01");
        assertThat(learner.locator("command-line [role=log]")).containsText("Paused");
    }

    /// Kills the server, and moves the stored times back so that it has been down for longer than the exam lasts.
    private void restartAfterTwoHours() {
        String port = String.valueOf(URI.create(server.url()).getPort());
        ProblemGuard.allowNotifications("The connection was lost and the page was reloaded.");
        server.kill();
        assertThat(ana.getByText("If the server is down, this time is given back."))
                .isVisible(SLOW);
        try (var database = RecoveringDataSource.open(new DataFolder(data))) {
            for (String column :
                    List.of("assignment.opens_at", "assigned_attempt.opened_at", "server_heartbeat.beat_at")) {
                JdbcClient.create(database)
                        .sql("update %s set %s = %2$s - interval '2' hour".formatted((Object[]) column.split("\\.", 2)))
                        .update();
            }
        }
        server = FaultlineServer.started(FaultlineServer.command(
                FaultlineServer.jvm("run"),
                List.of("run", "--port", port, "--data", data.toString(), "--labs", labs.toString())));
    }

    private void markAndRelease() {
        ProblemGuard.allowNotifications("All answers to this question are graded.", "The grades were released.");
        colleague.navigate(server.url() + "/teach/1/marking/1");
        assertThat(colleague.getByText("So that its roles move away.").first()).isVisible();
        colleague.locator("body").press("1");
        assertThat(colleague.getByLabel("Points")).hasValue("6");
        colleague.keyboard().press("Control+Enter");
        assertThat(colleague.getByText("1 of 1 answer graded")).isVisible();
        Assertions.assertThat(platform.services().scores())
                .as("before the release")
                .isEmpty();

        page.navigate(server.url() + "/teach/1/assignments/1");
        button(page, "Release grades…").click();
        assertThat(page.getByText("Releasing ends new attempts at this exam.")).isVisible();
        button(page, "Release grades for 1 assignment").click();
        assertThat(button(page, "Hide grades…")).isVisible();
    }

    private void checkTotals() {
        go(page, "/teach/1/grades");
        Locator rows = page.locator(".grade-matrix");
        assertThat(rows).containsText(Pattern.compile("Bo Adler.*90.*Cy van Moor.*0.*Ana Zeller.*96", Pattern.DOTALL));
        check(page, "gradebook");
    }

    private void checkPlatform() {
        page.waitForCondition(
                () -> platform.services().scores().size() >= 2,
                new Page.WaitForConditionOptions().setTimeout(SLOW_MILLIS));
        Assertions.assertThat(score("3")).contains("96");
        Assertions.assertThat(score("4")).contains("90");
    }

    private Optional<String> score(String user) {
        return platform.services()
                .score(user, EXAM)
                .map(BigDecimal::stripTrailingZeros)
                .map(BigDecimal::toPlainString);
    }

    private void sitMakeUp() {
        ProblemGuard.allowNotifications("The exceptions of Ana Zeller were updated.");
        go(page, "/teach/1/assignments/1");
        button(page, "Exception for Ana Zeller").click();
        page.getByLabel("Reason").fill("The server was down.");
        button(page, "Save exception").click();
        assertThat(page.getByText("make-up until")).isVisible();

        go(ana, "/");
        ana.getByRole(AriaRole.BUTTON, named("^Try again.*: " + EXAM)).click();
        button(ana, "Start exam").click();
        assertThat(ana.locator(".time-left")).containsText("Time left");
    }

    private void copyToNextTerm() {
        ProblemGuard.allowNotifications("The class was copied.", "The class was archived.");
        go(page, "/teach/1/settings");
        button(page, "Copy class…").click();
        field(page, "Name of the copy").fill("Next term");
        field(page, "First assignment opens on")
                .fill(LocalDate.now(ZoneOffset.UTC).plusDays(182).toString());
        field(page, "First assignment opens on").press("Tab");
        assertThat(page.getByText(Pattern.compile("^Opens .*; due "))).isVisible();
        check(page, "term-copy");
        button(page, "Copy class").click();
        page.waitForURL("**/teach/*/assignments");
        assertThat(page.getByText("0 submitted, 0 started, 0 enrolled")).isVisible();
        picture("term-next");
        go(colleague, page.url());
        link(colleague, EXAM).click();
        link(colleague, "Assignment settings").click();
        assertThat(colleague.getByLabel("Time limit")).hasValue("30");
        colleague.close();

        go(page, "/teach/1/settings");
        button(page, "Archive class…").click();
        assertThat(page.getByText("It has 3 learners and 1 assignment.")).isVisible();
        button(page, "Archive class").click();
        assertThat(button(page, "Restore class")).isVisible();
    }

    private void deleteLearner() {
        ProblemGuard.allowNotifications("The learner has been deleted", "Your session has ended.");
        go(page, "/teach/1/roster");
        page.getByRole(AriaRole.LINK, named("Export or delete.*Ana Zeller")).click();
        button(page, "Delete learner…").click();
        button(page, "Delete learner").click();
        assertThat(page.getByText("Deletion scheduled").first()).isVisible();
        go(page, "/teach/removed");
        Locator pending = link(page, "Delete now…");
        assertThat(pending).isVisible();
        check(page, "term-removed");
        pending.click();
        button(page, "Delete permanently now…").click();
        button(page, "Delete permanently").click();
        page.waitForURL("**/roster");

        go(page, "/teach/1/audit");
        button(page, "Verify integrity").click();
        assertThat(page.getByText(Pattern.compile("^Verified: \\d+ entries are intact")))
                .isVisible();
        assertThat(page.locator("main")).containsText("Bo Adler");
        assertThat(page.locator("main")).not().containsText("Zeller");
    }

    private void launch(Page visitor, String user, String activity) {
        visitor.navigate(platform.courseUrl(user));
        link(visitor, activity).click();
        visitor.waitForURL(url -> url.startsWith(server.url()) && !url.matches(".*/lti/(login|launch).*"));
    }

    private void check(Page visitor, String name) {
        picture(name, visitor);
        accessibility.addAll(Axe.serious(visitor, name));
    }

    private static Locator field(Page visitor, String label) {
        return visitor.getByLabel(label, new Page.GetByLabelOptions().setExact(true));
    }

    private static Locator link(Page visitor, String name) {
        return visitor.getByRole(
                AriaRole.LINK, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private static Page.GetByRoleOptions named(String regex) {
        return new Page.GetByRoleOptions().setName(Pattern.compile(regex));
    }
}
