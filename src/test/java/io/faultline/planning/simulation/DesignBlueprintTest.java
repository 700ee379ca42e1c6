package io.faultline.planning.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Processor;
import io.faultline.advisor.ProductLimits;
import io.faultline.fabric.CpuVendor;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.state.FabricState;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.RequirementVerdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DesignBlueprintTest {
    private static final long GB = 1L << 30;

    @Test
    void hostsAndVmsOfADesignMayAllDiffer() {
        InfrastructureDesign uniform = design("unplannedHostFailure: yes", "hosts: 2, sharedStorage: yes, vmCount: 3");
        List<DesignHost> hosts = List.of(
                new DesignHost(
                        "OLD01",
                        true,
                        new Processor(CpuVendor.INTEL, "Haswell"),
                        16,
                        192 * GB,
                        WindowsVersion.WS2025,
                        true,
                        true),
                new DesignHost(
                        "NEW01",
                        true,
                        new Processor(CpuVendor.INTEL, "Granite Rapids"),
                        96,
                        1_024 * GB,
                        WindowsVersion.WS2025,
                        true,
                        false));
        List<DesignVm> vms = List.of(
                new DesignVm("SQL01", 0, 1, 0, 400 * GB, 30 * GB, 9_000_000),
                new DesignVm("WEB01", 0, 0, 0, 6 * GB, 20 * GB, 70_000),
                new DesignVm("DC01", 0, 1, 0, 3 * GB, 10 * GB, 1_000));

        FabricState state = DesignBlueprint.fabric(new InfrastructureDesign(
                        uniform.scenario(),
                        uniform.architecture(),
                        uniform.values(),
                        uniform.topology(),
                        hosts,
                        uniform.groups(),
                        vms,
                        uniform.storage(),
                        Map.of(),
                        uniform.replication(),
                        uniform.limits()))
                .blueprint()
                .state();

        assertThat(state.hosts().stream()
                        .map(host -> host.id().name() + " " + host.cpu().name() + " " + host.memoryBytes() / GB))
                .containsExactly("OLD01 Haswell 192", "NEW01 Granite Rapids 1024");
        assertThat(state.vms().stream()
                        .map(vm -> vm.id().title() + " " + vm.owner().name() + " "
                                + vm.spec().memory().bytes() / GB))
                .containsExactly("SQL01 NEW01 400", "WEB01 OLD01 6", "DC01 NEW01 3");
    }

    @Test
    void aGivenValueThatIsNotSimulatedIsListedWithTheReason() {
        InfrastructureDesign design =
                design("unplannedHostFailure: yes", "hosts: 3, sharedStorage: yes, toAzure: 1Gbit/s");

        assertThat(OmittedValues.of(design))
                .extracting(omission -> omission.key() + ", " + omission.value() + ": " + omission.reason())
                .containsExactly("toAzure, 1 Gbit/s: The design does not replicate to Azure.");
    }

    @Test
    void aDesignBeyondTheSimulatorsLimitsStaysCalculated() {
        DesignResult design = Scenarios.recommended(
                Scenarios.of("needs: { siteDisaster: yes }\nhave: { hosts: 70, secondSite: yes }"));

        DesignProof proof = DesignProof.run(design, ProductLimits.shipped(), Proof.SEED);

        assertThat(proof.problem()).contains("up to 64 hosts");
        assertThat(proof.design().requirements()).isNotEmpty().noneMatch(RequirementVerdict::isSimulated);
    }

    private static InfrastructureDesign design(String needs, String have) {
        return Scenarios.recommended(Scenarios.of("needs: { " + needs + " }\nhave: { " + have + " }"))
                .design();
    }
}
