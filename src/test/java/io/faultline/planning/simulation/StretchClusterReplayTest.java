package io.faultline.planning.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.Technology;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.DesignResult;
import io.faultline.testing.SharedAssessments;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("long")
class StretchClusterReplayTest {

    @Test
    void redirectedIoLeavesRoomForLiveMigrationBetweenTheSites() {
        assertThat(violations(101, "redirected-io")).isEmpty();
        assertThat(designs(RandomScenarios.kept("redirected-io")))
                .filteredOn(design -> design.design().storage().kind().isArray())
                .flatExtracting(DesignResult::changes)
                .anyMatch(change -> change.text().startsWith("Use NTFS"));
    }

    @Test
    void aReplacementIncludesTheSecondSiteOnlyIfItsHostsAreNodesOfTheOldCluster() {
        String stretched = RandomScenarios.kept("replaced-stretch-cluster");

        assertThat(violations(145, "replaced-stretch-cluster")).isEmpty();
        assertThat(replicaHosts(stretched)).isNotEmpty().allMatch(DesignHost::isNew);
        assertThat(replicaHosts(stretched.replace("stretched: yes", "stretched: no")))
                .anyMatch(host -> !host.isNew() && host.memoryBytes() == 2087L << 30);
    }

    private static List<String> violations(long seed, String name) {
        DesignProperties properties = new DesignProperties(1);
        properties.check(seed, RandomScenarios.kept(name));
        return properties.violations();
    }

    private static List<DesignHost> replicaHosts(String yaml) {
        return designs(yaml).stream()
                .map(DesignResult::design)
                .filter(design -> design.technologies().contains(Technology.HYPER_V_REPLICA))
                .map(InfrastructureDesign::hosts)
                .flatMap(List::stream)
                .filter(host -> !host.primarySite())
                .toList();
    }

    private static List<DesignResult> designs(String yaml) {
        return SharedAssessments.of(Scenario.of("stretched.yaml", yaml)).allDesigns();
    }
}
