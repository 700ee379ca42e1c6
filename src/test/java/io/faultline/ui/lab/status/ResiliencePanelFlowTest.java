package io.faultline.ui.lab.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Blueprints;
import io.faultline.kernel.SimTime;
import io.faultline.ui.flows.AbstractBrowserlessFlow;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.lab.BenchScreen;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.sandbox.Prepared;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// The panel beside a sandbox, and what a lab gets of it.
@NullMarked
class ResiliencePanelFlowTest extends AbstractBrowserlessFlow {
    private static final String THREE_NODES = """
            defaults: { host: { memory: 48GB } }
            cluster: { name: CLU1, nodes: [HV01, HV02, HV03], witness: { kind: cloud, name: w1 } }
            storage: [{ name: SAN1, volumes: [{ name: CSV1, size: 4TB }] }]
            vms:
              - { name: SQL01, on: HV01, memory: 32GB }
              - { name: APP01, on: HV02, memory: 24GB }
            """;
    private static final String REPLICATED = """
            hosts: [{ name: HV01, site: Lyon }, { name: HV02, site: Turin }]
            sites: [Lyon, Turin]
            vms: [{ name: SQL01, on: HV01, changeRate: 1MB/s, replication: { to: HV02, interval: 30s } }]
            """;

    private final Workbench workbench;

    ResiliencePanelFlowTest(ApplicationContext beans) {
        super(beans);
        workbench = beans.getBean(Workbench.class);
    }

    private SimulatedBrowser sandbox(String blueprint) {
        SimulatedBrowser browser = newLearner("Sandy").open("/?free");
        AttemptId id = browser.onView(
                        BenchScreen.class,
                        _ -> workbench.open(new Prepared("Test", blueprint, List.of(), SimTime.ZERO)))
                .join();
        return settled(browser.open("/bench/" + id));
    }

    private static SimulatedBrowser settled(SimulatedBrowser browser) {
        return browser.await(
                () -> assertThat(browser.attributes(".resilience", "aria-busy")).containsExactly("false"));
    }

    private static SimulatedBrowser awaitRow(SimulatedBrowser browser, int index, String... parts) {
        return settled(browser.await(() -> assertThat(browser.texts(".resilience-row"))
                .element(index)
                .asString()
                .contains(parts)));
    }

    @Test
    void theRowsFollowAPausedNodeAndItsFix() {
        SimulatedBrowser browser = awaitRow(sandbox(THREE_NODES), 1, "Host failure", "Covered", "RTO");
        assertThat(browser.texts(".resilience-row")).hasSize(8);

        awaitRow(
                browser.enterCommand("Suspend-ClusterNode HV03"),
                1,
                "Changed",
                "Not covered",
                "stays off",
                "HV03 is paused");
        assertThat(browser.texts(".resilience-row").get(5)).doesNotContain("Changed");

        browser.press("Resume HV03… (host failure)");
        assertThat(browser.texts(".asked-line")).singleElement().asString().contains("Resume-ClusterNode", "HV03");
        awaitRow(browser.press("Run"), 1, "Changed", "Covered");
    }

    @Test
    void aLocalDiskAndAMissingSwitchLeadToTheirWizards() {
        SimulatedBrowser browser = sandbox("""
                cluster:
                  name: CLU1
                  witness: { kind: cloud, name: w1 }
                  nodes: [{ name: HV01, switches: [LAN, DMZ] }, { name: HV02, switches: [LAN] }]
                storage: [{ name: SAN1, volumes: [CSV1] }, { name: Local, host: HV01, volumes: [D] }]
                vms:
                  - { name: ERP01, on: HV01, switch: LAN, volume: D }
                  - { name: WEB01, on: HV01, switch: DMZ, volume: CSV1 }
                  - { name: APP01, on: HV01, switch: LAN, volume: CSV1, iso: 'C:\\os.iso' }
                """);

        awaitRow(
                browser,
                1,
                "Not covered",
                "Move the storage of ERP01…",
                "Create the switch DMZ on HV02…",
                "Eject the ISO file of APP01…");
        assertThat(browser.press("Create the switch DMZ on HV02… (host failure)")
                        .text())
                .contains("New-VMSwitch -Name DMZ");
    }

