package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import io.faultline.advisor.Scenario;
import io.faultline.planning.workshop.link.ScenarioLink;
import io.faultline.ui.advisor.AnswerFixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// The four steps of the Advisor in a browser. [InterruptedWorkshop] takes them as a workshop.
@NullMarked
class DesignFlowIT extends Journey {

    @Test
    void aQuestionIsAnsweredByKeyboardAndKeptInTheAddress() {
        var flow = new DesignFlowPage(page);
        Hands keys = Hands.byKeys(page);
        open("/advisor");
        flow.assertStep("Requirements");
        flow.checkbox("Host failure").press("Space");
        assertThat(page.locator(".answer-card h2:visible")).hasText("Use Failover Clustering");
        PageLayout.checkAdvisor(page, "first-answer");
        keys.fill(flow.field("Host failure RTO"), "10");
        keys.act(flow.button("Describe environment"));
        keys.fill(flow.field("Hosts at the primary site"), "3");
        keys.act(page.locator("#sharedStorage button").first());
        assertThat(page.locator(".environment-panel .recommendation")).containsText("Cluster on shared storage");
        picture("environment-panel");
        assertEquals(List.of(), Axe.seriousInBothThemes(page, "environment"));
        keys.act(flow.button("Close"));
        assertThat(page.locator(".flow:not(.outdated)")).containsText("Cluster on shared storage");
        keys.act(page.locator(".flow-footer .primary"));
        flow.assertStep("Options");
        page.locator(".flow-footer vaadin-select-value-button").press("Enter");
        page.getByRole(AriaRole.OPTION, new Page.GetByRoleOptions().setName("Storage failure"))
                .press("Enter");
        assertThat(page).hasURL(Pattern.compile("f=STORAGE"));

        page.goBack();
        flow.button("Describe environment").click();
        flow.field("Number of VMs").fill("20");
        flow.button("Close").click();
        flow.goTo("Options");
        flow.awaitSimulation();
        page.reload();
        assertThat(flow.button("Storage failure")).hasAttribute("aria-pressed", "true");
        flow.button("Share").click();
        var other = new DesignFlowPage(anotherVisitor());
        other.page().navigate(flow.field("Link to this scenario").inputValue());
        other.goTo("Requirements");
        assertThat(other.page().locator(".requirements-environment")).containsText("3 hosts, 20 VMs");
        assertThat(other.field("Host failure RTO")).hasValue("10");
    }

    @Test
    void projectorModeEnlargesEachStepWithTheWindow() {
        var flow = new DesignFlowPage(page);
        open("/advisor?case=site-disaster");
        flow.toggleProjectorMode();
        for (String step : DesignFlowPage.STEPS) {
            flow.goTo(step);
            flow.awaitSimulation();
            checkLayout(step, 1280, 720, "16px");
            checkLayout(step, 1440, 900, "18px");
            checkLayout(step, 1600, 900, "20px");
            checkLayout(step, 1920, 1080, "20px");
        }
        flow.toggleProjectorMode();
        checkLayout("normal mode", 1920, 1080, "16px");
    }

    @Test
    void threePricedDesignsFitWithAnOpenQuestionAndACheaperDesign() {
        var flow = new DesignFlowPage(page);
        open("/advisor?step=options&s=" + ScenarioLink.of(AnswerFixture.scenario("""
                needs: { plannedHostMaintenance: yes, unplannedHostFailure: { rto: 10m },
                  siteDisaster: { rpo: 15m, rto: 4h } }
                have: { vmCount: 12, vcpus: 300, vmMemory: 700GB, vmStorage: 32TB, writes: 20MB/s, secondSite: no,
                  sharedStorage: yes, azure: yes, domain: yes }
                target: { strategy: replace, compare: [stretchCluster] }
                prices: { currency: EUR, host: 18500, datacenterCorePack: 770, standardCorePack: 130,
                  networkSwitch: 4500, sharedStoragePerTb: 200, secondSite: 900, wanLink: 450 }""")));
        flow.button("Price list").click();
        flow.field("Unit price: Azure Site Recovery").fill("23");
        flow.field("Unit price: Azure storage and compute").fill("2500");
        flow.button("Close").click();
        assertThat(page.locator(".options-remarks")).containsText("Compared with");
        assertThat(page.locator(".option-header")).hasCount(3);
        flow.awaitSimulation();
        checkLayout("normal mode", 1440, 900, "16px");
        checkLayout("normal mode", 1280, 720, "16px");
        picture("options-three-designs");
        assertEquals(List.of(), Axe.seriousInBothThemes(page, "three designs"));

        flow.toggleProjectorMode();
        for (String step : List.of("Requirements", "Options")) {
            flow.goTo(step);
            checkLayout(step, 1600, 900, "20px");
            checkLayout(step, 1280, 720, "16px");
        }

        page.getByText(Pattern.compile("^Other options \\(")).press("Enter");
        flow.button("Assess: Cluster with Storage Replica").press("Enter");
        assertThat(flow.button("Select: Cluster with Storage Replica")).isFocused();
    }

    @Test
    void todayAndThreeDesignsFitAProjectorAndBecomeAListOnAPhone() {
        var flow = new DesignFlowPage(page);
        open("/advisor?step=options&s=" + ScenarioLink.of(AnswerFixture.scenario("""
                needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 15m, rto: 4h } }
                have: { hosts: 4, hostMemory: 256GB, oneCluster: yes, sharedStorage: yes, witness: yes, vmCount: 52,
                        vmMemory: 800GB, vmStorage: 8TB, writes: 10MB/s, secondSite: no, azure: yes }
                target: { compare: [stretchCluster] }""")));
        flow.awaitSimulation();
        assertThat(page.locator(".option-header")).hasCount(4);
        assertThat(page.locator(".is-pictured .is-today")).containsText("52 VMs stay off");
        PageLayout.checkAdvisor(page, "options-with-today");
    }

    private void checkLayout(String where, int width, int height, String fontSize) {
        PageLayout.checkAdvisor(page, where, width, height);
        assertThat(page.locator(".flow")).hasCSS("font-size", fontSize);
    }

    @Test
    void aLargeScenarioFileSurvivesAReloadAndANewScenarioIsEmpty() throws IOException {
        var flow = new DesignFlowPage(page);
        String yaml = new Random(200)
                .longs(200, 0, 1L << 60)
                .mapToObj(number -> "- { name: app-" + Long.toString(number, 36) + ", memory: 4GB }\n")
                .collect(Collectors.joining(
                        "", "format: faultline/scenario/1\nneeds: { siteDisaster: yes }\nworkloads:\n", ""));
        open("/advisor?edit");
        flow.checkbox("Host failure").check();
        flow.button("File").click();
        flow.link("New scenario").click();
        assertThat(flow.checkbox("Host failure")).not().isChecked();

        flow.button("File").click();
        page.waitForFileChooser(() -> flow.button("Open scenario file").press("Enter"))
                .setFiles(new FilePayload("site.yaml", "text/plain", yaml.getBytes(StandardCharsets.UTF_16)));
        assertThat(flow.checkbox("Site failure")).isChecked();
        page.reload();
        flow.button("File").click();
        Path saved = page.waitForDownload(() -> flow.link("Save scenario file").click())
                .path();
        assertEquals(Scenario.of("opened", yaml), Scenario.of("saved", Files.readString(saved)));
    }
}
