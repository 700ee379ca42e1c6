package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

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
        button("File").click();
        button("Examples").click();
        link(title).click();
        assertStep("Options");
    }

    void openWhy(String topic) {
        page.getByText("Why?").click();
        page.locator(".why-page summary").getByText(topic).click();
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

    /// Checks the layout of each step.
    void checkAllSteps(String name) {
        for (String step : STEPS) {
            String where = name + "-" + step.toLowerCase(Locale.ROOT);
            goTo(step);
            awaitSimulation();
            PageLayout.checkAdvisor(page, where);
        }
    }
}
