package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Media;
import io.faultline.planning.workshop.link.ScenarioLink;
import io.faultline.ui.advisor.AnswerFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// From the Advisor's Decision step to a printed and rehearsed runbook.
class RunbookRehearsalIT extends Journey {

    private static final String REHEARSE = "Rehearse: Failover to the second site";
    private static final LocatorAssertions.ContainsTextOptions SIMULATED =
            new LocatorAssertions.ContainsTextOptions().setTimeout(90_000);

    @Test
    void aProcedureIsReadPrintedAndRehearsed() throws IOException {
        open("/advisor?step=decision&s=" + ScenarioLink.of(AnswerFixture.scenario("""
                name: Two sites
                needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 15m, rto: 4h } }
                have: { windows: 2025, hosts: 2, hostMemory: 64GB, vmCount: 3, vmMemory: 20GB, vmStorage: 30GB,
                  writes: 1MB/s, sharedStorage: yes, secondSite: yes, betweenSites: 1Gbit/s, azure: no }""")));
        Locator card = page.locator(".runbook-card");
        assertThat(card).containsText("Passed in simulation", SIMULATED);
        JoinIT.button(page, REHEARSE).click();
        JoinIT.button(page, "Continue as a guest").click();
        JoinIT.button(page, "Create workshop").click();
        page.waitForURL(Pattern.compile("/workshops/\\d+/runbook$"));
        assertThat(card).containsText("Passed in simulation", SIMULATED);
        card.getByText(Pattern.compile("\\d+ procedures")).press("Enter");
        assertThat(page.locator(".runbook")).containsText("It has not run on real hosts", SIMULATED);
        assertThat(page.locator(".runbook")).containsText("Failback to the primary site");
        assertThat(page.locator(".runbook-failure")).hasCount(0);
        check("workshop-runbook");
        String saved = Files.readString(
                page.waitForDownload(() -> link("Save as Markdown").click()).path());
        assertTrue(page.locator(".runbook pre").allTextContents().stream().allMatch(saved::contains));
        checkStepsOnRequest();
        rehearse();

        link("Back to the workshop").press("Enter");
        assertThat(card).containsText("Rehearsal passed", SIMULATED);
    }

    private Locator failover() {
        return page.locator(".runbook-section")
                .filter(new Locator.FilterOptions().setHas(JoinIT.button(page, REHEARSE)));
    }

    private void checkStepsOnRequest() {
        Locator visible = page.locator(".runbook-step:visible");
        assertThat(visible).hasCount(0);
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        assertThat(visible).hasCount(page.locator(".runbook-step").count());
        picture("workshop-runbook-print");
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.SCREEN));
        failover().locator("h2 button").press("Enter");
        assertThat(visible).hasCount(failover().locator(".runbook-step").count());
        picture("workshop-runbook-steps");
    }

    private void rehearse() {
        List<String> titles = failover().locator("h3").allTextContents();
        JoinIT.button(page, REHEARSE).click();
        page.waitForURL(Pattern.compile("/bench/\\d+$"));
        Locator status = page.locator(".runbook-status");
        assertThat(status).containsText("No result yet", SIMULATED);
        JoinIT.button(page, "Finish").press("Enter");
        assertThat(status).containsText("Rehearsal: Failed", SIMULATED);
        check("runbook-rehearsal-failed");

        page.setViewportSize(1_280, 720);
        JoinIT.button(page, "Previous").press("Enter");
        Locator pane = page.locator(".runbook-pane");
        for (String title : titles) {
            assertThat(pane.locator("h3")).hasText(title);
            if (JoinIT.button(page, "Simulate event").count() > 0) {
                run("Simulate event", "The event was simulated");
            }
            if (pane.locator("pre").count() > 0) {
                run("Run step", "Passed");
            }
            if (title.contains(" Fail over ")) {
                picture("runbook-rehearsal");
            }
            JoinIT.button(page, "Next").press("Enter");
        }
        JoinIT.button(page, "Finish").press("Enter");
        assertThat(status).containsText("Rehearsal: Passed", SIMULATED);
        assertThat(status).containsText(Pattern.compile("3 of 3 running at the second site after .+; target 4.h"));
        assertThat(status).containsText("Data lost");
        assertThat(page.getByText("VMs down").and(page.locator(":visible"))).hasCount(0);
        assertThat(page.locator(".users-status")).containsText("all 3 VMs are online");

        check("runbook-rehearsal-passed");
    }

    /// Runs a script, answers its questions and skips its waits. Hovering fails if a button is covered.
    private void run(String button, String result) {
        Locator status = page.locator(".runbook-status");
        Locator log = page.locator("command-line [role=log]");
        JoinIT.button(page, button).click();
        for (int turn = 0; turn < 10; turn++) {
            assertThat(status).containsText(Pattern.compile("^Answer|^Running|" + result), SIMULATED);
            String state = status.textContent();
            if (state.startsWith("Answer")) {
                String asked = log.textContent();
                LabByConsoleIT.type(page, asked.lastIndexOf("press Enter") > asked.lastIndexOf("YES") ? "" : "YES");
                assertThat(log).not().hasText(asked);
            } else if (state.startsWith("Running")) {
                Locator skip = page.locator(".runbook-pane").getByText("Skip wait");
                skip.hover();
                skip.press("Enter");
                assertThat(status).not().containsText("Running", SIMULATED);
            } else if (state.contains(result)) {
                break;
            }
        }
        assertThat(status).containsText(result);
        assertThat(status).isInViewport();
    }

    private Locator link(String name) {
        return page.getByRole(
                AriaRole.LINK, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private void check(String name) {
        picture(name);
        assertEquals(List.of(), Axe.serious(page, name));
        page.setViewportSize(390, 800);
        page.waitForFunction("document.documentElement.scrollWidth <= 390");
        picture(name + "-phone");
        page.setViewportSize(1_440, 900);
    }
}
