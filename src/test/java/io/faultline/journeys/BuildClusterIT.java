package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import io.faultline.blueprint.edit.EnvironmentDocument;
import io.faultline.blueprint.edit.ItemKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;

/// The keyboard operation and accessibility of the wizards that lead from three hosts to the failover of a VM on S2D.
class BuildClusterIT extends Journey {
    /// A busy browser draws frames before it runs timers, such as the one that starts a dialog's focus trap.
    private static final String HOLD_TIMERS = """
            () => {
              const original = window.setTimeout, held = [];
              window.setTimeout = (...args) => args.length === 1 ? -held.push(args[0]) : original(...args);
              window.releaseTimers = () => {
                window.setTimeout = original;
                held.forEach(callback => callback());
              };
            }""";

    private final List<String> accessibilityFindings = new ArrayList<>();

    @Test
    void aClusterIsBuiltAndItsVmFailsOverByKeyboard() {
        page.setViewportSize(1366, 768);
        openThreeHosts();
        buildCluster();
        createVm();
        replicate();
        failOver();
        Assertions.assertThat(accessibilityFindings).isEmpty();
    }

    private void openThreeHosts() {
        EnvironmentDocument document = EnvironmentDocument.empty();
        for (ItemKind kind : List.of(ItemKind.HOST, ItemKind.HOST, ItemKind.SITE, ItemKind.HOST, ItemKind.WAN_LINK)) {
            document = document.with(document.newItem(kind), Map.of());
        }
        JoinIT.joinAndOpen(page, "Kim Builder", "free");
        page.waitForFileChooser(
                        () -> JoinIT.button(page, "Open blueprint file…").click())
                .setFiles(new FilePayload(
                        "hosts.yaml", "application/yaml", document.yaml().getBytes(StandardCharsets.UTF_8)));
        assertThat(mapItem("^Host HV03, .*in Site2")).isVisible();
    }

    private void buildCluster() {
        openFromButton("Cluster…", "Create Cluster");
        check(field("servers").getByLabel("HV01"));
        check(field("servers").getByLabel("HV02"));
        inspect("wizard-create-cluster");
        next("name");
        enter("name", "My cluster");
        assertThat(field("name")).containsText("not a valid computer name");
        enter("name", "PROD");
        finish("Finish", "New-Cluster -Name PROD -Node HV01,HV02");

        openFromButton("Cluster…", "Configure Quorum");
        inspect("wizard-quorum");
        next("share");
        enter("share", "\\\\FS1\\Witness");
        finish("Finish", "Set-ClusterQuorum -FileShareWitness");
        assertThat(mapItem("^Witness .*vote 1")).isVisible();

        openFromButton("Cluster…", "Enable Storage Spaces Direct");
        finish("Enable", "Enable-ClusterStorageSpacesDirect");
        openFromButton("Cluster…", "New Volume");
        enter("size", "2 TB");
        finish("Create", "-Size 2TB");
        assertThat(mapItem("^Volume Volume1, Online")).isVisible();
    }

    private void createVm() {
        openFromButton("Cluster…", "New Virtual Machine");
        enter("name", "APP01");
        choose("location", "Volume1");
        inspect("wizard-new-vm");
        next("memory");
        enter("memory", "4 GB");
        next("switch");
        next("disk");
        enter("diskSize", "1 GB");
        next("start");
        check(field("start").locator("input"));
        finish("Finish", "Start-VM -Name APP01");
        assertThat(mapItem("^VM APP01, .*4 GB, on HV01")).isVisible();

        openSettingsWithLateFocusTrap();
        press("Clustered Role");
        check(field("preferred").getByLabel("HV01"));
        inspect("wizard-vm-settings");
        finish("Apply", "Set-ClusterOwnerNode -Group APP01 -Owners HV01");
    }

    /// The first page of a running VM's settings has no input, so its title takes the focus.
    private void openSettingsWithLateFocusTrap() {
        page.evaluate(HOLD_TIMERS);
        openFromMap(0, true, "Settings");
        page.evaluate("releaseTimers()");
        assertThat(page.locator(".form-page-title")).isFocused();
    }

