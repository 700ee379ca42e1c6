package io.faultline.ui.lab.actions;

import static io.faultline.ui.lab.actions.ActionRunner.fill;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Blueprint;
import io.faultline.blueprint.Blueprints;
import io.faultline.fabric.replica.AutomaticResync;
import io.faultline.fabric.replica.ReplicaServer;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationAuthentication;
import io.faultline.fabric.replica.ReplicationSettings;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.vm.Vm;
import io.faultline.testing.Story;
import io.faultline.testing.TwoPlaces;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.form.FormError;
import io.faultline.ui.form.FormValues;
import io.faultline.ui.lab.wizards.CommandWizard;
import io.faultline.ui.lab.words.Things;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Sets up Hyper-V Replica through the menus.
class ReplicaSetupWizardsTest {
    private static final String SETTINGS = "Replication Settings…";
    private static final String ENABLE = "Enable Replication…";
    private static final String FIREWALL = "Firewall Rules…";
    private static final Thing SQL = Things.vm("SQL01");

    private Story story = Story.of(Blueprints.shipped("two-sites-two-clusters").state());
    private ActionRunner menus = new ActionRunner(story);

    private void start(Story next) {
        story = next;
        menus = new ActionRunner(next);
    }

    private void start(String blueprint) {
        start(Story.of(Blueprint.read("test.yaml", blueprint).state()));
    }

    private CommandWizard broker(int cluster) {
        return menus.open(
                ClusterActions.of(story.state(), story.state().clusters().get(cluster)), "Configure Replica Broker…");
    }

    private CommandWizard serverSettings(String host) {
        return menus.open(Things.host(host), SETTINGS);
    }

    private ReplicaServer server(String host) {
        return story.state().replicas().ground().server(story.host(host));
    }

    private Replication replication() {
        return story.state().replicas().get(1);
    }

    private static void assertError(FormValues values, String key, String text) {
        assertThat(values.errors()).isNotEmpty();
        assertThat(values.errors().getFirst().key()).isEqualTo(key);
        assertThat(values.errors().getFirst().message()).contains(text);
    }

    /// Returns the input that enables a Replica server with Kerberos, the given input and its first volume.
    private FormValues enabled(CommandWizard wizard, String... input) {
        FormValues values = fill(wizard, "enabled", "true", "kerberos", "true");
        for (int i = 0; i < input.length; i += 2) {
            values = values.enter(input[i], input[i + 1]);
        }
        var storage = wizard.form().field("storage");
        return values.isVisible(storage)
                ? values.enter("storage", values.options(storage).getFirst().label())
                : values;
    }

    private List<String> enableServer(String host, String... input) {
        CommandWizard wizard = serverSettings(host);
        return menus.finish(wizard, enabled(wizard, input));
    }

    private void openFirewall(String rule, String... hosts) {
        for (String host : hosts) {
            menus.finish(menus.open(Things.host(host), FIREWALL), rule, "true");
        }
    }

    /// Finishes Enable Replication for SQL01, and returns the errors.
    private List<String> tryToReplicateTo(String server) {
        CommandWizard wizard = menus.open(SQL, ENABLE);
        FormValues values = fill(wizard, "server", server);
        assertThat(values.errors()).isEmpty();
        return menus.run(menus.lines(wizard, values), wizard.asScript());
    }

    @Test
    void replicationSettingsStartWithTheCurrentSettingsAndLeaveTheFirewallAlone() {
        CommandWizard wizard = serverSettings("TU09");
        assertThat(menus.lines(wizard, wizard.defaults())).isEmpty();
        assertError(fill(wizard, "enabled", "true"), "kerberos", "at least one");
        assertError(
                fill(wizard, "enabled", "true", "kerberos", "true", "primaries", "LY01.contoso.com"),
                "storage",
                "Select where");

        assertThat(menus.finish(wizard, "enabled", "true", "kerberos", "true"))
                .singleElement()
                .asString()
                .startsWith("Set-VMReplicationServer");

        assertThat(server("TU09").enabled()).isTrue();
        assertThat(server("TU09").anyServer()).isFalse();
        assertThat(server("TU09").entries()).isEmpty();
        assertThat(server("TU09").httpOpen()).isFalse();
        assertThat(menus.finish(serverSettings("TU09"))).isEmpty();
    }

