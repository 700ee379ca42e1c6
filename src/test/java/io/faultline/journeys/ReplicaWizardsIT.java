package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.MouseButton;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Replicates to a cluster, answers confirmations and fails over in both directions with the mouse.
class ReplicaWizardsIT extends Journey {
    private static final String BLUEPRINT = """
            sites: [Lyon, Turin]
            cluster:
              nodes: [{ name: HV11, site: Turin }, { name: HV12, site: Turin }]
              witness: { kind: cloud, name: witness1 }
            hosts: [{ name: HV01, site: Lyon, replicaServer: yes }]
            storage:
              - { name: SAN1, volumes: [CSV1] }
            vms:
              - { name: ERP01, on: HV01, disk: 1GB, changeRate: 10KB/s }
            """;

    @Test
    void aVmIsReplicatedToABrokerAndFailsOverAndBack(@TempDir Path folder) throws IOException {
        JoinIT.joinAndStartTemplate(page, "Wanda Wizard", "A second site");
        page.waitForURL(Pattern.compile("/bench/\\d+$"));
        answerConfirmations();
        String first = page.url();
        page.waitForFileChooser(() -> press("Open blueprint file…"))
                .setFiles(Files.writeString(folder.resolve("replica.yaml"), BLUEPRINT));
        page.waitForURL(url -> !url.equals(first));

        press("Cluster…");
        Menus.click(page, "Configure Replica Broker");
        finish("Finish");
        page.getByLabel(Pattern.compile("^Hyper-V Replica Broker BROKER1, Running"))
                .click(new Locator.ClickOptions().setButton(MouseButton.RIGHT));
        Menus.click(page, "Replication Settings");
        page.getByLabel("Enable as a Replica server").check();
        page.getByLabel("Use Kerberos (HTTP)").check();
        page.locator(".form-panel").getByLabel("HV01.contoso.com").check();
        choose("Location of replica files", "CSV1");
        checkPage("replica-server", "Primary servers");
        finish("OK");

        press("List");
        enableReplication();
        assertThat(console()).containsText("Error: The operation timed out. (0x00002EE2)");
        assertThat(console()).containsText("blocks the Hyper-V Replica listener");
        picture("replica-firewall-closed");
        showTable("Nodes");
        for (String node : List.of("HV11", "HV12")) {
            select(node, "Firewall Rules");
            page.getByLabel("Hyper-V Replica HTTP Listener").check();
            checkPage("replica-firewall", "Enabled inbound rules");
            finish("OK");
            assertThat(console()).containsText("-CimSession " + node);
        }
        showTable("Roles");
        enableReplication();
        LabPage.runAt(page, 60);
        runAndWait(
                "Start-Sleep 120; 'State: ' + (Get-VMReplication ERP01 -ComputerName HV01).State",
                "State: Replicating");
        runAndWait(
                "Stop-VM ERP01 -ComputerName HV01 -Force; 'Primary: ' + (Get-VM ERP01 -ComputerName HV01).State",
                "Primary: Off");
        select("ERP01", "Planned Failover");
        page.getByLabel("Reverse the replication direction").check();
        checkPage("replica-planned-failover", "No data is lost");
        finish("Fail Over");
        runAndWait("'Mode: ' + (Get-VMReplication ERP01 -ComputerName HV01).Mode", "Mode: Replica");

        press("Inject fault");
        Menus.click(page, "Site Turin", "Site failure");
        checkPage("site-failure", "HV11 and HV12");
        finish("Cut power to Turin");
        assertThat(console()).containsText("Invoke-Fault -Site Turin");
        select("ERP01", "Failover");
        finish("Fail Over");
        runAndWait("Start-Sleep 30; 'In Lyon: ' + (Get-VM ERP01 -ComputerName HV01).State", "In Lyon: Running");
        picture("replica-broker-role");
    }

    private void showTable(String name) {
        page.getByRole(AriaRole.TAB, new Page.GetByRoleOptions().setName(name)).click();
    }

    private void enableReplication() {
        select("ERP01", "Enable Replication");
        choose("Replica server", "BROKER1");
        checkPage("replica-enable", "BROKER1");
        finish("Finish");
    }

    private void choose(String field, String option) {
        page.locator("vaadin-select", new Page.LocatorOptions().setHasText(field))
                .locator("vaadin-select-value-button")
                .click();
        page.getByRole(AriaRole.OPTION, new Page.GetByRoleOptions().setName(option))
                .click();
    }

    private void answerConfirmations() {
        Locator question = page.getByRole(AriaRole.GROUP, new Page.GetByRoleOptions().setName("Confirm the command"));
        runAndWait("Stop-VM DC01 -TurnOff -Confirm; Stop-VM DC02 -TurnOff -Confirm", "[Y] Yes");
        assertThat(question).containsText("DC01");
        picture("confirmation");
        JoinIT.button(page, "No").dblclick();
        assertThat(question).containsText("DC02");
        press("Yes");
        assertThat(question).hasCount(0);
        runAndWait("\"$((Get-VM DC01).State)/$((Get-VM DC02).State)\"", "Running/Off");
    }

    private void checkPage(String name, String text) {
        assertThat(page.locator(".form-panel")).containsText(text);
        picture(name);
        Assertions.assertThat(Axe.serious(page, name)).isEmpty();
    }

    private void select(String role, String item) {
        page.locator(".list-page")
                .getByLabel("Actions for " + role, new Locator.GetByLabelOptions().setExact(true))
                .click();
        Menus.click(page, item);
    }

    private void finish(String button) {
        press(button);
        assertThat(page.locator(".form-panel")).hasCount(0);
    }

    private void press(String button) {
        JoinIT.button(page, button).click();
    }

    private void runAndWait(String line, String output) {
        page.getByLabel("Command line").fill(line);
        page.getByLabel("Command line").press("Enter");
        assertThat(console()).containsText(output);
    }

    private Locator console() {
        return page.locator("command-line");
    }
}
