package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// The layout of the panel beside a sandbox, and its use by keyboard.
@NullMarked
class ResiliencePanelIT extends Journey {
    @Test
    void allRowsFitBesideTheMapAndThePanelCollapses() {
        page.setViewportSize(1366, 768);
        JoinIT.join(page, "Pia Panel");
        open("/?free");
        page.locator(".resilience[aria-busy=false] [data-topic=policy]").waitFor();

        assertThat(page.locator("[data-topic=policy]")).isInViewport();
        assertThat(page.locator(".sandbox-tools")).isInViewport();
        picture("resilience");

        Locator toggle = page.locator(".resilience-toggle");
        toggle.press("Enter");
        assertThat(page.locator(".bench-text")).hasCSS("width", "47px");
        toggle.press("Enter");

        Locator row = page.locator("[data-topic=hostFailure]");
        row.locator("summary").press("Enter");
        row.getByText("Show me").press("Enter");
        assertThat(page.locator(".show-me tbody tr")).hasCount(3);
        assertThat(page.locator(".show-me")).not().containsText("differs");
        picture("resilience-shown");

        page.setViewportSize(390, 768);
        picture("resilience-phone");
    }
}
