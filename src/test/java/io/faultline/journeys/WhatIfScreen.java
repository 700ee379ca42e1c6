package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import org.jspecify.annotations.NullMarked;

/// One visitor's what-if page, of any topic.
@NullMarked
record WhatIfScreen(Page page) {

    Locator button(String name) {
        return JoinIT.button(page, name);
    }

    Locator headline() {
        return page.locator(".what-if-headline h1");
    }

    void goTo(String tab) {
        Locator link = new DesignFlowPage(page).link(tab);
        link.click();
        assertThat(link).hasAttribute("aria-current", "page");
    }

    /// Reaches a button with the Tab key and presses it.
    void pressByKeyboard(Locator button) {
        Hands.byKeys(page).tabTo(button);
        page.keyboard().press("Enter");
    }

    /// Checks that the page has an answer, and checks its layout.
    void checkLayout(String name) {
        assertThat(page.locator(".what-if:not(.invalid) .what-if-result > *").first())
                .isVisible();
        PageLayout.checkAdvisor(page, name);
    }

    void checkPhoneWidth(String name) {
        PageLayout.checkAdvisor(page, name, 390, 800);
    }
}
