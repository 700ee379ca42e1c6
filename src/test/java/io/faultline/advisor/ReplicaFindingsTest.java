package io.faultline.advisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Blueprint;
import io.faultline.fabric.command.OperatorCommand.StartVm;
import io.faultline.fabric.command.ReplicationCommand.CompleteFailover;
import io.faultline.fabric.command.ReplicationCommand.EnableReplication;
import io.faultline.fabric.command.ReplicationCommand.OpenReplicaListener;
import io.faultline.fabric.command.ReplicationCommand.RemoveReplicaBroker;
import io.faultline.fabric.command.ReplicationCommand.StartFailover;
import io.faultline.fabric.command.ReplicationCommand.StartInitialReplication;
import io.faultline.fabric.command.ReplicationCommand.StopFailover;
import io.faultline.fabric.command.ReplicationCommand.SuspendReplication;
import io.faultline.fabric.command.ReplicationCommand.TestFailover;
import io.faultline.fabric.host.HostCertificate;
import io.faultline.fabric.replica.ReplicaBroker;
import io.faultline.fabric.replica.ReplicaGround;
import io.faultline.fabric.replica.ReplicaServer;
import io.faultline.fabric.replica.ReplicationAuthentication;
import io.faultline.fabric.replica.ReplicationSettings;
import io.faultline.fabric.state.FabricState;
import io.faultline.testing.TwoPlaces;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// What the review finds about VMs that are replicated, each shown on a fabric that was brought into that state.
class ReplicaFindingsTest {

    private static final Duration FIVE = Duration.ofMinutes(5);

    @Test
    void aReplicaIsUntestedUntilSomebodyTriesItAndAgainAMonthLater() {
        Reviewed fabric = Reviewed.of(TwoPlaces.replicating(FIVE, 0));
        assertThat(fabric.rules()).containsExactly("HR-065", "HR-071", "HR-071", "HR-079");
        assertThat(fabric.says("HR-065"))
                .singleElement()
                .asString()
                .startsWith("Failover of SQL01 to HV02 has never been tested");

        fabric.at(f -> new TestFailover(f.vm("SQL01@HV02"), null)).at(f -> new StopFailover(f.vm("SQL01@HV02")));
        assertThat(fabric.says("HR-065")).isEmpty();
        assertThat(fabric.says("HR-066")).isEmpty();
        assertThat(fabric.later(Duration.ofDays(32)).says("HR-066"))
                .singleElement()
                .asString()
                .contains("SQL01 to HV02 was last tested 32 days ago");
    }

    @Test
    void aPauseIsToldAndThenTheLogThatGrows() {
        Reviewed fabric = Reviewed.of(TwoPlaces.replicating(FIVE, 0));
        fabric.at(f -> new SuspendReplication(f.vm("SQL01")));
        assertThat(fabric.says("HR-060")).singleElement().asString().contains("from HV01 to HV02 is paused");
        assertThat(fabric.says("HR-063")).isEmpty();
        fabric.story().advance(Duration.ofHours(8));
        assertThat(fabric.says("HR-063")).singleElement().asString().contains("At 50 GB, a resynchronization");
    }

    @Test
    void aFailoverIsFollowedUntilItIsReversed() {
        Reviewed fabric = Reviewed.of(TwoPlaces.replicating(FIVE, 0));
        fabric.story().failsPower("HV01");
        fabric.at(f -> new StartFailover(f.vm("SQL01@HV02"), null)).at(f -> new StartVm(f.vm("SQL01@HV02")));
        assertThat(fabric.rules()).contains("HR-067").doesNotContain("HR-068", "HR-069");
        fabric.at(f -> new CompleteFailover(f.vm("SQL01@HV02")));
        assertThat(fabric.rules()).contains("HR-068").doesNotContain("HR-067", "HR-069");
        fabric.story().isRepaired("HV01").settle();
        fabric.at(f -> new StartVm(f.vm("SQL01")));
        assertThat(fabric.says("HR-069"))
                .singleElement()
                .asString()
                .startsWith("SQL01 is running on both HV01 and HV02");
    }

    @Test
    void aHostThatDiedLeavesAReplicaToBeCompared() {
        Reviewed fabric = Reviewed.of(TwoPlaces.replicating(FIVE, 0));
        fabric.story().failsPower("HV01").isRepaired("HV01").settle();
        assertThat(fabric.says("HR-061")).singleElement().asString().startsWith("SQL01 requires resynchronization");
    }

    @Test
    void pointsWithoutVssAndWithoutRoomAreFound() {
        Reviewed fabric = Reviewed.of(TwoPlaces.replicating(FIVE, 24));
        assertThat(fabric.says("HR-078")).singleElement().asString().contains("SQL01 on HV02");
        assertThat(fabric.says("HR-077")).isEmpty();
        FabricState state = fabric.story().state();
        state = state.withVm(
                fabric.vm("SQL01"),
                vm -> vm.withSpec(vm.spec().withDisks(vm.spec().disks().withChanges(30 << 20))));
        assertThat(Reviewed.of(state).says("HR-077")).singleElement().asString().startsWith("D2 has 1.9 TB free");
    }

