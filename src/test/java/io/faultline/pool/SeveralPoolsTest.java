package io.faultline.pool;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.blueprint.Blueprint;
import io.faultline.fabric.state.FabricState;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SeveralPoolsTest {
    @Test
    void aPoolCountsOnlyItsOwnServers() {
        FabricState state = twoClusters("10TB");

        assertThat(state.storage().disks()).hasSize(2);
        assertThat(state.storage().pools())
                .extracting(pool -> PoolSpace.room(state, pool).servers())
                .containsExactly(16, 16);
    }

    @Test
    void aPoolCannotUseTheDrivesOfAnother() {
        // Three copies of 22 TB exceed the 64 TB of one pool.
        assertThatThrownBy(() -> twoClusters("22TB")).hasMessageContaining("different size");
    }

    private static FabricState twoClusters(String secondVolume) {
        return Blueprint.read("two-pools.yaml", """
                defaults: { host: { drives: [{ count: 4, size: 1TB }] } }
                clusters:
                  - { name: A, nodes: [%s], storageSpacesDirect: { volumes: [{ name: First, size: 1TB }] } }
                  - { name: B, nodes: [%s], storageSpacesDirect: { volumes: [{ name: Second, size: %s }] } }
                """.formatted(nodes("A"), nodes("B"), secondVolume))
                .state();
    }

    private static String nodes(String prefix) {
        return IntStream.rangeClosed(1, 16).mapToObj(number -> prefix + number).collect(joining(", "));
    }
}
