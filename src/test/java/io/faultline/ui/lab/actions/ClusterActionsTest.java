package io.faultline.ui.lab.actions;

import static io.faultline.testing.VmPlan.vm;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.host.Software;
import io.faultline.fabric.task.UpdatingOptions;
import io.faultline.testing.Fabrics;
import io.faultline.testing.Story;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What the "Cluster…" menu offers.
class ClusterActionsTest {
    private final Story story =
            Story.of(Fabrics.cluster(3, vm("SQL01").on("HV01"), vm("WEB01").on("HV02")));

    @Test
    void aRunIsBegunAndThenStoppedFromTheMenu() {
        assertThat(lines())
                .containsExactly("Invoke-CauRun -ClusterName CLU1 -MaxRetriesPerNode 3 -FailbackMode Immediate -Force");
        start();
        assertThat(lines()).containsExactly("Stop-CauRun -ClusterName CLU1 -Force");
    }

    @Test
    void theLevelIsOfferedWhenEveryNodeIsNewer() {
        var state = story.state();
        for (var host : story.state().hosts()) {
            state = state.withHost(host.withSoftware(Software.of(WindowsVersion.WS2025)));
        }
        assertThat(ClusterActions.of(state, state.clusters().getFirst()))
                .extracting(Action::line)
                .contains("Update-ClusterFunctionalLevel -Force");
    }

    @Test
    void aHostThatStandsAloneCanBeAddedOrSetUp() {
        story.when(new OperatorCommand.RemoveNode(story.host("HV03"))).settle();

        assertThat(ClusterActions.membership(story.state(), story.state().host(story.host("HV03"))))
                .extracting(Action::line)
                .containsExactly("Add-ClusterNode -Name HV03", "Install-HostOperatingSystem -Name HV03 -Version 2025");
    }

    private Story start() {
        return story.when(new OperatorCommand.StartUpdatingRun(cluster().id(), UpdatingOptions.USUAL));
    }

    private Cluster cluster() {
        return story.state().clusters().getFirst();
    }

    private List<String> lines() {
        return ClusterActions.of(story.state(), cluster()).stream()
                .map(Action::line)
                .filter(line -> line.contains("-CauRun"))
                .toList();
    }
}
