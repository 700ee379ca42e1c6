package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.environment.TestInventories;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("long")
class FullClusterFailbackTest {

    @Test
    void loadBalancingDoesNotTakeTheMemoryOfTheReturningVms() {
        // On this network, moving the VMs takes longer than the 30 minutes between two balancing passes.
        var inventory = TestInventories.of(
                IntStream.range(0, 8)
                        .mapToObj(host -> TestInventories.host("esx" + host, "Prod", 1024))
                        .toList(),
                IntStream.range(0, 56)
                        .mapToObj(vm -> TestInventories.vm("App" + vm, "esx" + (vm % 8), 124))
                        .toList());
        Runbook runbook = ExampleRunbook.run(TestInventories.environment(
                        inventory,
                        "needs: {unplannedHostFailure: yes}\nhave: {storageNetwork: 1Gbit/s, sharedStorage: yes}")
                .scenario());

        assertThat(runbook.steps())
                .filteredOn(step -> step.status() == RunbookStep.Status.FAILED)
                .extracting(step -> step.title() + ": " + step.observed())
                .isEmpty();
        assertThat(RunbookMarkdown.write(runbook))
                .containsSubsequence("AutoBalancerMode = 0", "back to the host", "AutoBalancerMode = 2");
    }
}