    private void replicate() {
        openFromButton("Cluster…", "Configure Replica Broker");
        finish("Finish", "VMReplicaBroker");
        mapItem("^Hyper-V Replica Broker BROKER1, Running").press("Shift+F10");
        assertThat(Menus.item(page, "Replication Settings")).isVisible();
        page.keyboard().press("Escape");
        openFromMap(2, false, "Replication Settings");
        check(field("enabled").locator("input"));
        check(field("kerberos").locator("input"));

        check(field("primaries").getByLabel("BROKER1"));
        selectFirst("storage");
        inspect("replica-server");
        finish("OK", "Set-VMReplicationServer");
        openFromMap(2, false, "Firewall Rules");
        check(field("http").locator("input"));
        inspect("replica-firewall");
        finish("OK", "Enable-NetFirewallRule");
        openFromMap(0, true, "Enable Replication");
        selectFirst("server");
        inspect("replica-enable");
        finish("Finish", "Start-VMInitialReplication");
        LabPage.runAt(page, 60);
        press("Replica");
        assertThat(page.locator("replica-grounds")).containsText("APP01: last synchronized");
        press("Map");
    }

    private void failOver() {
        openFromButton("Inject fault", "Site failure");
        inspect("site-failure");
        finish("Cut power to Site1", "Invoke-Fault -Site Site1");
        openFromMap(2, true, "Failover…");
        finish("Fail Over", "Start-VMFailover");
        assertThat(mapItem("^VM APP01, .*Running.*on HV03")).isVisible();
        picture("built-and-failed-over");
    }

    private void openFromButton(String button, String item) {
        press(button);
        select(item);
    }

    /// Opens a wizard from the menu of the host at a position on the map, or from that of its first VM.
    private void openFromMap(int position, boolean ofVm, String item) {
        Locator host = mapItem("^Host ").nth(position);
        Locator target = ofVm ? host.getByLabel(Pattern.compile("^VM ")).first() : host;
        page.keyboard().press("Shift+M");
        assertThat(page.locator("fabric-map:focus-within")).isVisible();
        page.keyboard().press("Home");
        for (int i = 0; i < position; i++) {
            page.keyboard().press("ArrowRight");
        }
        // The Hyper-V Replica Broker comes before the VMs.
        int rows = ofVm ? 1 + host.getByLabel(Pattern.compile("Broker")).count() : 0;
        for (int i = 0; i < rows; i++) {
            page.keyboard().press("ArrowDown");
        }
        assertThat(target).isFocused();
        page.keyboard().press("Shift+F10");
        select(item);
    }

    private void select(String item) {
        Menus.press(page, item);
        assertThat(page.locator(".form-panel:is(:focus-within, :not(:has(input)))"))
                .isVisible();
    }

    private void next(String fieldOfNextPage) {
        press("Next");
        assertThat(field(fieldOfNextPage)).isVisible();
    }

    private void enter(String key, String text) {
        Locator input = field(key).locator("input");
        hands().tabTo(input);
        page.keyboard().press("ControlOrMeta+A");
        hands().fill(input, text);
    }

    /// Selects a radio button. The Tab key reaches only the selected one of a group, or else the first.
    private void choose(String key, String label) {
        Locator radios = field(key).getByRole(AriaRole.RADIO);
        Locator wanted = field(key).getByRole(AriaRole.RADIO, new Locator.GetByRoleOptions().setName(label));
        Locator selected = field(key).locator("input:checked");
        check(selected.count() > 0 ? selected : radios.first());
        for (int i = 0; i < radios.count() && !wanted.isChecked(); i++) {
            page.keyboard().press("ArrowDown");
        }
        assertThat(wanted).isChecked();
    }

    /// Selects the option after None in a drop-down list.
    private void selectFirst(String key) {
        Locator value = field(key).locator("vaadin-select-value-button");
        hands().act(value);
        Locator options = page.getByRole(AriaRole.OPTION);
        assertThat(options.first()).isFocused();
        page.keyboard().press("ArrowDown");
        page.keyboard().press("Enter");
        assertThat(value).not().hasText("None");
    }

    private void check(Locator box) {
        hands().tabTo(box);
        page.keyboard().press("Space");
    }

    /// Finishes the wizard, and verifies that the console receives the command that it previewed.
    private void finish(String button, String command) {
        assertThat(page.getByLabel("PowerShell preview")).containsText(command);
        press(button);
        assertThat(page.locator(".form-panel")).hasCount(0);
        assertThat(page.locator("command-line")).containsText(command);
    }

    private void inspect(String name) {
        picture(name);
        accessibilityFindings.addAll(Axe.serious(page, name));
    }

    private void press(String button) {
        hands().act(JoinIT.button(page, button));
    }

    private Hands hands() {
        return Hands.byKeys(page);
    }

    private Locator field(String key) {
        return page.locator("[data-field=" + key + "]");
    }

    private Locator mapItem(String label) {
        return page.locator("fabric-map").getByLabel(Pattern.compile(label));
    }
}
