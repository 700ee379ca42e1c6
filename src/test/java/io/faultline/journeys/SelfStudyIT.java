package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.faultline.journeys.JoinIT.button;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// A guest finds a lab, keeps their work in a local profile, returns to it and deletes it.
class SelfStudyIT extends Journey {
    @Test
    void aGuestKeepsTheirWorkWithoutAClass() {
        page.setViewportSize(1366, 768);
        open("/");
        page.locator(".catalog input").fill("Set-ClusterQuorum 7024");
        assertThat(page.locator(".catalog [role=status]")).containsText("1 lab found", JoinIT.FIRST_VISIT);
        picture("study-search");
        link("Configure a quorum witness for two nodes").click();
        button(page, "Start Guided").click();
        page.waitForURL(Pattern.compile("/bench/\\d+$"));
        String attempt = page.url().substring(server().url().length());

        open("/");
        assertThat(link("Continue")).hasAttribute("href", attempt);
        assertEquals(List.of(), PageLayout.problems(page, "main h1", "main .primary"));
        assertEquals(List.of(), Axe.serious(page, "the start page of a returning guest"));
        picture("study-returning");
        page.setViewportSize(390, 844);
        picture("study-returning-phone");
        page.setViewportSize(1366, 768);

        link("View summary").click();
        assertThat(page.locator(".course-summary")).containsText("0 of 9 units done");
        assertEquals(List.of(), Axe.serious(page, "the course summary"));
        JoinIT.openMenu(page);
        link("Keep my work").click();
        link("Create a local profile").click();
        page.getByLabel("Profile name").fill("Ada Alone");
        page.keyboard().press("Enter");
        confirmPhrase();
        assertThat(page.locator(".guest-banner")).hasCount(0);

        page.locator(".identity").click();
        link("Replace phrase").click();
        String phrase = confirmPhrase();
        ProblemGuard.allowEndedSession();
        JoinIT.openMenu(page);
        button(page, "Sign out").click();
        link("Sign in").click();
        page.getByLabel("Profile name").fill("ada alone");
        page.getByLabel("Recovery phrase").fill(phrase);
        assertEquals(List.of(), Axe.serious(page, "the sign-in of a local profile"));
        picture("study-sign-in");
        page.keyboard().press("Enter");
        assertThat(page.locator(".attempts li a")).hasAttribute("href", attempt);

        page.locator(".identity").click();
        link("Export data").click();
        var download =
                page.waitForDownload(() -> page.getByText("Download profile-").click());
        assertNull(download.failure());
        link("Back to your account").click();
        assertThat(link("Delete profile…")).isVisible();
        picture("study-account");
        link("Delete profile…").click();
        button(page, "Delete profile").click();
        assertThat(button(page, "Start")).isVisible();
    }

    private String confirmPhrase() {
        Locator words = page.locator(".key-words li");
        assertThat(words).hasCount(4);
        String phrase = String.join(" ", words.allTextContents());
        button(page, "I have written it down").click();
        page.locator(".course-header").waitFor();
        assertThat(page.locator(".identity")).containsText("Ada Alone");
        return phrase;
    }

    private Locator link(String name) {
        return page.getByRole(
                AriaRole.LINK, new Page.GetByRoleOptions().setName(name).setExact(true));
    }
}
