package io.faultline.ui.lab.map;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Blueprint;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.ReplicaArrowView;
import io.faultline.workbench.ScriptedRun;
import io.faultline.workbench.view.LearnerView;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// The arrows and the status of the users, through a site failure and back.
@NullMarked
class ReplicaArrowsTest {
    private final ScriptedRun run = new ScriptedRun(Blueprint.read("sites.yaml", """
            title: Two sites
            windows: 2025
            sites: [Lyon, Turin]
            lines: [{ between: [Lyon, Turin], speed: 1Gbit/s }]
            networks: [{ name: LAN, subnet: 10.0.1.0/24, speed: 10Gbit/s }]
            defaults: { host: { replicaServer: yes }, vm: { disk: 5GB, changeRate: 100KB/s } }
            hosts: [{ name: HV01, site: Lyon }, { name: HV11, site: Turin }]
            storage:
              - { name: Disks of HV01, host: HV01, volumes: [{ name: HV01-D, size: 2TB }] }
              - { name: Disks of HV11, host: HV11, volumes: [{ name: HV11-D, size: 2TB }] }
            vms: [{ name: ERP01, on: HV01 }, { name: WEB01, on: HV01 }]
            """));

    @Test
    void manyVmsShareAnArrowThatShowsTheWorst() {
        replicate("ERP01");
        replicate("WEB01");
        assertThat(arrows()).singleElement().satisfies(arrow -> {
            assertThat(List.of(arrow.from(), arrow.to(), arrow.vms())).containsExactly("HV01", "HV11", "2 VMs");
            assertThat(arrow.health().mark()).isEqualTo(Mark.UP);
        });

        play("Suspend-VMReplication WEB01 -ComputerName HV01", 120);

        assertThat(arrows().getFirst().health().mark()).isNotEqualTo(Mark.UP);
        assertThat(arrows().getFirst().details()).first().isEqualTo("WEB01: Paused");
        assertThat(arrows().getFirst().details().getLast()).startsWith("WEB01 is 2 h");
        assertThat(arrows().getFirst().vms()).isEqualTo("1 of 2 VMs");
    }

    @Test
    void theArrowBreaksWithTheLinkBeforeHyperVNotices() {
        replicate("ERP01");

        play("Invoke-Fault -SiteLine Lyon, Turin", 0);
        assertThat(arrows().getFirst().health().cut()).isTrue();
        assertThat(arrows().getFirst().details()).contains("The WAN link is down");
        assertThat(users()).isEqualTo("Users: both VMs are online");

        play("Repair-Fault -SiteLine Lyon, Turin", 10);
        assertThat(arrows().getFirst().health().cut()).isFalse();
    }

    @Test
    void usersWaitForTheFailoverAndReverseReplicationTurnsTheArrow() {
        replicate("ERP01");

        play("Stop-VM ERP01 -ComputerName HV01 -TurnOff", 3);
        assertThat(users()).isEqualTo("Users: ERP01 offline for 3 min");
        play("Start-VMFailover ERP01 -ComputerName HV01 -Prepare", 1);
        play("Start-VMFailover ERP01 -ComputerName HV11", 0);
        assertThat(arrows().getFirst().details()).contains("Failed over to HV11");
        play("Set-VMReplication ERP01 -ComputerName HV11 -Reverse", 0);
        play("Start-VM ERP01 -ComputerName HV11", 10);

        assertThat(users()).isEqualTo("Users: both VMs are online");
        assertThat(List.of(arrows().getFirst().from(), arrows().getFirst().to()))
                .containsExactly("HV11", "HV01");
        assertThat(run.view().outages().of("ERP01").ended()).hasSize(1);
    }

    @Test
    void aVmThatRunsAtBothSitesIsNamed() {
        replicate("ERP01");
        replicate("WEB01");
        play("Invoke-Fault -SiteLine Lyon, Turin", 1);
        play("Start-VMFailover ERP01 -ComputerName HV11", 0);
        assertThat(arrows().getFirst().details()).noneMatch(text -> text.contains("twice"));

        play("Start-VM ERP01 -ComputerName HV11", 2);

        assertThat(String.join(". ", arrows().getFirst().details())).matches("ERP01.*runs twice.*WEB01 is .* behind");
    }

    @Test
    void aTestVmHasNoUsers() {
        replicate("ERP01");
        play("Start-VMFailover ERP01 -ComputerName HV11 -AsTest", 0);
        play("Start-VM 'ERP01 - Test' -ComputerName HV11", 5);
        play("Stop-VM 'ERP01 - Test' -ComputerName HV11 -TurnOff", 1);

        assertThat(users()).isEqualTo("Users: both VMs are online");
    }

    private void replicate(String vm) {
        play(
                "Enable-VMReplication " + vm
                        + " -ComputerName HV01 -ReplicaServerName HV11 -ReplicaServerPort 80 -AuthenticationType Kerberos",
                0);
        play("Start-VMInitialReplication " + vm + " -ComputerName HV01", 12);
    }

    private void play(String line, int minutes) {
        run.execute(line);
        run.advance(Duration.ofMinutes(minutes), _ -> false);
    }

    private List<ReplicaArrowView> arrows() {
        return List.copyOf(Objects.requireNonNull(ReplicaArrows.of(run.view(), LearnerView.SANDBOX))
                .values());
    }

    private String users() {
        var status = new UsersStatus();
        status.show(run.view(), LearnerView.SANDBOX);
        return status.getText();
    }
}
