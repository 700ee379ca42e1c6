package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Cookie;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `run --demo`, on a computer that is configured for a real server and has the remains of a killed demo.
@NullMarked
class DemoIT extends Journey {
    private static Path home;
    private static Path temporary;
    private static FaultlineServer demo;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        home = Files.createDirectory(folder.resolve("installation"));
        temporary = Files.createDirectory(folder.resolve("temporary"));
        leaveDemoFolder("faultline-demo-1");
        Files.createDirectory(temporary.resolve("faultline-demo-3"));
        var jvm = new ArrayList<>(FaultlineServer.jvm("run"));
        jvm.addAll(List.of(
                "-Djava.io.tmpdir=" + temporary, "-Dfaultline.home=" + home, "-Dserver.servlet.context-path=/real"));
        var command = FaultlineServer.command(jvm, List.of("run", "--demo", "--port", "0"));
        // Each of these stops a server that reads it.
        command.environment().put("FAULTLINE_DATABASE_URL", "invalid");
        command.environment().put("SPRING_DATASOURCE_URL", "invalid");
        try (var running = FileChannel.open(leaveDemoFolder("faultline-demo-2"), StandardOpenOption.WRITE);
                var _ = running.lock()) {
            demo = FaultlineServer.started(command);
        }
    }

    @AfterAll
    static void stoppingDeletesTheData() throws IOException {
        demo.close();
        if (demo.process().supportsNormalTermination()) {
            assertThat(demoFolders()).containsExactlyInAnyOrder("faultline-demo-2", "faultline-demo-3");
        }
        assertThat(home).isEmptyDirectory();
        assertThat(demo.log()).noneMatch(line -> line.contains("ERROR") || line.contains("one-time password"));
    }

    @Test
    void startingDeletesOnlyTheFoldersOfKilledDemos() throws IOException {
        assertThat(demoFolders())
                .hasSize(3)
                .contains("faultline-demo-2", "faultline-demo-3")
                .doesNotContain("faultline-demo-1");
    }

    @Test
    @Tag("exhaustive")
    void printedLinksOpenTheGradebookTheWorkshopAndALearnersWork() {
        page.navigate(link("Gradebook"));
        checkGrades("01", "100 100 In progress");
        checkGrades("02", "9\\d 100 \\d+ To grade");
        checkGrades("05", "[1-4]\\d [1-4]?\\d – Not started");
        checkGrades("08", "– Not started – Not started – Not started");
        checkPage(page, "gradebook");

        Page workshop = page.context().newPage();
        workshop.navigate(link("Workshop"));
        assertThat(workshop.locator("main")).containsText("28 VMs");
        new DesignFlowPage(workshop).checkAllSteps("demo");
        assertThat(workshop.locator("h1")).hasText("Cluster with Replica");
        assertThat(workshop.locator(".bar").getByText("Sample data")).isInViewport();
        workshop.close();

        // The second link has not ended the session of the first tab.
        page.locator(".class-tabs").getByText("Results").click();
        assertThat(page.getByText("Labs that teach it")).isVisible();
        checkPage(page, "results");
        assertThat(page.getByText("Sample learner 08")).isHidden();

        // This link ends the instructor's session, which the gradebook can notice before the next page replaces it.
        ProblemGuard.allowEndedSession();
        page.navigate(link("Learner"));
        assertThat(page.locator(".identity")).containsText("Sample learner 01");
        page.locator("a[href*='bench/']").first().click();
        assertThat(page.locator("command-line")).isVisible();
        checkPage(page, "lab");
        assertThat(PageLayout.problems(page, ".task.now .task-words", "command-line"))
                .isEmpty();
    }

    @Test
    void aWrongLinkSignsNobodyIn() {
        var response = page.request().get(link("Gradebook") + "0");
        assertThat(response.status()).isEqualTo(404);
        assertThat(response.text()).contains("This demo link is not valid.");

        page.navigate(demo.url() + "/teach");
        assertThat(page).hasURL(demo.url() + "/sign-in");
        assertThat(page.locator(".sample-label")).isVisible();
    }

    @Test
    void cookiesOfARealServerAreKept() {
        List<String> names = List.of("JSESSIONID", "faultline-computer", "faultline-sign-in");
        page.context()
                .addCookies(names.stream()
                        .map(name -> new Cookie(name, "real").setUrl(demo.url()))
                        .toList());

        assertThat(page.request().get(link("Gradebook")).url()).endsWith("/grades");

        assertThat(page.context().cookies())
                .filteredOn(cookie -> cookie.value.equals("real"))
                .extracting(cookie -> cookie.name)
                .containsExactlyInAnyOrderElementsOf(names);
    }

    @Test
    void aNormalServerHasNoLabelAndNoLinks() {
        open(link("Gradebook").substring(demo.url().length()));

        assertThat(page).hasURL(server().url() + "/sign-in");
        assertThat(page.locator(".brand")).hasText("Faultline");
    }

    private void checkGrades(String learner, String cells) {
        var name = Pattern.compile("^Sample learner " + learner + " .* " + cells + "$");
        assertThat(page.getByRole(AriaRole.ROW, new Page.GetByRoleOptions().setName(name)))
                .isVisible();
    }

    private static void checkPage(Page page, String name) {
        for (int width : List.of(390, 1440)) {
            page.setViewportSize(width, 900);
            assertThat(page.locator(".bar").getByText("Sample data")).isInViewport();
            picture("demo-" + name + "-" + width, page);
        }
        assertThat(page.locator(".shell > .bar")).hasCSS("height", "48px");
        assertThat(Axe.serious(page, name)).isEmpty();
    }

    private static String link(String label) {
        return demo.log().stream()
                .filter(line -> line.strip().startsWith(label + ":"))
                .map(line -> line.substring(line.indexOf("http://127.0.0.1:")))
                .findFirst()
                .orElseThrow();
    }

    /// Creates what a demo has on disk, and returns its lock file.
    private static Path leaveDemoFolder(String name) throws IOException {
        Path data = Files.createDirectories(temporary.resolve(name).resolve("data"));
        Files.writeString(data.resolve("faultline.mv.db"), "incomplete");
        return Files.write(data.resolveSibling("demo.lock"), new byte[1]);
    }

    private static List<String> demoFolders() throws IOException {
        try (var entries = Files.list(temporary)) {
            return entries.map(entry -> temporary.relativize(entry).toString())
                    .filter(name -> name.startsWith("faultline-demo-"))
                    .toList();
        }
    }
}