    @Test
    void whatAClusterNeedsForReplicasIsFoundNodeByNode() {
        Reviewed fabric = Reviewed.of(toACluster());
        fabric.at(f -> new EnableReplication(
                        f.vm("SQL01"),
                        ReplicationSettings.to("Broker1", 443, ReplicationAuthentication.CERTIFICATE)
                                .withInterval(FIVE)))
                .at(f -> new StartInitialReplication(f.vm("SQL01"), null, false))
                .story()
                .settle();

        assertThat(fabric.rules()).doesNotContain("HR-070", "HR-072", "HR-073", "HR-075", "HR-076", "HR-081");

        fabric.at(f -> new OpenReplicaListener(f.host("HV03"), true, false));
        assertThat(fabric.says("HR-070")).singleElement().asString().startsWith("The firewall of HV03 blocks port 443");
        fabric.at(f -> new RemoveReplicaBroker(f.cluster(), "Broker1"));
        assertThat(fabric.says("HR-075")).singleElement().asString().startsWith("CL02 takes part");

        FabricState state = fabric.story().state();
        ReplicaGround ground = state.replicas().ground();
        ReplicaGround broken = ground.with(new ReplicaBroker(fabric.cluster(), "Broker1", false))
                .with(new HostCertificate(fabric.host("HV01"), "HV01.contoso.com", HostCertificate.Flaw.EXPIRED))
                .withInspected(true);
        assertThat(Reviewed.of(state.withReplicas(state.replicas().with(broken)))
                        .rules())
                .contains("HR-073", "HR-074", "HR-076");
    }

    @Test
    void aLineThinnerThanTheChangesIsFoundByWhatGoesOverIt() {
        Reviewed fabric = Reviewed.of(toACluster());
        for (String vm : new String[] {"SQL01", "WEB01"}) {
            fabric.at(f -> new EnableReplication(
                            f.vm(vm), ReplicationSettings.to("Broker1", 80, ReplicationAuthentication.KERBEROS)))
                    .at(f -> new StartInitialReplication(f.vm(vm), null, false))
                    .story()
                    .settle();
        }
        assertThat(fabric.says("HR-064")).isEmpty();
        assertThat(fabric.says("HR-072"))
                .singleElement()
                .asString()
                .startsWith("Changes of SQL01, WEB01 are replicated to CL02");
        assertThat(fabric.says("HR-080"))
                .singleElement()
                .asString()
                .startsWith("The primary hosts of SQL01, WEB01 run a newer");
        FabricState busy = fabric.story().state();
        for (String vm : new String[] {"SQL01", "WEB01"}) {
            busy = busy.withVm(
                    fabric.vm(vm),
                    one -> one.withSpec(one.spec().withDisks(one.spec().disks().withChanges(80e6))));
        }
        assertThat(Reviewed.of(busy).says("HR-064"))
                .singleElement()
                .asString()
                .startsWith("Replication of 2 VMs")
                .contains("needs 640 Mbit/s");
    }

    @Test
    void azureIsNoSecondSiteAndNobodysToSetUp() {
        Reviewed fabric = Reviewed.of(Blueprint.read("azure.yaml", """
                windows: 2022
                hosts: [{ name: HV01, windows: 2025 }]
                azure: yes
                lines: [{ between: [Site1, Azure], speed: 200Mbit/s, latency: 20ms }]
                vms: [{ name: SQL01, on: HV01, disk: 20GB, changeRate: 1MB/s }]
                """).state());
        fabric.at(f -> new EnableReplication(
                        f.vm("SQL01"),
                        ReplicationSettings.to("Azure", 443, ReplicationAuthentication.CERTIFICATE)
                                .withPoints(4, 1)))
                .after(f -> new StartInitialReplication(f.vm("SQL01"), null, false));
        assertThat(fabric.rules()).containsExactly("HR-065", "HR-079");
    }

    /// SQL01 and WEB01 on a host in the north, and a cluster in the south that takes replicas.
    private static FabricState toACluster() {
        FabricState state = Blueprint.read("towns.yaml", """
                windows: 2025
                sites: [North, South]
                lines: [{ between: [North, South], speed: 500Mbit/s, latency: 12ms }]
                hosts: [{ name: HV01, site: North }]
                clusters:
                  - name: CL02
                    windows: 2022
                    nodes: [{ name: HV02, site: South }, { name: HV03, site: South }]
                storage:
                  - { name: Disks of HV01, host: HV01, volumes: [{ name: D1, size: 2TB }] }
                  - { name: SAN, cluster: CL02, volumes: [{ name: V1, size: 2TB }] }
                vms:
                  - { name: SQL01, on: HV01, disk: 10GB, changeRate: 1MB/s, version: 10.0 }
                  - { name: WEB01, on: HV01, disk: 10GB, changeRate: 1MB/s, version: 10.0 }
                """).state();
        ReplicaGround ground = state.replicas().ground();
        for (String node : new String[] {"HV02", "HV03"}) {
            ground = ground.with(ReplicaServer.on(
                    state.hosts().stream()
                            .filter(host -> host.id().name().equals(node))
                            .findFirst()
                            .orElseThrow()
                            .id(),
                    ReplicationAuthentication.EITHER,
                    null));
        }
        ground = ground.with(new ReplicaBroker(state.clusters().getFirst().id(), "Broker1", true));
        return state.withReplicas(state.replicas().with(ground));
    }
}
