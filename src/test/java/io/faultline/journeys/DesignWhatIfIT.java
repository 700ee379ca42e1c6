package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// A design's what-if page in the browser's history, and its layout inside the Advisor.
@NullMarked
class DesignWhatIfIT extends Journey {

    @Test
    void aValueSurvivesBackForwardAndReloadAndIsUsedInTheDesign() {
        var flow = new DesignFlowPage(page);
        var whatIf = new WhatIfScreen(page);
        Locator decision = page.locator("#decision input");
        open("/advisor?case=payroll");
        whatIf.pressByKeyboard(page.locator(".is-pictured .selected button.cell-result"));
        decision.fill("5");
        assertThat(page).hasURL(Pattern.compile("decision%3D5%26"));

        page.goBack();
        flow.assertStep("Options");
        page.goForward();
        assertThat(decision).hasValue("5");
        page.reload();
        assertThat(decision).hasValue("5");
        assertThat(flow.button("Use in this design")).isVisible();
        whatIf.checkLayout("design-what-if");

        whatIf.pressByKeyboard(flow.button("Use in this design"));
        assertThat(page.locator(".applied-changes")).containsText("Decision: 5 min");
        assertThat(page.locator(".is-pictured .selected")).containsText("about 7 min");
        page.reload();
        assertThat(page.locator(".is-pictured .selected")).containsText("about 7 min");

        page.locator(".flow-menu").click();
        assertThat(flow.link("Workshops")).isVisible();
        assertThat(flow.button("Menu")).hasCount(1);
    }
}
