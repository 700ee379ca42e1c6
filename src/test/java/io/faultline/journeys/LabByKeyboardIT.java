package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page.GetByRoleOptions;
import com.microsoft.playwright.assertions.LocatorAssertions.ContainsTextOptions;
import com.microsoft.playwright.assertions.LocatorAssertions.IsFocusedOptions;
import com.microsoft.playwright.assertions.LocatorAssertions.IsVisibleOptions;
import com.microsoft.playwright.options.AriaRole;
import io.faultline.rehearsal.Way;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The same without a mouse: nothing here clicks.
class LabByKeyboardIT extends Journey {
    private static final int MOST_TABS = 60;
    private static final ContainsTextOptions PATIENT = new ContainsTextOptions().setTimeout(40_000);

    @Test
    void aVmIsMovedAndAHostLostByKeysAlone() {
        join();
        tabTo(JoinIT.unitLab(page, "patch-a-host-without-downtime"));
        press("Enter");
        tabTo(JoinIT.startGuided(page));
        press("Enter");
        page.waitForURL(Pattern.compile("/bench/\\d+$"));
        assertThat(page.locator("fabric-map")).containsText("HV04");

        predict();
        press("Shift+W");
        moveByTheList();
        tabTo(page.locator(".skip-wait"));
        press("Enter");
        assertThat(page.locator(".task[data-state=passed]").last())
                .isVisible(new IsVisibleOptions().setTimeout(40_000));

        tabTo(LabPage.menu(page));
        press("Enter");
        tabTo(LabPage.menuItem(page, "Run at speed ×10"));
        press("Enter");
        assertThat(LabPage.speed(page)).hasValue("10");

        tabTo(JoinIT.button(page, "Run Get-ClusterGroup SQL01 -Cluster CLU1"));
        press("Enter");
        assertThat(page.locator("command-line .table").last()).containsText("SQL01");
        assertThat(JoinIT.button(page, "Run Get-ClusterGroup SQL01 -Cluster CLU1"))
                .isFocused();

        press("Control+Backquote");
        assertThat(page.getByLabel("Command line")).isFocused();
        page.keyboard().type("Invoke-Fault -PowerLoss HV02");
        press("Enter");
        assertThat(page.locator(".list-twin")).containsText("Unmonitored", PATIENT);
        picture("lab-list");
    }

    @Test
    void theFocusOnAVmFollowsItToItsNewHost() {
        JoinIT.joinAndOpen(page, "Fay Focus", "lab=patch-a-host-without-downtime");
        predict();
        String refuge = Told.refuge();
        LabPage.runAt(page, 10);
        press("Control+Backquote");
        page.keyboard().type("Move-ClusterVirtualMachineRole -Name SQL01 -Node " + refuge + " -MigrationType Live");
        press("Enter");
        page.locator("fabric-map [data-key='vm:SQL01']").focus();
        assertThat(page.locator("fabric-map [data-key='host:" + refuge + "'] [data-key='vm:SQL01']"))
                .isFocused(new IsFocusedOptions().setTimeout(40_000));
    }

    /// Without the prediction, the migration would be stopped with a warning.
    private void predict() {
        var lab = Way.of("patch-a-host-without-downtime", "golden").lab();
        Hands.byKeys(page).answer(lab.check("stand-still").orElseThrow(), "blink");
    }

    private void join() {
        open("/join?code=" + JoinIT.classCode());
        tabTo(page.getByLabel("Your name"));
        page.keyboard().type("Kim Keys");
        press("Enter");
        tabTo(JoinIT.button(page, "I have written it down"));
        press("Enter");
        assertThat(page.locator(".identity")).containsText("Kim Keys", JoinIT.FIRST_VISIT);
    }

    /// In a grid Tab goes to the head and then to the body; the last cell has the button, Enter goes into it.
    private void moveByTheList() {
        String refuge = Told.refuge();
        Locator actions = page.getByRole(
                        AriaRole.TABPANEL,
                        new GetByRoleOptions().setName("Roles").setExact(true))
                .getByLabel("Actions for SQL01");
        assertThat(actions).isVisible();
        tabTo(page.getByRole(
                AriaRole.TAB, new GetByRoleOptions().setName("Roles").setExact(true)));
        press("Tab"); // the panel
        press("Tab"); // the head of the grid
        press("Tab"); // its first row
        press("End");
        press("Enter");
        assertThat(actions).isFocused();
        press("Enter");
        assertThat(entry("Live Migration…")).isFocused();
        press("Escape");
        assertThat(actions).isFocused();

        press("Enter");
        assertThat(entry("Live Migration…")).isFocused();
        press("ArrowDown");
        assertThat(entry("Quick Migration…")).isFocused();
        press("Home");
        press("Enter");
        assertThat(page.getByRole(AriaRole.RADIO, new GetByRoleOptions().setName("Best possible node")))
                .isFocused();
        Locator destination = page.getByRole(AriaRole.RADIO, new GetByRoleOptions().setName(refuge));
        for (int node = 0; node < 3 && !destination.isChecked(); node++) {
            press("ArrowDown");
        }
        assertThat(destination).isChecked();
        tabTo(JoinIT.button(page, "Live migrate SQL01"));
        press("Enter");
        assertThat(page.locator(".list-twin")).containsText("To " + refuge + ": pass 1");
    }

    private Locator entry(String words) {
        return page.getByRole(AriaRole.MENUITEM, new GetByRoleOptions().setName(words));
    }

    private void press(String key) {
        page.keyboard().press(key);
    }

    /// Tab until it has the focus: what cannot be reached so fails the journey.
    private void tabTo(Locator wanted) {
        assertThat(wanted).isVisible();
        for (int i = 0; i < MOST_TABS; i++) {
            if ((boolean) wanted.evaluateAll("all => all.some(one => one.getRootNode().activeElement === one)")) {
                return;
            }
            press("Tab");
        }
        fail("Tab does not reach " + wanted);
    }
}
