package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.assertions.LocatorAssertions.IsInViewportOptions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// The layout, focus and accessibility of the incident page and its debrief, whichever incident is drawn.
@NullMarked
class IncidentIT extends Journey {
    @Test
    void aLearnerInvestigatesGivesUpAndStartsTheNextIncident() {
        page.setViewportSize(1366, 768);
        JoinIT.joinAndOpen(page, "Ina Incident", "lab=incidents-live-migration-standard");
        String first = page.url();
        assertThat(page.locator(".incident-head")).containsText("elapsed", JoinIT.FIRST_VISIT);
        assertThat(page.getByLabel("Command line")).isFocused();
        page.keyboard().type("Get-VMH");
        page.keyboard().press("Tab");
        assertThat(page.locator("command-line .choices")).isInViewport(new IsInViewportOptions().setRatio(0.99));
        String host = page.locator(".incident-status td").first().innerText();
        LabByConsoleIT.type(page, "Get-VM -ComputerName " + host);
        LabByConsoleIT.type(page, "Get-VMHost -ComputerName " + host);
        assertThat(page.locator("command-line")).containsText("LogicalProcessorCount");
        assertThat(page.locator(".ticket")).not().containsText("of the points");
        assertThat(page.locator(".ticket")).not().containsText("`");
        readEvents();

        JoinIT.button(page, "How incidents work").click();
        assertThat(page.getByText("Repair-Fault -Drive DRIVE")).isVisible();

        JoinIT.button(page, "Close").click();
        readHints();

        JoinIT.button(page, "Check my fix").click();
        assertThat(page.locator(".acceptance-list")).containsText("Failed", JoinIT.FIRST_VISIT);
        assertThat(page.getByText("The tests look ahead")).isVisible();
        assertThat(JoinIT.button(page, "Keep working")).isFocused();
        assertThat(Axe.serious(page, "a failed check")).isEmpty();

        page.keyboard().press("Enter");
        assertFitsPhone(".incident-page");

        JoinIT.button(page, "Show solution").click();
        JoinIT.button(page, "Give up and show solution").click();
        assertThat(page.locator(".debrief")).containsText("Root cause", JoinIT.FIRST_VISIT);
        assertThat(page.locator(".evidence .telling").first()).isVisible();
        assertThat(Axe.seriousInBothThemes(page, "a debrief")).isEmpty();
        assertThat(page.locator(".debrief")).containsText("2 commands in");
        picture("incident-debrief");
        assertFitsPhone("html");

        page.getByText("Start next incident").click();
        assertThat(page.locator(".incident-head")).containsText("elapsed", JoinIT.FIRST_VISIT);
        assertThat(page.url()).isNotEqualTo(first);
        assertThat(page.getByLabel("Command line")).isFocused();
    }

    private void readHints() {
        JoinIT.button(page, "Hint").press("Enter");
        JoinIT.button(page, "Show hint").click();
        assertThat(page.locator(".hint-read")).isInViewport();
        JoinIT.button(page, "Hint").click();
        page.locator(".hint-read .run").click();
        assertThat(page.getByLabel("Command line")).not().isEmpty();
        assertThat(Axe.seriousInBothThemes(page, "hints")).isEmpty();
    }

    private void readEvents() {
        Locator details = page.getByLabel("Event details");
        Locator rows = page.locator(".incident-log tbody tr");
        assertThat(details).containsText("Select an event");
        rows.first().locator("button").press("ArrowDown");
        assertThat(details)
                .containsText("Event " + rows.nth(1).locator("td").last().innerText());
        page.keyboard().press("Control+Backquote");
        assertThat(page.getByLabel("Command line")).isFocused();
        assertThat(Axe.seriousInBothThemes(page, "an incident")).isEmpty();
        picture("incident");

        page.getByLabel("Search the logs").fill("nonexistent");
        assertThat(rows).hasCount(0);
        assertThat(details).containsText("Select an event");
        page.getByLabel("Search the logs").clear();
        assertThat(rows.first()).isVisible();
    }

    private void assertFitsPhone(String selector) {
        page.setViewportSize(390, 844);
        assertThat(page.locator(selector).evaluate("box => box.scrollWidth - box.clientWidth"))
                .isEqualTo(0);
        page.setViewportSize(1366, 768);
    }
}
