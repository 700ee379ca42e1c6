package io.faultline.simulation.relationship;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.fabric.event.Event;
import io.faultline.kernel.Recorded;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@NullMarked
@Tag("long")
class RelationshipSwarmTest {
    @Test
    void invariantsHoldAndLimitsNeverPoseAsWindowsErrors() {
        Set<String> events = new TreeSet<>();
        for (int seed = 0; seed < Sweep.of(200, 3_000); seed++) {
            for (Recorded<Event> entry : RelationshipSwarm.run(seed).history().since(0)) {
                events.add(entry.event().name());
                if (entry.event() instanceof Event.CommandRefused refused) {
                    assertThat(refused.refusals())
                            .allMatch(refusal -> refusal.text().contains("this simulator")
                                    ? !refusal.code().matches("\\d.*|Invalid.*")
                                    : !refusal.code().matches("NotModelled|NotSupported"));
                }
            }
        }
        assertThat(events)
                .contains(
                        "NodeEvicted",
                        "NodeAdded",
                        "VmRemoved",
                        "VmImported",
                        "VmCheckpointApplied",
                        "ColdMigrationCompleted",
                        "SharedVolumeRemoved",
                        "ReplicationReversed",
                        "IscsiSessionEnded");
    }

    static IntStream seeds() {
        return IntStream.range(0, Sweep.of(25, 500));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aQueryGivesTheSameObjectsOnANodeAndRemotely(int seed) {
        var simulation = RelationshipSwarm.run(seed);
        new QueryAgreement(simulation.state(), simulation.now()).check();
    }
}
