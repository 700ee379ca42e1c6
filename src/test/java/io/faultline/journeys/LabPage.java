package io.faultline.journeys;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import org.jspecify.annotations.NullMarked;

/// The clock and the tabs of the lab page.
@NullMarked
final class LabPage {
    private LabPage() {}

    static Locator speed(Page page) {
        return page.getByLabel("Clock speed");
    }

    /// Selects a speed, which also starts a paused clock.
    static void runAt(Page page, int factor) {
        if (speed(page).isVisible()) {
            speed(page).selectOption(Integer.toString(factor));
        } else {
            selectInMenu(page, "Run at speed ×" + factor);
        }
    }

    /// Steps to the next event. Only the sandbox has that button beside the clock.
    static void step(Page page) {
        Locator button = page.locator("time-controls").getByLabel("Step to the next event");
        if (button.isVisible()) {
            button.click();
        } else {
            selectInMenu(page, "Step to the next event");
        }
    }

    static Locator menu(Page page) {
        return page.locator(".bar-menu > button");
    }

    static Locator menuItem(Page page, String name) {
        return page.locator(".bar-menu")
                .getByRole(
                        AriaRole.BUTTON,
                        new Locator.GetByRoleOptions().setName(name).setExact(true));
    }

    private static void selectInMenu(Page page, String name) {
        menu(page).click();
        menuItem(page, name).click();
    }

    static Locator tab(Page page, String name) {
        return page.locator(".lab-panels")
                .getByRole(
                        AriaRole.TAB,
                        new Locator.GetByRoleOptions().setName(name).setExact(true));
    }
}
