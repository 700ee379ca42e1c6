package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import io.faultline.lab.Lab;
import io.faultline.rehearsal.Way;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The power of the server is cut while four people are at their benches and two in a workshop, and each comes back.
class AfterPowerCutIT extends Journey {
    private static final String HALF = "Three sites, and an hour that may be lost: so";
    private static final String WITNESS = "Set-ClusterQuorum -CloudWitness -AccountName clu1witness -AccessKey k";

    /// A command enters the log once it is stored. Until then the browser echoes it below the log.
    private static final String STORED_LINE = "command-line [role=log] .line";

    private static FaultlineServer server;
    private static Left atABench;
    private static String second;
    private static Left writing;
    private static Left remembered;
    private static Left retrying;
    private static InterruptedWorkshop.Progress workshopProgress;
    private static String browser;
    private static Path folder;

    /// What somebody has who went away.
    private record Left(String name, String key, String bench) {}

    @BeforeAll
    static void thePowerIsCut(@TempDir Path data, @TempDir Path uploads) throws IOException {
        Chromium.assumeInstalled();
        try (FaultlineServer first = FaultlineServer.on(data)) {
            var workshop = new InterruptedWorkshop(anotherVisitor(), anotherVisitor());
            workshopProgress = workshop.begin(first, SampleWorkbook.write(uploads));
            Page watching = anotherVisitor();
            atABench = breaksAHost(first, watching);
            second = watching.locator("time-controls time").textContent();
            writing = writesHalfAnAnswer(first, anotherVisitor());
            Page own = anotherVisitor();
            remembered = isRemembered(first, own);
            browser = withoutSessions(own.context());
            Page retry = anotherVisitor();
            retrying = retriesAStep(first, retry);
            // The kill follows these changes at once, so that one that is confirmed before it is stored gets lost.
            workshop.compare();
            LabByConsoleIT.type(retry, WITNESS);
            assertThat(retry.locator(STORED_LINE)).hasCount(1);
            first.kill();
            assertThat(watching.getByText("The server is not responding"))
                    .isVisible(new LocatorAssertions.IsVisibleOptions().setTimeout(3_000));
            InterruptedWorkshop.assertLogHasNoVmNameOrError(first);
        }
        Chromium.shared().contexts().forEach(BrowserContext::close);
        server = FaultlineServer.on(data);
        folder = data;
    }

    @AfterAll
    static void close() {
        if (server != null) {
            server.close();
        }
    }

    private static Left breaksAHost(FaultlineServer server, Page page) {
        String key = joins(server, page, "Ada Resume", "");
        JoinIT.button(page, "I have written it down").click();
        JoinIT.button(page, "Open the sandbox").click();
        String bench = bench(page);
        LabByConsoleIT.type(page, "Invoke-Fault -PowerLoss HV02");
        LabPage.runAt(page, 10);
        assertThat(page.getByLabel(Pattern.compile("^Host HV02, Isolated"))).isVisible();
        JoinIT.button(page, "Pause").click();
        assertThat(page.locator("time-controls .state")).hasText("Paused");
        page.reload(); // the pause is kept before a page that was asked for after it is there
        assertThat(page.locator("time-controls .state")).hasText("Paused");
        return new Left("Ada Resume", key, bench);
    }

    private static Left writesHalfAnAnswer(FaultlineServer server, Page page) {
        String key = joins(server, page, "Ada Half", "&lab=choose-for-the-scenario");
        JoinIT.button(page, "I have written it down").click();
        String bench = bench(page);
        page.getByText("Skip this task").click();
        JoinIT.button(page, "Skip question").click();
        page.locator(".answer-text textarea").first().pressSequentially(HALF);
        assertThat(page.locator(".answer-text").first()).containsText(HALF.length() + " ");
        return new Left("Ada Half", key, bench);
    }

    private static Left isRemembered(FaultlineServer server, Page page) {
        String key = joins(server, page, "Ada Stays", "");
        page.getByLabel("Remember me on this computer").check();
        JoinIT.button(page, "I have written it down").click();
        JoinIT.button(page, "Open the sandbox").click();
        return new Left("Ada Stays", key, bench(page));
    }

    /// Fails a site without a witness, and retries the step.
    private static Left retriesAStep(FaultlineServer server, Page page) {
        String key = joins(server, page, "Ada Again", "&lab=compare-quorum-designs");
        JoinIT.button(page, "I have written it down").click();
        String first = bench(page);
        Hands hands = Hands.withMouse(page);
        Lab lab = Way.of("compare-quorum-designs", "golden").lab();
        hands.answer(lab.check("turin-votes").orElseThrow(), "1");
        hands.answer(lab.check("without-witness").orElseThrow(), "stop");
        hands.answer(lab.check("with-witness").orElseThrow(), "300");
        LabByConsoleIT.type(page, "Invoke-Fault -Site Lyon");
        assertThat(page.locator(STORED_LINE)).hasCount(1);
        JoinIT.button(page, "Retry this step").click();
        JoinIT.button(page, "Retry step").click();
        page.waitForURL(url -> !url.endsWith(first));
        assertThat(page.locator(STORED_LINE)).hasCount(0);
        return new Left("Ada Again", key, bench(page));
    }

