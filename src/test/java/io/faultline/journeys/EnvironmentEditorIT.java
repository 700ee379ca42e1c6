package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import io.faultline.blueprint.Blueprint;
import io.faultline.fabric.WindowsVersion;
import java.nio.file.Path;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;

class EnvironmentEditorIT extends Journey {

    @Test
    void anEnvironmentIsBuiltAndStartedByKeyboard() {
        JoinIT.join(page, "Kay Builder");
        var editor = new EnvironmentEditorPage(page, true).createEmpty();
        editor.press("Start environment");
        assertThat(page.locator(".builder > header")).containsText("Add at least one host first.");
        picture("environment-empty");

        editor.openForm("Add host").fill("Memory", "128").press("Add");
        assertThat(page.locator("[data-field=memory]")).containsText("'128' is not a size.");
        assertThat(page.getByLabel("Memory")).isFocused();
        picture("environment-host");
        Assertions.assertThat(Axe.serious(page, "host form")).isEmpty();
        editor.fill("Memory", "128 GB").submit("Add");
        assertThat(editor.button("Add host")).isFocused();
        editor.addSite("Turin")
                .addHost("HV02", "Site1")
                .addHost("DR01", "Turin")
                .addWanLink();
        assertThat(page.locator("fabric-map")).containsText("DR01");
        picture("environment-built");

        String address = page.url();
        editor.start();
        assertThat(page.locator("fabric-map")).containsText("128 GB");
        assertThat(editor.button("Pause")).isVisible();
        picture("environment-sandbox");
        editor.press("Edit environment");
        assertThat(page).hasURL(address);
        assertThat(editor.button("Edit WAN link Site1 to Turin")).isVisible();
    }

    @Test
    void aTemplateIsChangedDownloadedUploadedAndDeleted() {
        JoinIT.join(page, "Max Builder");
        var editor = new EnvironmentEditorPage(page, false).createFromTemplate("A cluster in each of two sites");
        Locator map = page.locator("fabric-map");
        editor.press("Remove host TU09");
        assertThat(page.getByText("This also removes the VM BACKUP01.")).isVisible();
        editor.press("Remove");
        assertThat(map).not().containsText("TU09");
        editor.press("Undo");
        assertThat(map).containsText("TU09");
        picture("environment-editor");
        Assertions.assertThat(Axe.serious(page, "environment editor")).isEmpty();

        map.locator("[data-key='host:TU09'] .hit").first().click(new Locator.ClickOptions().setPosition(40, 20));
        editor.openForm("Edit TU09").select("windows", "Windows Server 2019").submit("Save");
        String name = "<b>" + "Disaster_recovery_".repeat(5);
        editor.openForm("Rename").fill("Name", name).submit("Save");
        page.setViewportSize(390, 800);
        assertThat(page.locator("h1")).hasText(name);
        picture("environment-phone");
        Assertions.assertThat(page.evaluate("document.documentElement.scrollWidth"))
                .isEqualTo(390);
        Path file = page.waitForDownload(
                        () -> page.getByText("Download blueprint").click())
                .path();
        Assertions.assertThat(Blueprint.read(file).state().hosts().getLast().windows())
                .isEqualTo(WindowsVersion.WS2019);

        page.setViewportSize(1366, 768);
        editor.openList();
        page.waitForFileChooser(() -> editor.press("Upload blueprint…")).setFiles(file);
        assertThat(editor.button("Copy " + name + " (2)")).isVisible();
        editor.press("Delete " + name);
        editor.press("Delete environment");
        assertThat(page.locator(".builder-list h3 a")).hasText(new String[] {name + " (2)"});
        picture("environments");
        Assertions.assertThat(Axe.serious(page, "environments")).isEmpty();
    }
}
