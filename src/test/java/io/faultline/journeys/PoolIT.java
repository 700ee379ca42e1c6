package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Locator.ClickOptions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.MouseButton;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The page of a pool: a volume is made, a drive dies, and one sees what may fail until it is mended; with the mouse,
/// and by keys alone.
class PoolIT extends Journey {

    private void openABenchWithoutASan(String name) {
        JoinIT.joinAndStartTemplate(page, name, "Four nodes without a SAN");
        page.waitForURL(Pattern.compile("/bench/\\d+$"));
        assertThat(page.locator("fabric-map")).containsText("HV04");
    }

    @Test
    void aVolumeIsMadeAndADriveDiesUnderIt() {
        openABenchWithoutASan("Petra Pool");
        JoinIT.button(page, "Storage").click();
        JoinIT.button(page, "New volume…").click();
        page.getByLabel("Name").fill("Data");
        page.getByLabel("Size").fill("2 TB");
        Locator dialog = page.getByRole(AriaRole.DIALOG);
        assertThat(dialog).containsText("New-Volume");
        assertThat(dialog.getByRole(AriaRole.ROW).filter(new Locator.FilterOptions().setHasText("Two servers")))
                .containsText("yes");
        assertThat(pool()).containsText("Data (planned)");
        picture("pool-new-volume");
        List<String> faults = new ArrayList<>(Axe.serious(page, "a volume that is thought of"));
        JoinIT.button(page, "Create").click();
        assertThat(pool().getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName("Data")))
                .isVisible();
        assertThat(page.locator("command-line")).containsText("New-Volume");

        drive("HV02-4").click(new ClickOptions().setButton(MouseButton.RIGHT));
        entry("Drive failure…").click();
        JoinIT.button(page, "Fail drive HV02-4").click();
        assertThat(pool()).containsText("Two servers: only if it includes HV02");
        picture("pool-lost-drive");
        faults.addAll(Axe.serious(page, "a pool that lost a drive"));

        assertThat(pool()).containsText("Regeneration"); // failed media is retired automatically
        picture("pool-repair");
        JoinIT.button(page, "Drives as a table").click();
        assertThat(pool().getByRole(AriaRole.ROW).filter(new Locator.FilterOptions().setHasText("HV02-4")))
                .containsText("Failed Media");
        faults.addAll(Axe.serious(page, "the drives of a pool as a table"));
        org.assertj.core.api.Assertions.assertThat(faults).isEmpty();
    }

    @Test
    void aDriveIsFoundAndRetiredByKeysAlone() {
        openABenchWithoutASan("Peter Pool");
        page.keyboard().press("Shift+W");
        page.keyboard().press("Shift+W");
        assertThat(pool()).containsText("Current fault tolerance");
        Hands.byKeys(page).tabTo(drive("HV01-1"));
        page.keyboard().press("ArrowDown");
        for (int i = 0; i < 3; i++) {
            page.keyboard().press("ArrowRight");
        }
        assertThat(drive("HV02-4")).isFocused();
        page.keyboard().press("Enter");
        assertThat(drive("HV02-4")).hasAttribute("aria-selected", "true");
        page.keyboard().press("Shift+F10");
        assertThat(entry("Retire Drive")).isFocused();
        page.keyboard().press("Enter");
        assertThat(page.locator("command-line")).containsText("Set-PhysicalDisk");
        assertThat(pool()).containsText("Regeneration");
    }

    private Locator pool() {
        return page.locator("storage-pool");
    }

    private Locator drive(String name) {
        return pool().locator("[data-key='drive:" + name + "']");
    }

    private Locator entry(String words) {
        return Menus.item(page, words);
    }
}
