package io.faultline.ui.lab.actions;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Blueprints;
import io.faultline.fabric.VmId;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.command.ReplicationCommand.EnableReplication;
import io.faultline.fabric.command.ReplicationCommand.StartFailover;
import io.faultline.fabric.command.ReplicationCommand.SuspendReplication;
import io.faultline.fabric.network.SiteLine;
import io.faultline.fabric.vm.StopKind;
import io.faultline.testing.Story;
import io.faultline.testing.TwoPlaces;
import io.faultline.ui.lab.words.Things;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Menus offer what makes sense on the side on which one asks.
class ReplicaActionsTest {
    private static List<String> possible(Story story, String vm) {
        return Actions.of(story.state(), Things.vm(vm)).stream()
                .flatMap(group -> group.actions().stream())
                .filter(Action::isPossible)
                .map(Action::words)
                .toList();
    }

    @Test
    void aVmCanBeReplicatedToAHostElsewhere() {
        assertThat(possible(TwoPlaces.begin(), "SQL01")).contains("Enable Replication…");
    }

    @Test
    void eachSideOffersItsPart() {
        Story story = TwoPlaces.replicating(Duration.ofMinutes(5), 0).advance(Duration.ofMinutes(7));
        assertThat(possible(story, "SQL01"))
                .contains("Planned Failover…", "Replication Settings…", "Pause Replication", "Remove Replication")
                .doesNotContain("Enable Replication…", "Failover…", "Prepare Planned Failover");
        assertThat(possible(story, "SQL01@HV02"))
                .contains("Test Failover…", "Failover…", "Pause Replication")
                .doesNotContain("Planned Failover…");

        story.when(new SuspendReplication(story.vm("SQL01")));
        assertThat(possible(story, "SQL01")).contains("Resume Replication");
        story.failsPower("HV01");
        assertThat(possible(story, "SQL01@HV02")).contains("Failover…");
    }

    @Test
    void aPrimaryThatNobodySeesAnyMoreHindersNoFailover() {
        Story story = Story.of(Blueprints.shipped("second-site").state()).advance(Duration.ofMinutes(20));
        VmId replica = story.state().replicas().get(1).replica();
        story.when(new StartFailover(replica, null));
        assertThat(story.state().replicas().get(1).failover()).isNull();
        SiteLine line = story.state().places().lines().getFirst();
        story.when(new Incident.FailSiteLine(line.one(), line.other()));
        assertThat(possible(story, replica.name())).contains("Failover…");
        story.when(new StartFailover(replica, null));
        assertThat(story.state().replicas().get(1).failover()).isNotNull();
    }

    @Test
    void startingAFormerPrimaryAsksFirstOnlyWhileItsReplicaRuns() {
        Story story = TwoPlaces.replicating(Duration.ofMinutes(5), 0).advance(Duration.ofMinutes(7));
        story.when(new OperatorCommand.StopVm(story.vm("SQL01"), StopKind.TURN_OFF))
                .when(new StartFailover(story.vm("SQL01@HV02"), null));
        var runner = new ActionRunner(story);
        assertThat(ActionRunner.find(runner.menu(Things.vm("SQL01")), "Start")).isInstanceOf(Action.Plain.class);

        story.when(new OperatorCommand.StartVm(story.vm("SQL01@HV02"))).advance(Duration.ofMinutes(2));

        assertThat(ActionRunner.find(runner.menu(Things.vm("SQL01")), "Start")).isInstanceOf(Action.Risky.class);
    }

    @Test
    void nobodyFailsOverToWhatHasNotArrived() {
        Story story = TwoPlaces.begin();
        story.when(new EnableReplication(story.vm("SQL01"), TwoPlaces.settings(Duration.ofMinutes(5), 0)))
                .failsPower("HV01");
        assertThat(possible(story, "SQL01@HV02"))
                .containsOnlyOnce("Remove Replication")
                .doesNotContain("Failover…", "Planned Failover…", "Test Failover…");
    }

    @Test
    void fromAzureNothingMovesOrComesBack() {
        Story story = TwoPlaces.replicatingToAzure().failsPower("HV01");
        story.when(new StartFailover(story.vm("SQL01@Azure"), null));
        assertThat(possible(story, "SQL01@Azure")).containsExactly("Commit…");
    }
}
