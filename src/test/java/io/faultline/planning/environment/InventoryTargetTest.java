package io.faultline.planning.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Piece;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.Proof;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class InventoryTargetTest {

    private static final Assessor ASSESSOR = new Assessor(Advisor.shipped());
    private static final String NEEDS = "plannedHostMaintenance: yes, unplannedHostFailure: { rto: 30m }";

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"replace", "{ storage: s2d }", "{ strategy: extend, hostMemory: 384GB }", "keep"})
    void theConfigurationsOfAnInventoryPassTheirSimulation(String target) {
        Scenario scenario = TestInventories.environment(
                        TestInventories.cluster(2, 34),
                        "needs: { " + NEEDS + " }\nhave: { windows: 2025, sharedStorage: yes }\ntarget: " + target)
                .scenario();
        DesignResult design = ASSESSOR.assess(scenario).recommended();

        assertThat(design.design().vms()).hasSize(34).anyMatch(vm -> vm.name().equals("SQL0"));
        assertThat(design.design().hosts().getFirst().name().startsWith("esx"))
                .isEqualTo(!scenario.target().is(Strategy.REPLACE));
        assertThat(new Proof(design, ProductLimits.shipped(), 2, Proof.SEED)
                        .run()
                        .simulatedDesign()
                        .requirements())
                .allMatch(verdict -> verdict.isSimulated() && verdict.state() == VerdictState.MET_IF);
    }

    @ParameterizedTest
    @EnumSource(
            value = InventorySource.class,
            names = {"RVTOOLS", "COLLECTOR"})
    void onlyHyperVHostsRestrictTheProcessorOfPlannedHosts(InventorySource source) {
        Inventory listed = TestInventories.cluster(2, 4);
        Scenario scenario = TestInventories.environment(
                        new Inventory(source, List.of(), listed.hosts(), listed.vms(), List.of(), List.of()),
                        "needs: { " + NEEDS
                                + " }\nhave: { windows: 2025, sharedStorage: yes, newHosts: { maker: amd } }")
                .scenario();

        DesignResult design = ASSESSOR.assess(scenario).recommended();

        assertThat(design.changes()).noneMatch(change -> change.piece() == Piece.PROCESSORS);
        assertThat(design.design().scenario().target().is(Strategy.REPLACE)).isEqualTo(!source.isVmware());
        assertThat(design.conditions())
                .filteredOn(condition -> condition.text().contains("shut down for the move from Intel to AMD"))
                .hasSize(source.isVmware() ? 0 : 1);
    }
}