    private static String joins(FaultlineServer server, Page page, String name, String more) {
        page.navigate(server.url() + "/join?code=" + server.classCode() + more);
        page.getByLabel("Your name").fill(name);
        JoinIT.button(page, "Join").click();
        Locator words = page.locator(".key-words li");
        assertThat(words).hasCount(4);
        return String.join(" ", words.allTextContents());
    }

    private static String bench(Page page) {
        page.waitForURL(Pattern.compile("/bench/\\d+$"));
        return page.url().substring(page.url().indexOf("/bench/"));
    }

    /// What a browser keeps when it is closed.
    private static String withoutSessions(BrowserContext context) {
        context.clearCookies(
                new BrowserContext.ClearCookiesOptions().setName(Pattern.compile("JSESSIONID|faultline-sign-in")));
        return context.storageState();
    }

    @Test
    void theLearnerIsBackInTheSameVirtualSecond() {
        page.navigate(server.url() + "/join?way=back&code=" + server.classCode());
        comesBack(atABench);
        assertThat(page.locator(".identity")).containsText("Ada Resume", JoinIT.FIRST_VISIT);
        page.navigate(server.url() + atABench.bench());
        assertThat(page.locator("time-controls time")).hasText(second);
        assertThat(page.getByLabel(Pattern.compile("^Host HV02, Isolated"))).isVisible();
        assertThat(page.locator("command-line .line").first()).containsText("Invoke-Fault -PowerLoss HV02");
        page.getByLabel("Command line").press("ArrowUp");
        assertThat(page.getByLabel("Command line")).hasValue("Invoke-Fault -PowerLoss HV02");
    }

    @Test
    void aGroupGoesFromAWorkbookToAPrintedRecord() throws IOException {
        page = returningVisitor(workshopProgress.architectStorage());
        new InterruptedWorkshop(page, returningVisitor(workshopProgress.guestStorage()))
                .finish(server, workshopProgress);
    }

    @Test
    void anAnswerHalfWrittenIsBackInItsField() {
        page.navigate(server.url() + writing.bench());
        page.getByLabel("Class code").fill(server.classCode());
        comesBack(writing);
        page.waitForURL(Pattern.compile(writing.bench() + "$"));
        assertThat(page.locator(".answer-text textarea:visible")).hasValue(HALF);
        assertThat(page.getByText(Pattern.compile("^Saved"))).hasCount(0);
    }

    @Test
    void whoIsRememberedIsBackWithoutAKeyUntilSigningOut() {
        try (var again =
                page.context().browser().newContext(new Browser.NewContextOptions().setStorageState(browser))) {
            Page back = again.newPage();
            back.navigate(server.url() + remembered.bench());
            assertThat(JoinIT.openMenu(back)).containsText("Ada Stays", JoinIT.FIRST_VISIT);
            assertThat(back.locator("fabric-map")).containsText("HV01");
            back.navigate(server.url());
            ProblemGuard.allowEndedSession();
            JoinIT.openMenu(back);
            JoinIT.button(back, "Sign out").click();
            assertThat(back.locator(".identity")).hasCount(0);
            back.navigate(server.url() + remembered.bench());
            assertThat(back.getByLabel("Recovery phrase")).isVisible();
        }
    }

    @Test
    void aRetrySurvivesTheKillAndARestore(@TempDir Path backups) throws Exception {
        findsBothTries();
        ProblemGuard.allowOutage(server.url());
        for (String command : List.of("backup", "restore")) {
            var arguments = List.of(command, backups.resolve("all.zip").toString(), "--data", folder.toString());
            Process process = FaultlineServer.command(FaultlineServer.jvm(command), arguments)
                    .inheritIO()
                    .start();
            org.assertj.core.api.Assertions.assertThat(process.waitFor()).isZero();
        }
        page = anotherVisitor();
        findsBothTries();
    }

    private void findsBothTries() {
        page.navigate(server.url() + "/join?way=back&code=" + server.classCode());
        comesBack(retrying);
        assertThat(page.locator(".identity")).containsText("Ada Again", JoinIT.FIRST_VISIT);
        page.navigate(server.url() + retrying.bench());
        assertThat(page.locator(STORED_LINE)).containsText("Set-ClusterQuorum");
        page.navigate(server.url() + retrying.bench().replace("bench", "tries"));
        assertThat(page.locator(".try-list li")).containsText(new String[] {"From the start", "From try 1"});
    }

    private void comesBack(Left who) {
        page.getByLabel("Your name").fill(who.name());
        page.getByLabel("Recovery phrase").fill(who.key());
        JoinIT.button(page, "Sign in").click();
    }
}
