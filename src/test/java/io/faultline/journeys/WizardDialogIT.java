package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page.GetByRoleOptions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.MouseButton;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The behavior that all wizards share: focus, Enter, pages, errors at the field and the PowerShell preview.
class WizardDialogIT extends Journey {
    @Test
    void aWizardAndAConfirmationHandleFocusAndEnter() {
        JoinIT.joinAndOpen(page, "Paula Properties", "free");
        aWrongValueIsExplainedAtItsFieldAndACorrectOneRuns();
        aConfirmationStartsOnCancelAndReturnsTheFocus();
    }

    private void aWrongValueIsExplainedAtItsFieldAndACorrectOneRuns() {
        JoinIT.button(page, "Cluster…").click();
        Menus.click(page, "Properties");
        Locator delay = page.getByLabel("SameSubnetDelay");
        assertThat(delay).isFocused();
        delay.fill("2001");
        delay.press("Enter");
        assertThat(page.locator("[data-field=SameSubnetDelay]")).containsText("is not between 250 and 2000");
        assertThat(JoinIT.button(page, "Apply")).isDisabled();
        checkAppearance("wizard-error");

        delay.clear();
        delay.pressSequentially("500 ms");
        delay.press("Enter");
        assertThat(page.locator("command-line")).containsText("(Get-Cluster -Name CLU1).SameSubnetDelay = 500");
        assertThat(page.locator(".form-panel")).hasCount(0);
    }

    private void aConfirmationStartsOnCancelAndReturnsTheFocus() {
        String sandbox = page.url();
        Locator reset = page.getByRole(AriaRole.BUTTON)
                .filter(new Locator.FilterOptions().setHasText("Reset"))
                .first();
        Locator dialog = page.getByRole(AriaRole.ALERTDIALOG);

        for (String key : List.of("Enter", "Escape")) {
            reset.click();
            assertThat(JoinIT.button(page, "Cancel")).isFocused();
            assertThat(dialog).hasAccessibleDescription(Pattern.compile("returns to its initial state"));
            page.keyboard().press(key);
            assertThat(dialog).hasCount(0);
            assertThat(reset).isFocused();
            assertThat(page).hasURL(sandbox);
        }

        reset.click();
        dialog.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName("Reset"))
                .click();
        page.waitForURL(url -> !url.equals(sandbox));
    }

    @Test
    void pagesKeepTheirInputAndFitAPhone() {
        JoinIT.joinAndStartTemplate(page, "Walter Wizard", "A second site");
        page.getByLabel("Command line")
                .fill(
                        "Set-VMHost -ComputerName HV01 -VirtualMachineMigrationAuthenticationType Kerberos; mstsc /v:HV01; 6 * 707");
        page.keyboard().press("Enter");
        assertThat(page.locator("command-line")).containsText("4242");
        page.getByLabel(Pattern.compile("^VM DC01, Running"))
                .first()
                .click(new Locator.ClickOptions().setButton(MouseButton.RIGHT));
        Menus.click(page, "Move to Another Host");
        assertThat(radio("HV02")).isFocused();
        assertThat(JoinIT.button(page, "Move DC01")).isEnabled();
        page.keyboard().press("Enter");
        assertThat(radio("single location")).isFocused();
        assertThat(radio("Move only the VM")).isEnabled();
        JoinIT.button(page, "Forecast (simulator only)").click();
        assertThat(page.locator(".action-forecast")).containsText("No errors are expected.");
        assertThat(page.getByLabel("PowerShell preview")).containsText("-IncludeStorage");
        checkAppearance("wizard-move");

        page.setViewportSize(390, 700);
        picture("wizard-phone");
        assertThat(JoinIT.button(page, "Move DC01")).isInViewport();
        JoinIT.button(page, "Back").click();
        assertThat(radio("HV02")).isChecked();
        JoinIT.button(page, "Move DC01").click();
        assertThat(page.locator("command-line")).containsText("Move-VM -Name DC01 -DestinationHost HV02");
    }

    private Locator radio(String name) {
        return page.getByRole(AriaRole.RADIO, new GetByRoleOptions().setName(name));
    }

    private void checkAppearance(String name) {
        picture(name);
        org.assertj.core.api.Assertions.assertThat(Axe.serious(page, name)).isEmpty();
    }
}