    @Test
    void aFirewallRuleIsEnabledAndDisabledOnOneNode() {
        assertThat(menus.finish(menus.open(Things.host("TU01"), FIREWALL))).isEmpty();

        openFirewall("http", "TU01");

        assertThat(List.of(
                        server("TU01").httpOpen(),
                        server("TU01").httpsOpen(),
                        server("TU02").httpOpen()))
                .containsExactly(true, false, false);
        menus.finish(menus.open(Things.host("TU01"), FIREWALL), "http", "false");
        assertThat(server("TU01").httpOpen()).isFalse();
    }

    @Test
    void enableReplicationRunsAndFailsOnceForEachStepThatWasLeftOut() {
        assertError(menus.open(SQL, ENABLE).defaults(), "server", "Select the host");
        assertError(fill(menus.open(SQL, ENABLE), "server", "TU09"), "server", "not configured to receive");
        enableServer("TU09");
        assertThat(tryToReplicateTo("TU09")).singleElement().asString().contains("requires a Hyper-V Replica Broker");
        menus.finish(broker(0));
        assertThat(tryToReplicateTo("TU09")).singleElement().asString().contains("timed out");
        openFirewall("http", "TU09");
        assertThat(tryToReplicateTo("TU09")).singleElement().asString().contains("no authorization entry");
        enableServer("TU09", "primaries", "BROKER1.contoso.com");
        assertThat(tryToReplicateTo("TU09")).isEmpty();
    }

