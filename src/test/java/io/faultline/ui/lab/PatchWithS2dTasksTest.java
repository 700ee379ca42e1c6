package io.faultline.ui.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.grading.Verdict;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.testing.PlayedLab;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// The tasks that prepare a restart are ticked when they are done, not at the restart.
@NullMarked
class PatchWithS2dTasksTest {
    private final PlayedLab played = PlayedLab.of(LabLibrary.shipped().lab("patch-with-s2d"), Mode.GUIDED);

    @Test
    void eachPreparationIsTickedAtOnce() {
        played.answer("weak", "volume1").answer("weak", "volume2");
        Object node = played.variant().values().get("plan.one");

        played.type("Suspend-ClusterNode -Name " + node + " -Drain -Wait").settle();
        assertThat(isTicked(0)).isTrue();
        assertThat(isTicked(1)).isFalse();

        played.type("Get-StorageFaultDomain -Type StorageScaleUnit | Where-Object FriendlyName -eq " + node
                        + " | Enable-StorageMaintenanceMode")
                .settle();
        assertThat(isTicked(1)).isTrue();
        assertThat(isTicked(2)).isFalse();
    }

    private boolean isTicked(int task) {
        return played.step("patch").tasks().get(task).checks().stream()
                .allMatch(id -> played.sheet().verdict(id).orElseThrow().state() == Verdict.State.PASSED);
    }
}
