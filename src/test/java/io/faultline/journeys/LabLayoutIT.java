package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.assertions.LocatorAssertions;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;

/// How the lab page divides its space, and that its commands and buttons can be read and reached.
class LabLayoutIT extends Journey {

    @Test
    void outputMovesNothingAndTheConsoleKeepsTheHeightThatTheUserSets() {
        page.setViewportSize(1366, 768);
        JoinIT.join(page, "Lena Layout");
        var editor = new EnvironmentEditorPage(page, false)
                .createEmpty()
                .addHost("HV01", "Site1")
                .addHost("HV02", "Site1");
        editor.start();
        assertThat(page.locator("fabric-map")).containsText("HV02");
        assertThat(page.locator(".bench-console")).hasCSS("width", "970px");
        double empty = page.locator("bench-dock").boundingBox().y;
        picture("layout-empty");
        enter("Get-VMHost");
        page.waitForCondition(() -> page.locator("bench-dock").boundingBox().y < empty);
        double top = page.locator("bench-dock").boundingBox().y;

        enter("New-Cluster PROD -Node HV01, HV02; Set-ClusterQuorum -NoWitness; New-VM APP01 -ComputerName HV01");
        assertThat(page.locator("fabric-map")).containsText("APP01");
        assertThat(page.locator("fault-lanes")).hasCount(0);
        Assertions.assertThat(page.locator("bench-dock").boundingBox().y).isEqualTo(top);
        page.getByLabel("Height of the console").press("Home");

        editor.press("Edit environment");
        editor.press("Remove host HV02");
        editor.press("Start environment");
        assertThat(editor.button("Start and run commands")).isFocused();
        picture("replay-offer");
        page.keyboard().press("Enter");
        assertThat(page.getByLabel("Failed commands")).containsText("HV02");
        Assertions.assertThat(Axe.serious(page, "failed commands")).isEmpty();
        page.setViewportSize(390, 768);
        picture("replay-report");
        page.setViewportSize(1366, 768);
        editor.press("Start without commands");
        assertThat(page.getByLabel("Failed commands")).hasCount(0);
        assertThat(page.locator("bench-dock")).hasCSS("height", "170px");
        LabPage.tab(page, "Timeline").click();
        assertThat(page.locator("fault-lanes")).isInViewport();
        assertThat(page.getByLabel("Command line")).isInViewport();
    }

    @Test
    void longCommandsRunningJobsAndTheExamButtonAreInView() {
        page.setViewportSize(1366, 768);
        JoinIT.signUp(page, "Ava Azure");
        open("/?lab=fail-over-to-azure&mode=guided");
        assertThat(page.locator(".run .unbroken").first()).isVisible();
        Assertions.assertThat(page.locator(".run .unbroken:not(:has-text('/'))")
                        .evaluateAll(
                                "names => names.filter(name => name.offsetHeight > 20).map(name => name.textContent)"))
                .isEqualTo(List.of());
        picture("layout-long-commands");
        JoinIT.button(page, "New recovery plan…").click();
        JoinIT.button(page, "Create").click();
        assertThat(page.locator(".plan")).isVisible();
        page.locator(".replica-pane").evaluate("pane => pane.scrollTo(0, 0)");
        enter("Start-AzRecoveryServicesAsrTestFailoverJob -Direction PrimaryToRecovery"
                + " -RecoveryPlan (Get-AzRecoveryServicesAsrRecoveryPlan)");
        assertThat(page.locator(".plan [aria-current]")).isInViewport();
        assertThat(page.locator("time-controls .next")).isVisible();
        picture("layout-job");

        page.setViewportSize(1280, 600);
        open("/?lab=replica-is-red&mode=exam");
        assertThat(JoinIT.button(page, "Start exam"))
                .isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(1));
        picture("layout-exam");
    }

    private void enter(String command) {
        page.locator("command-line textarea").fill(command);
        page.keyboard().press("Enter");
    }
}
