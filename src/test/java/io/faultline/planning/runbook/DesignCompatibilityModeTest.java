package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.fabric.vm.CompatibilityMode;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.simulation.DesignBlueprint;
import io.faultline.testing.SharedAssessments;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class DesignCompatibilityModeTest {

    @ParameterizedTest
    @CsvSource({"2025, yes, COMMON", "2022, yes, MINIMUM", "2025, no, MINIMUM"})
    void onlyAClusterOn2025GetsTheDynamicMode(int windows, String clustered, CompatibilityMode mode) {
        Scenario scenario = Scenario.of("test.yaml", """
                format: faultline/scenario/1
                needs: { plannedHostMaintenance: yes }
                have: { windows: %d, hosts: 2, oneCluster: %s, sharedStorage: %s, domain: yes, hostMemory: 128GB,
                  vmCount: 2, vmMemory: 16GB, processors: [Xeon Gold 6130, Xeon Gold 6430], compatibilityMode: no }
                """.formatted(windows, clustered, clustered));
        DesignResult design = SharedAssessments.of(scenario).recommended();
        Runbook runbook = RunbookRun.complete(scenario, design, ProductLimits.shipped());

        assertThat(DesignBlueprint.fabric(design.design()).blueprint().state().vms())
                .extracting(vm -> vm.spec().hardware())
                .allMatch(hardware -> hardware.compatible() && hardware.mode() == mode);
        assertThat(runbook.steps()).noneMatch(step -> step.status() == RunbookStep.Status.FAILED);
        assertThat(RunbookMarkdown.write(runbook).contains("-CompatibilityForMigrationMode CommonClusterFeatureSet"))
                .isEqualTo(mode == CompatibilityMode.COMMON);
    }
}
