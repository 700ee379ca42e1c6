package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// Changing the hardware of a sandbox without rebuilding what was configured in it.
class EditedEnvironmentFlowTest extends AbstractBrowserlessFlow {
    EditedEnvironmentFlowTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void aClusterBuiltWithWizardsSurvivesTwoEdits() {
        SimulatedBrowser learner = startTwoHosts("Gina Grow");
        wizard(learner, "Create Cluster")
                .selectOption("HV01")
                .selectOption("HV02")
                .press("Next")
                .fill("Cluster name", "CLU1")
                .press("Finish");
        awaitText(learner, "command-line", "New-Cluster");
        wizard(learner, "Configure Quorum")
                .press("Next")
                .fill("File share path", "\\\\FS1\\Witness")
                .press("Finish");
        awaitText(learner, "command-line", "Set-ClusterQuorum");
        wizard(learner, "Enable Storage Spaces Direct").press("Enable");
        awaitText(learner, "command-line", "Enable-Cluster");
        wizard(learner, "New Volume").press("Create");
        awaitText(learner, "command-line", "New-Volume");
        awaitText(learner, "fabric-map", "Volume1");
        wizard(learner, "New Virtual Machine")
                .fill("Name", "APP01")
                .selectOption("Volume1")
                .press("Finish");
        awaitText(learner, "command-line", "New-VM");
        String first = learner.path();

        learner.press("Edit environment")
                .press("Add site")
                .press("Add")
                .press("Add host")
                .press("Add")
                .press("Start environment");
        assertThat(learner.attributes(".replay-dialog a", "href")).containsExactly(first);
        awaitText(learner.press("Start and run commands"), ".bench-head", ", sandbox 2");
        awaitText(learner, "fabric-map", "HV03", "Volume1", "APP01", "witness");
        awaitText(learner.enterCommand("New-VM APP02 -ComputerName HV03"), "command-line", "APP02");

        learner.press("Edit environment").press("Add network").press("Add");
        learner.open(learner.path()).press("Start environment");
        awaitText(learner, ".replay-dialog a", ", sandbox 2");
        awaitText(learner.press("Start and run commands"), ".bench-head", ", sandbox 3");
        awaitText(learner, "fabric-map", "Volume1", "APP01", "APP02", "witness");

        awaitText(learner.open(first), "fabric-map", "APP01");
        assertThat(learner.text()).doesNotContain("HV03");
    }

    @Test
    void commandsForARemovedHostAreReportedBeforeASandboxIsCreated() {
        SimulatedBrowser learner = startTwoHosts("Rita Remove")
                .enterCommand("New-VM KEPT -ComputerName HV01 -MemoryStartupBytes 900GB")
                .enterCommand("Start-VM KEPT -ComputerName HV01")
                .enterCommand("New-VM LOST -ComputerName HV02");
        awaitText(learner, "fabric-map", "LOST");
        awaitText(learner, "command-line", "LOST");

        learner.press("Edit environment")
                .press("Remove host HV02")
                .press("Start environment")
                .press("Start and run commands");
        awaitText(learner, ".replay-dialog li", "LOST", "HV02");
        assertThat(learner.text()).contains("1 command succeeded and 1 failed. Skipped: 1");

        learner.press("Back to editor").press("Start environment").press("Start and run commands");
        awaitText(learner, ".replay-dialog li", "LOST");
        awaitText(learner.press("Start anyway"), ".bench-head", ", sandbox 2");
        awaitText(learner, "fabric-map", "KEPT");

        learner.press("Edit environment")
                .press("Add host")
                .press("Add")
                .press("Start environment")
                .press("Start without commands");
        awaitText(learner, "fabric-map", "HV02");
        assertThat(learner.text()).doesNotContain("KEPT");
    }

    @Test
    void commandsDoNotGoToAClusterThatWasAddedInTheEditor() {
        SimulatedBrowser learner = startTwoHosts("Carl Cluster")
                .enterCommand("New-Cluster PROD -Node HV01, HV02; Set-ClusterQuorum -NoWitness; 6 * 707");
        awaitText(learner, "command-line", "4242");

        learner.press("Edit environment")
                .press("Add cluster")
                .press("Add")
                .press("Start environment")
                .press("Start and run commands");

        awaitText(learner, ".replay-dialog ol", "Set-ClusterQuorum", "cluster name 'PROD'");
    }

    @Test
    void selectingAnySpeedResumesTheClock() {
        SimulatedBrowser learner = startTwoHosts("Paula Pace");
        for (int pace : List.of(1, 60, 60)) {
            awaitText(learner.send("time-controls", "fl-play", Map.of("playing", false)), "time-controls", "Paused");
            awaitText(learner.send("time-controls", "fl-pace", Map.of("pace", pace)), "time-controls", "Running");
        }
    }

    private SimulatedBrowser startTwoHosts(String name) {
        SimulatedBrowser learner = newLearner(name)
                .open("/environments")
                .press("New empty environment")
                .press("Add host")
                .press("Add")
                .press("Add host")
                .press("Add")
                .press("Start environment");
        awaitText(learner, "fabric-map", "HV02");
        return learner;
    }

    private static SimulatedBrowser wizard(SimulatedBrowser learner, String name) {
        return learner.press("Cluster…").selectMenuItem(name);
    }

    private static void awaitText(SimulatedBrowser learner, String selector, String... parts) {
        learner.await(() ->
                assertThat(learner.texts(selector)).singleElement().asString().contains(parts));
    }
}
