package io.faultline.simulation.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Blueprints;
import io.faultline.fabric.event.ReplicationEvent.ChangesReplicated;
import io.faultline.testing.Scripted;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class ApplicationConsistentPointsTest {
    @ParameterizedTest
    @CsvSource({"1, AAAAA", "2, AsAsA", "4, AsssA"})
    void hourlyPointsAreApplicationConsistentAtTheVssFrequency(int hours, String applicationOrStandard) {
        Scripted run = Scripted.of(
                Blueprints.text("second-site"),
                "Set-VMReplication SQL01 -ComputerName HV01 -RecoveryHistory 8 -VSSSnapshotFrequencyHour " + hours,
                "+6h");

        assertThat(run.all(ChangesReplicated.class).stream()
                        .filter(cycle -> cycle.point() && cycle.vm().name().equals("SQL01"))
                        .map(cycle -> cycle.consistent() ? "A" : "s")
                        .collect(Collectors.joining()))
                .startsWith(applicationOrStandard);
    }
}
