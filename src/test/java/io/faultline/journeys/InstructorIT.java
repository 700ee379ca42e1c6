package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An instructor signs in for the first time, sees who is here, looks in, and renews a lost key. A server of
/// its own, since the one-time password works once.
class InstructorIT extends Journey {

    @Test
    void theInstructorSeesWhoIsHereAndLooksIn(@TempDir Path data) {
        try (var server = FaultlineServer.on(data)) {
            Desk.signIn(page, server);
            assertThat(page.getByText("No learners have joined yet.")).isVisible();

            var learner = anotherVisitor();
            learner.navigate(server.url() + "/join?code=" + Desk.told(server, Desk.CODE));
            learner.getByLabel("Your name").fill("Zoe");
            JoinIT.button(learner, "Join").click();
            JoinIT.button(learner, "I have written it down").click();
            JoinIT.button(learner, "Open the sandbox").click();
            learner.waitForURL(Pattern.compile("/bench/\\d+$"));

            var seat = page.locator(".seat");
            assertThat(seat).containsText("Zoe");
            picture("teach");
            org.assertj.core.api.Assertions.assertThat(Axe.serious(page, "/teach"))
                    .isEmpty();
            seat.getByText("Zoe").click();
            page.waitForURL(learner.url());

            renewTheKey(server, learner);
        }
    }

    private void renewTheKey(FaultlineServer server, Page learner) {
        page.navigate(server.url() + "/teach/1/roster");
        JoinIT.button(page, "New code for Zoe").click();
        JoinIT.button(page, "Issue code").click();
        var code = page.locator(".key-cards .key").textContent();

        // the bench that the old phrase opened has ended, and the new code leads back to it
        assertThat(learner.getByLabel("Command line")).isDisabled();
        learner.getByText("Your session has ended").click();
        JoinIT.button(learner, "I have a sign-in code").click();
        learner.getByLabel("Sign-in code").fill(code);
        learner.keyboard().press("Enter");
        JoinIT.button(learner, "I have written it down").click();
        learner.waitForURL(Pattern.compile("/bench/\\d+$"));
        assertThat(learner.locator(".identity")).containsText("Zoe");
    }
}
