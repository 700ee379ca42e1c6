package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Cookie;
import java.util.List;
import java.util.regex.Pattern;

/// The instructor's way in.
final class Desk {
    private static final String OWN = "four hosts and a witness";

    private static List<Cookie> sharedSignIn = List.of();

    private Desk() {}

    /// Signs in to the shared server, creates a class, and returns the address of its page.
    static String createClass(Page page, String name) {
        open(page, Journey.server().url() + "/teach");
        return addClass(page, name);
    }

    /// Opens a page of the shared server as its instructor. Only the first call uses the sign-in form; later ones
    /// resume that sign-in in a new session.
    static void open(Page page, String url) {
        if (sharedSignIn.isEmpty()) {
            signIn(page, Journey.server());
        } else {
            page.context().addCookies(sharedSignIn);
            page.navigate(url);
            page.locator(".teach").or(field(page, "Password")).waitFor();
            if (field(page, "Password").isVisible()) { // The sign-in ends after 30 idle minutes.
                signInAgain(page, Journey.server());
            }
        }
        if (!page.url().equals(url)) {
            page.navigate(url);
        }
        sharedSignIn = page.context().cookies().stream()
                .filter(cookie -> !cookie.name.equals("JSESSIONID"))
                .toList();
    }

    /// Creates a class for an instructor who is signed in, and returns the address of its page.
    static String addClass(Page page, String name) {
        JoinIT.button(page, "New class…").click();
        page.getByPlaceholder("HA-24, group A").last().fill(name);
        JoinIT.button(page, "Create class").click();
        page.waitForURL(Pattern.compile("/teach/\\d+$"));
        return page.url();
    }

    /// For the first time: with the password that the server has printed, which works once.
    static void signIn(Page page, FaultlineServer server) {
        var once = server.oneTimePassword();
        page.navigate(server.url() + "/teach");
        field(page, "Name").fill("instructor");
        field(page, "Password").fill(once);
        page.keyboard().press("Enter");
        page.waitForURL("**/change-password");

        field(page, "Current password").fill(once);
        field(page, "New password").fill(OWN);
        field(page, "Confirm new password").fill("something else, longer");
        JoinIT.button(page, "Save password").click();
        assertThat(page.getByText("The new passwords do not match.").first()).isVisible();
        field(page, "Confirm new password").fill(OWN);
        JoinIT.button(page, "Save password").click();
        page.waitForURL("**/teach"); // where the sign-in came between
    }

    /// Later, with the password that was chosen then.
    static void signInAgain(Page page, FaultlineServer server) {
        signInAgain(page, server.url());
    }

    static void signInAgain(Page page, String url) {
        page.navigate(url + "/teach");
        field(page, "Name").fill("instructor");
        field(page, "Password").fill(OWN);
        page.keyboard().press("Enter");
        page.waitForURL("**/teach");
    }

    private static Locator field(Page page, String label) {
        return page.getByLabel(label, new Page.GetByLabelOptions().setExact(true));
    }
}
