package io.faultline.planning.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.source.ProblemException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FabricRefusalTest {
    @Test
    void theMessageNamesNoBlueprintKey() {
        String text = "hosts: [{ name: HV1, cores: 2 }]\nvms: [{ name: A, on: HV1, processorCount: 9 }]\n";
        assertThatThrownBy(() -> Fabric.of(text, List.of(), Duration.ZERO))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refused -> assertThat(refused.problems().getFirst().message())
                                .contains("outside the range")
                                .doesNotContain("vms[0]"));
    }
}
