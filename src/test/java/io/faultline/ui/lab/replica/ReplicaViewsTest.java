package io.faultline.ui.lab.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.fabric.VmId;
import io.faultline.fabric.command.ReplicationCommand.RemoveReplication;
import io.faultline.fabric.command.ReplicationCommand.StartFailover;
import io.faultline.fabric.command.ReplicationCommand.SuspendReplication;
import io.faultline.fabric.replica.ChangeLog;
import io.faultline.testing.Story;
import io.faultline.testing.TwoPlaces;
import io.faultline.ui.fabric.text.DisplayNames;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.ReplicasView;
import io.faultline.ui.fabric.view.ShippedView;
import io.faultline.ui.lab.pane.Glances;
import java.time.Duration;
import java.time.LocalTime;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// The page of what is replicated tells amounts so that a browser can let them grow.
class ReplicaViewsTest {
    private final Story story = TwoPlaces.replicating(Duration.ofMinutes(5), 3).advance(Duration.ofMinutes(6));

    private ReplicasView view() {
        return ReplicaViews.of(Glances.view(story), LocalTime.of(10, 0));
    }

    private ShippedView vm() {
        return Objects.requireNonNull(view().vms().get("1"));
    }

    @Test
    void nothingIsToldAnewBecauseALogGrows() {
        ReplicasView before = view();
        story.advance(Duration.ofMinutes(2));
        long now = story.simulation().now().micros();
        assertThat(view()).isEqualTo(before.at(now));

        ShippedView.Log told = vm().log();
        ChangeLog is = story.state().replicas().get(1).log();
        double grown = told.bytes() + told.rate() * (now - told.at()) / 1e6;
        assertThat(grown).isCloseTo(is.unsent(story.simulation().now()), within(1.0));
        assertThat((now - told.arrived()) / 1e6)
                .isCloseTo(is.behind(story.simulation().now()), within(1e-6));
    }

    @Test
    void aVmWithoutAReplicaIsNamedAndAReplicaHasItsOwnName() {
        assertThat(view().unprotected()).isNull();
        DisplayNames names = DisplayNames.of(story.state());
        VmId replica = story.state().replicas().get(1).replica();
        assertThat(names.withVmTitles(replica + " started on HV02")).isEqualTo("SQL01 started on HV02");
        assertThat(names.withVmTitles(replica + " shut down")).isEqualTo("SQL01 (HV02) shut down");

        Story two = TwoPlaces.replicating("ERP01");
        VmId secondSide = two.state().replicas().get(1).replica();
        two.when(new RemoveReplication(two.vm("SQL01"))).when(new RemoveReplication(secondSide));
        assertThat(ReplicaViews.of(Glances.view(two), LocalTime.NOON).unprotected())
                .isEqualTo("Not protected: SQL01 has no replica.");
    }

    @Test
    void aPlaceThatBurnsIsCutAndKeepsItsSide() {
        story.failsPower("HV01").advance(Duration.ofMinutes(1));
        assertThat(vm().primary().gone()).isTrue();
        assertThat(view().crossings().values()).singleElement().satisfies(crossing -> {
            assertThat(crossing.left().name()).isEqualTo("HV01");
            assertThat(crossing.left().state().cut()).isTrue();
            assertThat(crossing.right().state().cut()).isFalse();
        });

        story.when(new StartFailover(story.vm("SQL01@HV02"), null));
        ShippedView.Lost lost = Objects.requireNonNull(vm().lost());
        assertThat(lost.bytes()).isCloseTo(lost.micros() * 1.048_576, within(2e6));
    }

    @Test
    void healthHasItsReasons() {
        assertThat(vm().health().mark()).isEqualTo(Mark.UP);
        assertThat(vm().reasons()).isEmpty();
        story.when(new SuspendReplication(story.vm("SQL01@HV02")));
        assertThat(vm().health().word()).isEqualTo("Critical");
        assertThat(vm().reasons()).singleElement().asString().contains("SQL01").contains("paused");
        assertThat(vm().stage()).isEqualTo("Paused on the replica");
    }
}
