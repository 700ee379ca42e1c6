package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.workbench.Workbench;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// Replicates a VM to a cluster and fails it over in both directions, with the menus and wizards of a sandbox.
class ReplicaWizardsFlowTest extends AbstractBrowserlessFlow {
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

    private final SimulatedBrowser learner;
    private int finishedWizards;

    ReplicaWizardsFlowTest(ApplicationContext beans) {
        super(beans);
        learner = newLearner("Wanda Wizard");
        var sandbox =
                learner.onView(Object.class, _ -> beans.getBean(Workbench.class).openFile("replica.yaml", BLUEPRINT));
        learner.open("/bench/" + sandbox.join().id());
    }

    @Test
    void aVmIsReplicatedToABrokerAndFailsOverAndBack() {
        awaitText("fabric-map", "ERP01");
        learner.send("time-controls", "fl-pace", Map.of("pace", 60));
        configureBroker();

        enableReplication();
        awaitText("command-line", "Error: The operation timed out. (0x00002EE2)");
        awaitText("command-line", "blocks the Hyper-V Replica listener");
        for (String node : List.of("HV11", "HV12")) {
            openWizard("host", node, "Firewall Rules").selectOption("Hyper-V Replica HTTP Listener (TCP-In)");
            awaitText(".form-panel", "Enabled inbound rules");
            finish("OK", "-CimSession " + node);
        }
        enableReplication();
        run("Start-Sleep 120; 'State: ' + (Get-VMReplication ERP01 -ComputerName HV01).State", "State: Replicating");

        run(
                "Stop-VM ERP01 -ComputerName HV01 -Force; 'Primary: ' + (Get-VM ERP01 -ComputerName HV01).State",
                "Primary: Off");
        openWizard("vm", "ERP01", "Planned Failover").selectOption("Reverse the replication direction after failover");
        awaitText(".form-panel", "No data is lost");
        finish("Fail Over", "Start-VMFailover");
        run("'Mode: ' + (Get-VMReplication ERP01 -ComputerName HV01).Mode", "Mode: Replica");

        learner.press("Inject fault").selectMenuItem("Site Turin", "Site failure");
        awaitText(".form-panel", "HV11 and HV12");
        finish("Cut power to Turin", "Invoke-Fault -Site Turin");
        openWizard("vm", "ERP01", "Failover");
        finish("Fail Over", "Start-VMFailover");
        run("Start-Sleep 30; 'In Lyon: ' + (Get-VM ERP01 -ComputerName HV01).State", "In Lyon: Running");
    }

    private void configureBroker() {
        learner.press("Cluster…").selectMenuItem("Configure Replica Broker");
        finish("Finish", "VMReplicaBroker");
        awaitText("fabric-map", "BROKER1");
        openWizard("broker", "BROKER1", "Replication Settings")
                .selectOption("Enable as a Replica server")
                .selectOption("Use Kerberos (HTTP)")
                .selectOption("HV01.contoso.com")
                .selectListItem("Location of replica files", "CSV1");
        awaitText(".form-panel", "Primary servers");
        finish("OK", "Set-VMReplicationServer");
    }

    private void enableReplication() {
        openWizard("vm", "ERP01", "Enable Replication").selectListItem("Replica server", "BROKER1");
        awaitText(".form-panel", "BROKER1");
        finish("Finish", "Enable-VMReplication");
    }

    private SimulatedBrowser openWizard(String kind, String name, String item) {
        return learner.send("fabric-map", "fl-menu", Map.of("kind", kind, "name", name, "x", 0, "y", 0))
                .selectMenuItem(item);
    }

    /// Finishes the wizard, and waits until all of its commands have run.
    private void finish(String button, String command) {
        assertThat(learner.press(button).texts(".form-panel")).isEmpty();
        awaitText("command-line", command);
        finishedWizards++;
        run("'Wizard ' + " + finishedWizards, "Wizard " + finishedWizards);
    }

    private void run(String line, String output) {
        learner.enterCommand(line);
        awaitText("command-line", output);
    }

    private void awaitText(String selector, String text) {
        learner.await(() ->
                assertThat(learner.texts(selector)).singleElement().asString().contains(text));
    }
}
