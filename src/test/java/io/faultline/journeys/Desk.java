package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.regex.Pattern;

/// The instructor's way in.
final class Desk {
    private static final String OWN = "four hosts and a witness";

    private static boolean sharedPasswordChosen;

    private Desk() {}

    /// Signs in to the shared server, creates a class, and returns the address of its page.
    static String createClass(Page page, String name) {
        if (sharedPasswordChosen) {
            signInAgain(page, Journey.server());
        } else {
            signIn(page, Journey.server());
            sharedPasswordChosen = true;
        }
        return addClass(page, name);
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
