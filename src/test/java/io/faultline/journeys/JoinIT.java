package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Page.GetByRoleOptions;
import com.microsoft.playwright.assertions.LocatorAssertions.ContainsTextOptions;
import com.microsoft.playwright.assertions.LocatorAssertions.IsVisibleOptions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Cookie;
import io.faultline.bench.learners.LearnerSession;
import java.net.URI;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A stranger becomes a learner, goes away, and comes back with the key.
class JoinIT extends Journey {
    /// Whoever is the first on a server waits until the labs are read.
    static final ContainsTextOptions FIRST_VISIT = new ContainsTextOptions().setTimeout(20_000);

    @Test
    void aStrangerJoinsWithTheCodeAndComesBackWithTheKey() {
        open("/");
        page.getByLabel("Join a class").fill(classCode());
        button(page, "Join").click();
        page.getByLabel("Your name").fill("Ada Journey");
        button(page, "Join").click();

        Locator words = page.locator(".key-words li");
        assertThat(words).hasCount(4);
        String key = String.join(" ", words.allTextContents());
        picture("join-key");
        button(page, "I have written it down").click();

        assertThat(identity(page)).containsText("Ada Journey", FIRST_VISIT);
        assertThat(button(page, "Open the sandbox")).isVisible();
        picture("start");

        ProblemGuard.allowEndedSession();
        button(page, "Sign out").click();
        assertThat(identity(page)).hasCount(0);

        var elsewhere = anotherVisitor();
        String wrongKey = key.substring(key.indexOf(' ') + 1) + " " + key.substring(0, key.indexOf(' '));
        for (int tries = 0; tries <= 5; tries++) {
            elsewhere.navigate(server().url() + "/join?way=back&code=" + classCode());
            elsewhere.getByLabel("Your name").fill("Ada Journey");
            elsewhere.getByLabel("Recovery phrase").fill(wrongKey);
            elsewhere.keyboard().press("Enter");
            String error = tries < 5 ? "is incorrect" : "Too many failed attempts";
            assertThat(elsewhere.locator("[slot=error-message]").getByText(error))
                    .isVisible();
        }

        open("/join?way=back&code=" + classCode());
        page.getByLabel("Your name").fill("ada journey");
        page.getByLabel("Recovery phrase").fill(key);
        page.keyboard().press("Enter");
        assertThat(identity(page)).containsText("Ada Journey", FIRST_VISIT);
    }

    @Test
    void whoeverHasTheNameAlreadyIsAskedForTheKey() {
        joinByForm(page, "Twice");
        var second = anotherVisitor();
        second.navigate(server().url() + "/join?code=" + classCode());
        second.getByLabel("Your name").fill("TWICE");
        button(second, "Join").click();
        button(second, "Sign in with my recovery phrase").click();
        assertThat(second.getByLabel("Recovery phrase")).isFocused();
        assertThat(second.getByLabel("Your name")).hasValue("TWICE");
    }

    @Test
    void aStrangerWhoWantsALabJoinsAndIsInIt() {
        open("/?lab=patch-a-host-without-downtime");
        assertThat(button(page, "Continue as a guest")).isVisible(new IsVisibleOptions().setTimeout(20_000));
        assertThat(identity(page)).hasCount(0);
        page.getByLabel("Class code").fill(classCode());
        page.getByLabel("Your name").fill("Eager");
        button(page, "Join").click();
        button(page, "I have written it down").click();
        page.waitForURL(Pattern.compile("/bench/\\d+$"));
    }

    @Test
    void aGuestStartsALabWithOneClickAndKeepsItOnJoining() {
        open("/");
        button(page, "Patch a host using live migration and drain").click();
        page.waitForURL(Pattern.compile("/bench/\\d+$"));
        String attempt = page.url().substring(server().url().length());
        open("/");
        assertThat(page.locator(".guest-banner")).containsText("It will be deleted on");

        joinByForm(page, "Former Guest");

        assertThat(page.locator(".guest-banner")).hasCount(0);
        assertThat(page.locator(".attempts li")).containsText("Practice");
        assertThat(page.locator(".attempts li a")).hasAttribute("href", attempt);
    }

    @Test
    void aNewLearnerDoesNotLandOnTheAttemptOfThePreviousUser() {
        open("/bench/1");
        joinByForm(page, "Next User");
        assertThat(page).hasURL(server().url() + "/");
    }

    @Test
    void lightOrDarkIsKeptOverALoad() {
        open("/");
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
        String cookies = LearnerSession.create(URI.create(url), code, name);
        visitor.context()
                .addCookies(Stream.of(cookies.split("; *", -1))
                        .map(cookie -> cookie.split("=", 2))
                        .map(parts -> new Cookie(parts[0], parts[1]).setUrl(url))
                        .toList());
        visitor.navigate(url);
        assertThat(identity(visitor)).containsText(name, FIRST_VISIT);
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

    private static Locator identity(Page visitor) {
        return visitor.locator(".identity");
    }
}
