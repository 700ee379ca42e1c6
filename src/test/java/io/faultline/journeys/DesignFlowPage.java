package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// One visitor's page with the four steps of the Advisor or a workshop.
@NullMarked
record DesignFlowPage(Page page) {

    static final List<String> STEPS = List.of("Today", "Requirements", "Options", "Decision");
    static final int SIMULATION_MILLIS = 120_000;

    Locator button(String name) {
        return JoinIT.button(page, name);
    }

    Locator link(String name) {
        return page.getByRole(
                AriaRole.LINK, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    Locator field(String label) {
        return page.getByLabel(label).and(page.locator("input, textarea")).first();
    }

    Locator checkbox(String label) {
        return page.getByRole(AriaRole.CHECKBOX, new Page.GetByRoleOptions().setName(label));
    }

    void goTo(String step) {
        link(step).click();
        assertStep(step);
    }

    void assertStep(String step) {
        assertThat(link(step)).hasAttribute("aria-current", "step");
    }

    void openExample(String title) {
        button("Examples").click();
        link(title).click();
        assertStep("Options");
    }

    void openWhy(String topic) {
        page.getByText("Why?").click();
        button(topic).click();
    }

    void awaitSimulation() {
        page.locator(".flow:not(.outdated):not(:has(.flow-progress .simulation-status:not([hidden])))")
                .waitFor(new Locator.WaitForOptions().setTimeout(SIMULATION_MILLIS));
    }

    void toggleProjectorMode() {
        Locator menu = page.locator(".flow-menu");
        menu.click();
        button("Projector mode").click();
        assertThat(menu).hasAttribute("aria-expanded", "false");
        assertThat(menu).isFocused();
    }

    /// Checks that each step fits a projector and the width of a phone, and is accessible in both themes.
    void checkAllSteps(String name) {
        for (String step : STEPS) {
            String where = name + "-" + step.toLowerCase(Locale.ROOT);
            goTo(step);
            awaitSimulation();
            page.setViewportSize(390, 800);
            Journey.picture(where + "-phone", page);
            assertEquals(390, page.evaluate("document.documentElement.scrollWidth"), where);
            page.setViewportSize(1280, 720);
            Journey.picture(where, page);
            assertEquals(
                    List.of(1280, 720),
                    page.evaluate("[document.documentElement.scrollWidth, document.documentElement.scrollHeight]"),
                    where);
            assertEquals(List.of(), page.locator("main :visible").evaluateAll("""
                    all => all.filter(one => !one.children.length && parseFloat(getComputedStyle(one).fontSize) < 16)
                        .map(one => one.textContent.trim()).filter(Boolean)"""), where);
            assertEquals(List.of(), Axe.seriousInBothThemes(page, where));
        }
    }
}
