package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.design.HostStorage;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.testing.SharedAssessments;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A shortage on owned equipment is a condition of the verdict, not only a note on the bill.
@NullMarked
class EquipmentConditionsTest {
    private static final String TWO_SITES = """
            needs: { siteDisaster: { rpo: 15m, rto: 4h } }
            have: { windows: 2022, datacenterEdition: yes, domain: yes, hosts: 3, hostCores: 32, hostMemory: 384GB,
              oneCluster: yes, sharedStorage: yes, witness: yes, vmCount: 21, vcpus: 80, vmMemory: 500GB,
              largestVm: 64GB, vmStorage: 18TB, largestDisk: 14TB, writes: 8MB/s, secondSite: yes, secondSiteHosts: 2,
              secondSiteHostMemory: 384GB, secondSiteHostCores: 32, secondSiteStorage: 24TB, betweenSites: 1Gbit/s }
            """;

    @Test
    void aReplicaThatFitsOnNoEqualHostMakesTheVerdictConditional() {
        Assessment assessment = assess(TWO_SITES);
        DesignResult design = assessment.recommended();

        assertThat(design.finalState()).isEqualTo(VerdictState.MET_IF);
        assertThat(limits(design)).containsExactly("DST-020");
        assertThat(design.conditions())
                .extracting(DesignCondition::detail)
                .anyMatch(text -> text.contains("3.8 TiB more than"));
        assertThat(AdviceSummary.write(assessment).replaceAll("\\s+", " "))
                .contains("Site failure: Met if", "DR01 can store 15.8 TiB", "3.8 TiB more than");
    }

    @Test
    void replicasArePlacedByStorageWhereThatAvoidsTheShortage() {
        DesignResult design = assess(TWO_SITES.replace("14TB", "10TB")).recommended();

        assertThat(design.finalState()).isEqualTo(VerdictState.MET);
        assertThat(design.design().hostStorage())
                .extracting(HostStorage::requiredBytes)
                .allMatch(bytes -> bytes <= 12L << 40);
        assertThat(design.bill().lines()).isEmpty();
    }

    @Test
    void storageDoesNotPlaceMoreVmsOnAHostThanItCanStart() {
        String small =
                TWO_SITES.replace("14TB", "10TB").replace("secondSiteHostMemory: 384GB", "secondSiteHostMemory: 288GB");

        assertThat(limits(assess(small).recommended())).containsExactly("DST-020");
    }

    @ParameterizedTest
    @CsvSource({"2TB, no, false", "2TB, unknown, true", "1.5TB, unknown, false", "3TB, no, true"})
    void ownedDrivesMustSufficeAsAMirrorOfDataSheetSizes(String disks, String decimal, boolean conditional) {
        String unit = decimal.equals("no") ? ", decimalDriveSizes: no" : "";
        DesignResult design = assess("""
                needs: { unplannedHostFailure: { rpo: 1h, rto: 4h } }
                have: { datacenterEdition: no, hosts: 2, hostMemory: 64GB, vmCount: 4, vmMemory: 40GB, vmStorage: %s,
                  sharedStorage: no, capacityDrives: 2, capacityDriveSize: 2TB, writes: 1MB/s%s }
                """.formatted(disks, unit)).recommended();

        assertThat(limits(design).contains("DST-021")).isEqualTo(conditional);
    }

    @ParameterizedTest
    @CsvSource({"0, MET", "200, MET_IF"})
    void aLinkThatGrowthExceedsMakesTheVerdictConditional(int growth, VerdictState state) {
        DesignResult design = assess("""
                needs: { siteDisaster: { rpo: 15m, rto: 4h } }
                have: { windows: 2022, datacenterEdition: yes, domain: yes, hosts: 2, hostCores: 32, hostMemory: 384GB,
                  sharedStorage: no, vmCount: 4, vcpus: 8, vmMemory: 32GB, vmStorage: 200GB, writes: 8MB/s,
                  averageWrites: 8MB/s, secondSite: yes, secondSiteHosts: 1, secondSiteHostMemory: 384GB,
                  secondSiteHostCores: 32, secondSiteStorage: 4TB, betweenSites: 100Mbit/s, growthPercent: %d }
                """.formatted(growth)).recommended();

        assertThat(design.finalState()).isEqualTo(state);
        assertThat(limits(design).contains("DRP-020")).isEqualTo(growth > 0);
    }

    @Test
    void licensesAreCountedInPacksAndEveryBillHasAOneTimeSum() {
        Assessment assessment = assess("""
                needs: { unplannedHostFailure: yes }
                have: { vmCount: 20, vcpus: 60, vmMemory: 300GB, vmStorage: 4TB, sharedStorage: yes, witness: yes }
                target: { hosts: 2, hostSockets: 2, hostCores: 48 }
                prices: { datacenterCorePack: 10 }
                """);
        var json = BillOfMaterialsJson.write(BillOfMaterials.of(assessment.recommended()));

        assertThat(AdviceSummary.write(assessment)).containsIgnoringWhitespaces("Datacenter (48 two-core packs)");
        assertThat(json.at("/oneTime/partialTotal").decimalValue()).isEqualByComparingTo("480");
    }

    private static List<String> limits(DesignResult design) {
        return design.limits().stream().map(Check::rule).toList();
    }

    private static Assessment assess(String yaml) {
        return SharedAssessments.of(TestReports.scenario(yaml));
    }
}
