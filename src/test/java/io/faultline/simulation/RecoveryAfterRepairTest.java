package io.faultline.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Blueprint;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.command.PoolCommand;
import io.faultline.fabric.event.PoolEvent.StorageJobCompleted;
import io.faultline.fabric.storage.DriveCondition;
import io.faultline.fabric.storage.DriveUsage;
import io.faultline.fabric.storage.FileSystem;
import io.faultline.fabric.vm.RoleState;
import io.faultline.spaces.Layout;
import io.faultline.spaces.Resiliency;
import io.faultline.testing.Pools;
import io.faultline.testing.Sizes;
import io.faultline.testing.Story;
import org.junit.jupiter.api.Test;

/// Recoveries that the randomized simulation found stuck or wrong.
class RecoveryAfterRepairTest {
    @Test
    void aRepairWithinOneServerNeedsNoNetwork() {
        Story story = Story.of(Blueprint.read("pool.yaml", """
                windows: 2022
                defaults: { host: { drives: 4 } }
                cluster:
                  storageSpacesDirect:
                    name: S2D1
                    volumes: [{ name: Volume1, size: 512GB, resiliency: two-way mirror }]
                  nodes: [HV01, HV02]
                """).state());
        story.when(new OperatorCommand.RemoveNode(story.host("HV01"))).settle();
        story.state().networks().forEach(network -> story.when(new Incident.FailNetwork(network.id())));
        story.when(new PoolCommand.SetDriveUsage(Pools.drive(story, "HV02-3"), DriveUsage.RETIRED));
        story.settle().happened(StorageJobCompleted.class);
        Layout layout = Pools.disk(story).layout();
        assertThat(layout.piecesOn(Pools.drive(story, "HV02-3").index())).isZero();
    }

    @Test
    void anEmptyThinVolumeIsRepairedWithinTheServerOfTheReplacedDrive() {
        Story story = Story.of(Pools.pool(2, "4", "nested two-way mirror", "2025"));
        story.when(new PoolCommand.NewVolume(
                Pools.id(story),
                "Empty",
                Sizes.gib(200),
                Resiliency.NESTED_MIRROR_ACCELERATED_PARITY,
                FileSystem.REFS,
                true,
                true));
        story.when(new PoolCommand.RemoveDrive(Pools.drive(story, "HV01-4"))).settle();
        story.when(Pools.strikes(story, "HV02-2", DriveCondition.DEAD)).settle();
        story.when(Pools.mends(story, "HV02-2")).settle();
        Layout layout = story.state().storage().disks().getLast().layout();
        assertThat(layout.piecesOn(Pools.drive(story, "HV02-2").index())).isZero();
        assertThat(layout.piecesOn(Pools.drive(story, "HV01-4").index())).isPositive();
    }

    @Test
    void aFailedRoleStartsWhenItsLocalDiskReturns() {
        Story story = Story.of(Blueprint.read("local.yaml", """
                windows: 2022
                cluster: { nodes: [HV01, HV02] }
                hosts: [{ name: HV03 }]
                vms: [{ name: APP01, on: HV03 }]
                """).state());
        var cluster = story.state().clusters().getFirst().id();
        story.when(new OperatorCommand.AddNode(cluster, story.host("HV03"))).settle();
        story.when(new OperatorCommand.AddRole(cluster, story.vm("APP01"))).settle();
        VolumeId disk = story.machine("APP01").spec().volume();
        assertThat(story.state().volume(disk).cluster()).isNull();
        story.when(new Incident.LoseVolume(disk)).settle();
        assertThat(story.machine("APP01").role()).isEqualTo(RoleState.FAILED);
        story.when(new Incident.RepairVolume(disk)).settle().runsOn("APP01", "HV03");
    }
}
