package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Page.GetByRoleOptions;
import com.microsoft.playwright.assertions.LocatorAssertions.ContainsTextOptions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Cookie;
import io.faultline.bench.learners.LearnerSession;
import java.net.URI;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What joining needs a browser for. `JoinFlowTest` has the rest.
class JoinIT extends Journey {
    /// Whoever is the first on a server waits until the labs are read.
    static final ContainsTextOptions FIRST_VISIT = new ContainsTextOptions().setTimeout(20_000);

    @Test
    void whoeverHasTheNameAlreadyIsAskedForTheKey() {
        signUp(page, server().url(), "Twice", classCode());
        var second = anotherVisitor();
        second.navigate(server().url() + "/join?code=" + classCode());
        second.getByLabel("Your name").fill("TWICE");
        button(second, "Join").click();
        button(second, "Sign in with my recovery phrase").click();
        assertThat(second.getByLabel("Recovery phrase")).isFocused();
        assertThat(second.getByLabel("Your name")).hasValue("TWICE");
    }

    @Test
    void aNewLearnerDoesNotLandOnTheAttemptOfThePreviousUser() {
        open("/bench/1");
        joinByForm(page, "Next User");
        assertThat(page).hasURL(server().url() + "/");
    }

    @Test
    void anUnconfirmedRecoveryPhraseSurvivesLeavingItsPage() {
        open("/join?code=" + classCode());
        page.getByLabel("Your name").fill("Hasty Reader");
        button(page, "Join").click();
        assertThat(page.locator(".key-words li")).hasCount(4);
        String[] words = page.locator(".key-words li").allTextContents().toArray(String[]::new);
        page.getByRole(AriaRole.LINK, new GetByRoleOptions().setName("Faultline"))
                .first()
                .click();
        assertThat(identity(page)).containsText("Hasty Reader", FIRST_VISIT);
        open("/join");
        assertThat(page.locator(".key-words li")).hasText(words);
        button(page, "I have written it down").click();
        page.waitForURL(server().url() + "/");
        open("/join");
        assertThat(page.getByText("You are signed in")).isVisible();
    }

    @Test
    void lightOrDarkIsKeptOverALoad() {
        open("/");
        openMenu(page);
        button(page, "Switch between light and dark theme").click();
        assertThat(page.locator("html")).hasAttribute("data-theme", "dark");
        page.reload();
        assertThat(page.locator("html")).hasAttribute("data-theme", "dark");
    }

    /// The code that the server's log tells a stranger.
    static String classCode() {
        return server().classCode();
    }

    /// Opens the start page as a new learner.
    static void join(Page visitor, String name) {
        join(visitor, name, classCode());
    }

    static void join(Page visitor, String name, String code) {
        join(visitor, server().url(), name, code);
    }

    static void join(Page visitor, String url, String name, String code) {
        signUp(visitor, url, name, code);
        visitor.navigate(url);
        assertThat(identity(visitor)).containsText(name, FIRST_VISIT);
    }

    /// Opens a lab or the default sandbox as a new learner, without loading the start page.
    ///
    /// @param query `lab=ID` or `free`
    static void joinAndOpen(Page visitor, String name, String query) {
        signUp(visitor, server().url(), name, classCode());
        visitor.navigate(server().url() + "/?" + query);
        visitor.waitForURL(Pattern.compile("/bench/\\d+$"));
    }

    /// Signs in as a new learner without loading a page.
    static void signUp(Page visitor, String name) {
        signUp(visitor, server().url(), name, classCode());
    }

    private static void signUp(Page visitor, String url, String name, String code) {
        String cookies = LearnerSession.create(URI.create(url), code, name);
        visitor.context()
                .addCookies(Stream.of(cookies.split("; *", -1))
                        .map(cookie -> cookie.split("=", 2))
                        .map(parts -> new Cookie(parts[0], parts[1]).setUrl(url))
                        .toList());
    }

    private static void joinByForm(Page visitor, String name) {
        visitor.navigate(server().url() + "/join?code=" + classCode());
        visitor.getByLabel("Your name").fill(name);
        button(visitor, "Join").click();
        button(visitor, "I have written it down").click();
        assertThat(identity(visitor)).containsText(name, FIRST_VISIT);
    }

    static Locator button(Page visitor, String name) {
        return visitor.getByRole(
                AriaRole.BUTTON, new GetByRoleOptions().setName(name).setExact(true));
    }

    /// Returns the link from a unit of the course to the summary of its lab.
    static Locator unitLab(Page visitor, String labId) {
        return visitor.locator(".unit-links a[href='/labs/" + labId + "']");
    }

    /// Returns the link on a lab's summary that starts it in Guided mode.
    static Locator startGuided(Page visitor) {
        return visitor.getByRole(AriaRole.LINK, new GetByRoleOptions().setName("Start Guided"));
    }

    /// Opens the menu in the top bar, and returns its content.
    static Locator openMenu(Page visitor) {
        button(visitor, "Menu").click();
        return visitor.locator("#bar-menu");
    }

    private static Locator identity(Page visitor) {
        return visitor.locator(".identity");
    }

    /// Starts a sandbox from a template as a new learner, without loading the start page.
    static void joinAndStartTemplate(Page page, String name, String title) {
        signUp(page, server().url(), name, classCode());
        page.navigate(server().url() + "/environments");
        button(page, "Use template " + title).click();
        button(page, "Start environment").click();
    }
}
