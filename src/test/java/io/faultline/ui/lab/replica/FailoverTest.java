package io.faultline.ui.lab.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Blueprints;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.command.ReplicationCommand.SuspendReplication;
import io.faultline.fabric.network.SiteLine;
import io.faultline.fabric.vm.StopKind;
import io.faultline.testing.Story;
import io.faultline.testing.TwoPlaces;
import io.faultline.ui.lab.actions.Action;
import io.faultline.ui.lab.actions.ActionRunner;
import io.faultline.ui.lab.wizards.CommandWizard;
import io.faultline.ui.lab.wizards.ReplicaServerWizard;
import io.faultline.ui.lab.wizards.WizardPrerequisite;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Fails over with the buttons of the Replica tab.
class FailoverTest {
    private static final Duration TEN_MINUTES = Duration.ofMinutes(10);

    private Story story = TwoPlaces.replicating(Duration.ofMinutes(5), 0).advance(Duration.ofMinutes(9));

    private Failover card() {
        Tales tales = new Tales();
        tales.hear(story.simulation().history().since(0), story.state().replicas(), story.outages());
        return Failover.of(story.state(), tales, Optional.empty()).orElseThrow();
    }

    private List<Action> actions() {
        return card().offers().stream()
                .flatMap(offer -> offer.actions().stream())
                .toList();
    }

    private CommandWizard open(String label) {
        return new ActionRunner(story).open(actions(), label);
    }

    private void finish(CommandWizard wizard, String... input) {
        new ActionRunner(story).finish(wizard, input);
        story.advance(TEN_MINUTES);
    }

    private void select(String label) {
        Action action = actions().stream()
                .filter(each -> each.words().equals(label))
                .findFirst()
                .orElseThrow();
        story.when(action instanceof Action.Risky risky ? risky.command() : ((Action.Plain) action).command());
    }

    /// Applies the fix of the first unmet prerequisite, and returns its label.
    private String fix(String label) {
        var fix = open(label).prerequisites().stream()
                .filter(each -> !each.isMet())
                .findFirst()
                .flatMap(WizardPrerequisite::fix)
                .orElseThrow();
        finish(fix.wizard().apply(story.state()));
        return fix.label();
    }

    @Test
    void aPlannedFailoverMovesAllVmsOfASiteWithoutLoss() {
        story = Story.of(Blueprints.shipped("second-site").state()).advance(TEN_MINUTES);
        assertThat(fix("Planned Failover…")).isEqualTo("Shut Down…");
        finish(open("Planned Failover…"), "reverse", "true");

        story.runsOn("SQL01@HV02", "HV02");
        assertThat(card().note()).endsWith("the replica is in Lyon.");
        assertThat(card().outages()).hasSize(3).allMatch(outage -> outage.over() && outage.lostMicros() == 0);
    }

    @Test
    void everyUnmetPrerequisiteIsListedAtOnceAndItsFixMeetsIt() {
        story = Story.of(Blueprints.shipped("second-site").state()).advance(TEN_MINUTES);
        finish(ReplicaServerWizard.create(story.state(), story.host("HV01")), "enabled", "false");
        SiteLine link = story.state().places().lines().getFirst();
        story.when(new SuspendReplication(story.vm("WEB01")))
                .when(new OperatorCommand.SuspendVm(story.vm("SQL01")))
                .when(new Incident.FailSiteLine(link.one(), link.other()));
        String planned = "Planned Failover…";
        assertThat(open(planned).prerequisites())
                .filteredOn(each -> !each.isMet())
                .hasSize(4);

        assertThat(List.of(fix(planned), fix(planned), fix(planned), fix(planned), fix(planned)))
                .containsExactly(
                        "Restore WAN Link…",
                        "Resume Replication…",
                        "Resume SQL01…",
                        "Shut Down…",
                        "Replication Settings…");
        finish(ReplicaServerWizard.create(story.state(), story.host("HV01")), "enabled", "true");
        finish(open(planned), "reverse", "true");

        assertThat(story.state().replicas().get(1).primary()).isEqualTo(story.vm("SQL01@HV02"));
    }

    @Test
    void theVmStartsWithoutReversalWhichCanFollowLater() {
        fix("Planned Failover…");
        finish(open("Planned Failover…"));
        story.runsOn("SQL01@HV02", "HV02");

        finish(open("Reverse Replication…"));

        assertThat(card().note()).startsWith("The primary is on HV02");
    }

    @Test
    void anUnplannedFailoverIsReversedWhenTheFormerPrimaryIsBack() {
        story.failsPower("HV01").advance(TEN_MINUTES);
        finish(open("Failover…"));
        story.isRepaired("HV01").advance(TEN_MINUTES);
        story.when(new OperatorCommand.StopVm(story.vm("SQL01"), StopKind.TURN_OFF));
        select("Complete Failover");
        select("Set as Replica");
        finish(open("Reverse Replication…"));
        story.advance(Duration.ofHours(1));

        assertThat(card().note()).startsWith("The primary is on HV02");
        assertThat(open("Planned Failover…").prerequisites())
                .filteredOn(each -> !each.isMet())
                .extracting(WizardPrerequisite::condition)
                .containsExactly("The primary VM is off");
    }

    @Test
    void theNextStepsNeedNoHistory() {
        story.failsPower("HV01");
        finish(open("Failover…"), "start", "false");

        assertThat(Failover.of(story.state(), new Tales(), Optional.empty())
                        .orElseThrow()
                        .offers())
                .extracting(Failover.Offer::label)
                .containsExactly("Start", "Complete Failover", "Cancel Failover", "Reverse Replication…");
    }

    @Test
    void azureHasNoHyperVFailover() {
        story = TwoPlaces.replicatingToAzure().advance(TEN_MINUTES);

        assertThat(card().offers()).isEmpty();
        assertThat(card().note()).contains("vault");
    }

    @Test
    void whatADisasterCostIsToldInParts() {
        story.failsPower("HV01").advance(TEN_MINUTES);
        finish(open("Failover…"), "start", "false");
        story.when(((Action.Plain) actions().getFirst()).command()).advance(TEN_MINUTES);

        Outage outage = card().outages().getFirst();
        assertThat(outage.lostMicros()).isBetween(230_000_000L, 250_000_000L);
        assertThat(outage.parts())
                .extracting(Outage.Part::what)
                .containsExactly("time to failover", "time to start", "boot");
        assertThat(outage.parts().getFirst().micros()).isEqualTo(600_000_000L);
        assertThat(outage.over()).isTrue();
    }

    @Test
    void aTestVmIsCreatedAndDeleted() {
        finish(open("Test Failover…"));
        assertThat(actions()).extracting(Action::words).contains("Stop Test Failover");
        select("Stop Test Failover");

        assertThat(story.state().vms()).hasSize(2);
        story.runsOn("SQL01", "HV01");
    }
}