    @Test
    void aStorageMoveThatIsUnderWayIsNotOfferedAgain() {
        SimulatedBrowser browser = awaitRow(sandbox("""
                cluster: { name: CLU1, witness: { kind: cloud, name: w1 }, nodes: [HV01, HV02] }
                storage: [{ name: SAN1, volumes: [CSV1] }, { name: Local, host: HV01, volumes: [D] }]
                vms: [{ name: ERP01, on: HV01, volume: D }]
                """), 1, "Move the storage of ERP01…");

        browser.press("Move the storage of ERP01… (host failure)")
                .press("Move storage")
                .await(() -> assertThat(browser.texts(".resilience-progress").getFirst())
                        .contains("select Play"));

        assertThat(settled(browser).texts(".resilience-row").get(1)).doesNotContain("Move the storage");
    }

    @Test
    void showMePlaysAManualFailoverAndOneClickTakesItBack() {
        SimulatedBrowser browser =
                awaitRow(sandbox(REPLICATED), 4, "Site failure", "Covered (manual)", "Hyper-V Replica");

        browser.press("Show me (site failure)")
                .await(() -> assertThat(browser.text()).contains("Fail over (after 15 min)"))
                .press("Fail over (after 15 min)")
                .await(() -> assertThat(browser.texts(".show-me tbody tr")).hasSize(3));

        List<String> cells = browser.texts(".show-me td");
        assertThat(browser.texts(".show-me").getFirst()).doesNotContain("differs");
        assertThat(cells).filteredOn(cell -> cell.startsWith("15 min")).hasSize(2);

        browser.press("Take back")
                .await(() -> assertThat(browser.texts(".show-me")).isEmpty());
        awaitRow(browser, 4, "Covered (manual)");
        assertThat(browser.text()).doesNotContain("Invoke-Fault -Site", "Start-VMFailover");
    }

    @Test
    void pausedReplicationPutsOnlyTheRowsAtRiskThatRelyOnIt() {
        SimulatedBrowser browser = sandbox(REPLICATED).enterCommand("Suspend-VMReplication SQL01 -ComputerName HV01");

        awaitRow(browser, 4, "Changed", "Resume the replication of SQL01…");
        assertThat(browser.texts(".resilience-row").get(4)).doesNotContain("Covered");
        assertThat(browser.texts(".resilience-row").get(3)).doesNotContain("Changed");
    }

    @Test
    void theAdvisorGetsTheHostsAndVmsAndReusesItsWorkshop() {
        SimulatedBrowser browser = sandbox(Blueprints.text("four-nodes-san"));
        String sandbox = browser.path();

        browser.press("Open in the advisor")
                .await(() -> assertThat(browser.text()).contains("4 hosts of 96 GB, 10 VMs"));
        String workshop = browser.path().replace("/today", "");

        settled(browser.open(sandbox))
                .press("See options (site failure)")
                .await(() -> assertThat(browser.text()).contains("all 3 requirements"));
        assertThat(browser.path()).isEqualTo(workshop + "/options");
    }

    @Test
    void aLargeEnvironmentIsSimulatedOnRequest() {
        String vms = IntStream.rangeClosed(0, StatusUpdater.MOST_VMS_SIMULATED)
                .mapToObj(vm -> "  - { name: VM" + vm + ", on: HV0" + (1 + vm % 3) + ", memory: 256MB, disk: 10GB }\n")
                .collect(Collectors.joining());
        SimulatedBrowser browser = sandbox(THREE_NODES.substring(0, THREE_NODES.indexOf("  - { name: SQL01")) + vms);
        assertThat(browser.texts(".resilience-row").get(1)).contains("Covered (calculated)");

        awaitRow(browser.press("Simulate the failures"), 1, "Simulated: If HV0");
        assertThat(browser.texts(".resilience-row").get(1)).doesNotContain("calculated");
    }

    private SimulatedBrowser openInLab(String lab) {
        SimulatedBrowser browser = newLearner("Lab").open("/?lab=" + lab);
        browser.await(
                () -> assertThat(browser.texts(".lab-progress").getFirst()).isNotEmpty());
        assertThat(browser.texts(".resilience")).isEmpty();
        return settled(browser.press("Menu").press("What would it survive?"));
    }

    @Test
    void aLabGetsTheVerdictsWithoutActionsOrAdvice() {
        assertThat(openInLab("build-for-site-failure").texts(".resilience").getFirst())
                .contains("Host failure")
                .doesNotContain("Show me", "Policy", "would cover", "See options", "Open in the advisor");
    }

    @Test
    void anOpenQuestionWithholdsAllVerdicts() {
        SimulatedBrowser browser = openInLab("patch-a-host-without-downtime");

        assertThat(browser.texts(".resilience-row")).isEmpty();
        assertThat(browser.texts(".resilience").getFirst()).contains("open question");
    }
}
