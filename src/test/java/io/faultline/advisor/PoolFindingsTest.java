package io.faultline.advisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Blueprint;
import io.faultline.fabric.DriveId;
import io.faultline.fabric.cluster.Failback;
import io.faultline.fabric.command.Incident.FailHost;
import io.faultline.fabric.command.Incident.StrikeDrive;
import io.faultline.fabric.command.OperatorCommand.ResumeNode;
import io.faultline.fabric.command.OperatorCommand.SuspendNode;
import io.faultline.fabric.command.PoolCommand;
import io.faultline.fabric.command.PoolCommand.SetServerMaintenance;
import io.faultline.fabric.storage.DriveCondition;
import io.faultline.fabric.storage.DriveUsage;
import io.faultline.pool.DriveLoss;
import org.junit.jupiter.api.Test;

/// What the review finds about the storage pool of a fabric.
class PoolFindingsTest {

    private static final String SOUND = """
            networks: [{ name: Cluster, role: both, speed: 25Gbit/s }, { name: Other, role: both, speed: 25Gbit/s }]
            defaults: { host: { drives: 4 } }
            cluster:
              witness: { kind: cloud, name: w1 }
              storageSpacesDirect: { volumes: [{ name: V1, size: 1TB }, { name: V2, size: 1TB }, { name: V3, size: 1TB }, { name: V4, size: 1TB }] }
              nodes: [HV01, HV02, HV03, HV04]
            """;

    @Test
    void aSoundPoolHasNothingToFind() {
        assertThat(Reviewed.of(Blueprint.read("pool.yaml", SOUND).state()).rules())
                .noneMatch(rule -> rule.startsWith("PO-"));
    }

    @Test
    void workOnAServerIsWatchedFromPauseToReturn() {
        Reviewed fabric = Reviewed.of(
                Blueprint.read("pool.yaml", "windows: 2019\n" + SOUND).state());
        fabric.after(f -> new SuspendNode(f.host("HV02"), true, true, null));
        assertThat(fabric.says("PO-042")).singleElement().asString().startsWith("HV02 is Paused");
        fabric.after(f -> new SetServerMaintenance(f.host("HV02"), true, true));
        assertThat(fabric.says("PO-042")).isEmpty();
        assertThat(fabric.says("PO-043")).isEmpty();
        fabric.after(f -> new ResumeNode(f.host("HV02"), Failback.IMMEDIATE));
        assertThat(fabric.says("PO-043")).singleElement().asString().startsWith("HV02 is Up");
    }

    @Test
    void drivesThatAreNotWellAreNamed() {
        Reviewed fabric = Reviewed.of(Blueprint.read("pool.yaml", SOUND).state());
        fabric.at(f -> new StrikeDrive(drive(f, 1), DriveCondition.SLOW));
        fabric.at(f -> new StrikeDrive(drive(f, 2), DriveCondition.FAILING));
        fabric.at(f -> new StrikeDrive(drive(f, 3), DriveCondition.DEAD));
        assertThat(fabric.says("PO-044")).singleElement().asString().contains("Abnormal Latency");
        assertThat(fabric.says("PO-045")).singleElement().asString().contains("Predictive Failure");
        assertThat(fabric.says("PO-046")).singleElement().asString().contains("has failed");
    }

    @Test
    void threeServersLoseTheirPoolWithTheSecondOne() {
        Reviewed fabric = Reviewed.of(
                Blueprint.read("three.yaml", SOUND.replace(", HV04]", "]")).state());
        assertThat(fabric.says("PO-031")).isEmpty();
        fabric.after(f -> new FailHost(f.host("HV03")));
        assertThat(fabric.says("PO-031")).singleElement().asString().contains("has 5 of the 7 votes required");
        assertThat(fabric.says("PO-040"))
                .as("no repair is attempted for a server that is down")
                .isEmpty();
        fabric.after(f -> new PoolCommand.SetDriveUsage(
                DriveLoss.drives(f.story().state().storage(), f.host("HV03")).getFirst(), DriveUsage.RETIRED));
        assertThat(fabric.says("PO-040")).isNotEmpty();
        fabric.after(f -> new FailHost(f.host("HV02")));
        assertThat(fabric.says("PO-030")).singleElement().asString().contains("has only 5 of the 7 votes required");
        assertThat(fabric.says("PO-039")).hasSize(4);
        assertThat(fabric.says("PO-031")).isEmpty();
    }

    /// Two servers that were put together from what was there.
    @Test
    void whatWasPlannedBadlyIsFoundBeforeAnythingFails() {
        Reviewed fabric = Reviewed.of(Blueprint.read("branch.yaml", """
                networks: [{ name: Cluster, role: both, speed: 1Gbit/s }]
                cluster:
                  witness: { kind: cloud, name: w1 }
                  storageSpacesDirect:
                    volumes: [{ name: V1, size: 10TB, thin: yes }, { name: V2, size: 11TB }, { name: V3, size: 100GB }]
                  nodes:
                    - { name: HV01, drives: [{ count: 1, size: 1TB }, { count: 4, media: HDD, size: 4TB }] }
                    - { name: HV02, drives: [{ count: 1, size: 1TB }, { count: 3, media: HDD, size: 4TB }] }
                """).state());
        assertThat(fabric.rules()).contains("PO-032", "PO-033", "PO-034", "PO-035", "PO-036", "PO-037", "PO-047");
        assertThat(fabric.says("PO-036")).singleElement().asString().startsWith("HV02 has 12 TB");
        assertThat(fabric.says("PO-037")).hasSize(2);
    }

    @Test
    void drivesUnderTheStandardEditionBelongToNoPool() {
        Reviewed fabric = Reviewed.of(Blueprint.read("standard.yaml", """
                defaults: { host: { drives: 4 } }
                cluster: { nodes: [HV01, { name: HV02, edition: Standard }] }
                """).state());
        assertThat(fabric.says("PO-048"))
                .singleElement()
                .asString()
                .contains("8 drives", "Standard is installed on HV02");
    }

    private static DriveId drive(Reviewed fabric, int index) {
        return fabric.story().state().storage().drives().get(index).id();
    }
}
