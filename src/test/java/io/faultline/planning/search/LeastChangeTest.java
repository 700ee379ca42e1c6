package io.faultline.planning.search;

import static io.faultline.planning.search.Assessments.changes;
import static io.faultline.planning.search.Assessments.designFor;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Technology;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignAim;
import io.faultline.planning.result.DesignResult;
import org.junit.jupiter.api.Test;

/// Two standalone hosts on shared storage, which can form a cluster without a purchase.
class LeastChangeTest {

    @Test
    void aBackupThatNeedsNoChangeComesBeforeAFreeCluster() {
        Assessment assessment = assess("2h");

        assertThat(changes(designFor(assessment, DesignAim.LEAST_COST)))
                .containsExactly("Create a failover cluster from the hosts");
        DesignResult leastChange = designFor(assessment, DesignAim.LEAST_CHANGE);
        assertThat(leastChange.technologies()).containsExactly(Technology.BACKUP);
        assertThat(leastChange.changes()).isEmpty();
    }

    @Test
    void aBackupThatMissesTheRtoDoesNot() {
        assertThat(changes(designFor(assess("9h"), DesignAim.LEAST_CHANGE)))
                .containsExactly("Create a failover cluster from the hosts");
    }

    private static Assessment assess(String restoreTime) {
        return Assessments.ASSESSOR.assess(SoundScenario.of(
                "unplannedHostFailure: { rpo: 4h, rto: 8h }",
                "hosts: 2, vmMemory: 100GB, oneCluster: no, backupInterval: 1h, restoreHosts: yes, restoreTime: "
                        + restoreTime));
    }
}