    @Test
    void twoClustersReplicateAndFailOverAndBack() {
        assertThat(ActionRunner.find(menus.menu(Things.host("TU01")), SETTINGS).unless())
                .contains("Broker");
        menus.finish(broker(0));
        menus.finish(broker(1));
        CommandWizard settings = menus.open(Things.broker("BROKER2"), SETTINGS);
        List<String> lines = menus.finish(settings, enabled(settings, "primaries", "BROKER1.contoso.com"));

        assertThat(lines).hasSize(2);
        assertThat(lines.get(1)).contains("BROKER1.contoso.com", "C:\\ClusterStorage\\");
        assertThat(menus.finish(serverSettings("TU02"))).isEmpty();

        enableServer("LY01", "primaries", "BROKER2.contoso.com");
        story.state().clusters().forEach(cluster -> cluster.nodes().forEach(node -> openFirewall("http", node.name())));
        menus.finish(menus.open(Things.vm("WEB01"), ENABLE), "server", "BROKER2");
        story.advance(Duration.ofHours(4));
        for (String site : List.of("TU", "LY")) {
            Thing vm = Things.vm(replication().primary().name());
            menus.select(vm, "Shut Down");
            story.advance(Duration.ofMinutes(2));
            menus.finish(menus.open(vm, "Planned Failover…"), "reverse", "true");
            story.advance(Duration.ofMinutes(10));
            Vm primary = story.state().vm(replication().primary());
            assertThat(primary.owner().name()).startsWith(site);
            assertThat(primary.isRunning()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ly01", "TURIN", "SQL01", "123", "a; Stop-VM *", "-a", "SIXTEEN-LETTERS1"})
    void aBrokerNeedsAnUnusedComputerName(String name) {
        assertThat(fill(broker(0), "name", name).errors())
                .extracting(FormError::key)
                .containsExactly("name");
    }

    @Test
    void anEvictedNodeStoresReplicasOnItsSystemDrive() {
        start(Story.of(Blueprints.shipped("four-nodes-san").state()));
        assertThat(menus.run(
                        List.of(
                                "Suspend-ClusterNode HV04 -Drain -Wait -Cluster CLU1",
                                "Remove-ClusterNode HV04 -Force -Cluster CLU1"),
                        true))
                .isEmpty();
        menus.finish(broker(0));

        assertThat(enableServer("HV04", "anyServer", "Any authenticated server").getFirst())
                .contains("-DefaultStorageLocation", "C:\\");
        openFirewall("http", "HV04");
        menus.finish(menus.open(SQL, ENABLE), "server", "HV04");

        assertThat(story.state().vm(replication().replica()).spec().volume().name())
                .isEqualTo("HV04-C");
    }

    @Test
    void authorizationEntriesAreAddedAndRemovedAndTheServerIsDisabled() {
        CommandWizard first = serverSettings("TU09");
        menus.finish(
                first,
                enabled(first, "primaries", "LY01.contoso.com")
                        .enter("primaries", "LY01.contoso.com", "LY02.contoso.com"));
        String group = "it's $(Stop-VM *)";

        enableServer("TU09", "primaries", "LY02.contoso.com", "otherServer", "*.fabrikam.com", "trustGroup", group);

        assertThat(server("TU09").entries())
                .extracting(entry -> entry.primary() + " " + entry.group())
                .containsExactly("LY02.contoso.com DEFAULT", "*.fabrikam.com " + group);
        menus.finish(serverSettings("TU09"), "enabled", "false");
        assertThat(server("TU09").enabled()).isFalse();
    }

    @Test
    void wrongServerSettingsAreExplainedAtTheirField() {
        CommandWizard wizard = serverSettings("TU09");

        assertError(enabled(wizard, "kerberos", "false"), "kerberos", "at least one");
        assertError(enabled(wizard, "httpPort", "443"), "httpPort", "both");
        assertError(enabled(wizard, "httpPort", "0"), "httpPort", "between");
        assertError(enabled(wizard, "otherServer", "HV01"), "otherServer", "fully qualified");
        assertError(enabled(wizard, "otherServer", "a.com, b.com"), "otherServer", "one name");
    }

    @Test
    void thePortAndAuthenticationAreReadFromTheServer() {
        menus.finish(broker(0));
        enableServer(
                "TU09",
                "kerberos",
                "false",
                "certificate",
                "true",
                "httpsPort",
                "8443",
                "primaries",
                "BROKER1.contoso.com");
        openFirewall("http", "TU09");
        assertThat(tryToReplicateTo("TU09")).singleElement().asString().contains("timed out");

        openFirewall("https", "TU09");

        assertThat(menus.finish(menus.open(SQL, ENABLE), "server", "TU09").getFirst())
                .contains("-ReplicaServerPort 8443 -AuthenticationType Certificate", "-CertificateThumbprint");
    }

    @Test
    void workgroupHostsNeedCertificates() {
        start(
                "hosts: [{ name: HV01, domain: WORKGROUP }, { name: HV02, domain: WORKGROUP }]\nvms: [{ name: SQL01, on: HV01 }]");

        enableServer("HV02", "certificate", "true", "anyServer", "Any authenticated server");
        openFirewall("http", "HV02");
        openFirewall("https", "HV02");
        assertThat(tryToReplicateTo("HV02")).singleElement().asString().contains("same domain");
        menus.finish(menus.open(SQL, ENABLE), "server", "HV02", "connection", "Certificate (HTTPS), port 443");

        assertThat(replication().settings().authentication()).isEqualTo(ReplicationAuthentication.CERTIFICATE);
    }

    @Test
    void windowsServer2012HasLowerLimits() {
        start("windows: 2012\nhosts: [HV01, { name: HV02, replicaServer: yes }]\nvms: [{ name: SQL01, on: HV01 }]");

        assertError(fill(menus.open(SQL, ENABLE), "server", "HV02", "frequency", "30 seconds"), "frequency", "2012");
        assertError(
                fill(menus.open(SQL, ENABLE), "server", "HV02", "recoveryPoints", "24"), "recoveryPoints", "0 to 16");
    }

    @Test
    void aDataDiskIsExcludedAndTheInitialCopyTravelsOnMedia() {
        start(TwoPlaces.begin());
        assertThat(menus.run(
                        List.of(
                                "New-VHD D:\\Logs\\Temp.vhdx -SizeBytes 10GB -ComputerName HV01",
                                "Add-VMHardDiskDrive SQL01 -ComputerName HV01 -Path D:\\Logs\\Temp.vhdx"),
                        false))
                .isEmpty();
        CommandWizard wizard = menus.open(SQL, ENABLE);
        assertThat(menus.lines(wizard, fill(wizard, "server", "HV02")).getFirst())
                .doesNotContain("Excluded");

        List<String> lines = menus.finish(
                wizard,
                fill(wizard, "server", "HV02", "initialCopy", "Using external media")
                        .enter("disks"));
        menus.select(Things.vm("SQL01@HV02"), "Import Initial Replica");

        assertThat(lines.getFirst()).contains("D:\\Logs\\Temp.vhdx");
        assertThat(replication().disks(story.state()).data()).isEmpty();
        assertThat(replication().isReplicating()).isTrue();
    }

    @Test
    void theBootDiskOfANewVmCannotBeExcluded() {
        start(TwoPlaces.begin());
        menus.finish(menus.open(Things.host("HV01"), "New Virtual Machine…"), "Name", "NEW01");

        CommandWizard wizard = menus.open(Things.vm("NEW01"), ENABLE);

        assertThat(wizard.defaults().isVisible(wizard.form().field("disks"))).isFalse();
        assertThat(menus.finish(wizard, "server", "HV02")).hasSize(2);
    }

    @Test
    void aScheduledInitialCopyWaitsForItsTime() {
        start(TwoPlaces.begin());
        menus.finish(menus.open(SQL, ENABLE), "server", "HV02", "initialCopy", "Over the network, at a later time");

        story.advance(Duration.ofHours(2));
        assertThat(replication().ends().primary()).isEqualTo(ReplicationState.READY_FOR_INITIAL_REPLICATION);
        story.advance(Duration.ofHours(12));
        assertThat(replication().isReplicating()).isTrue();
    }

    @Test
    void theSettingsOfAVmChangeOnlyWhatWasEdited() {
        start(TwoPlaces.begin());
        menus.finish(
                menus.open(SQL, ENABLE),
                "server",
                "HV02",
                "frequency",
                "30 seconds",
                "recoveryPoints",
                "4",
                "vssHours",
                "2");
        assertThat(replication().settings())
                .isEqualTo(TwoPlaces.settings(Duration.ofSeconds(30), 4).withPoints(4, 2));
        assertThat(menus.finish(menus.open(SQL, SETTINGS))).isEmpty();

        assertThat(menus.finish(menus.open(SQL, SETTINGS), "frequency", "5 minutes"))
                .containsExactly("Set-VMReplication -VMName SQL01 -ReplicationFrequencySec 300 -ComputerName HV01");
        CommandWizard wizard = menus.open(SQL, SETTINGS);
        menus.finish(
                wizard,
                wizard.defaults()
                        .enter("recoveryPoints", "0")
                        .enter("compression", "false")
                        .enter("connection", "Certificate (HTTPS), port 443")
                        .enter("autoResync", "true")
                        .enter("resyncFrom", "20:00"));

        assertThat(replication().settings())
                .isEqualTo(ReplicationSettings.to("HV02", 443, ReplicationAuthentication.CERTIFICATE)
                        .withCompressed(false)
                        .withResync(new AutomaticResync(true, LocalTime.of(20, 0), LocalTime.of(6, 0))));
    }
}
