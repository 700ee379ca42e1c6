package io.faultline.planning.report;

import static io.faultline.planning.environment.TestInventories.GB;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.design.DesignVolume;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVolume;
import io.faultline.planning.inventory.InventoryVolume.Kind;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.simulation.DesignValueRow;
import io.faultline.testing.SharedAssessments;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@NullMarked
class ExistingStorageTest {

    private static final String PROTOCOL = "Confirm that the existing storage offers iSCSI, Fibre Channel or SMB 3.";

    @ParameterizedTest
    @EnumSource(names = {"RVTOOLS", "COLLECTOR"})
    void overprovisionedVolumesShowTheirSizeAndWhatIsMissing(InventorySource source) {
        DesignResult design = assess(source, Kind.SHARED, 4_096);

        assertThat(design.figures().storage().getFirst().rows())
                .extracting(row -> row.get(0) + ": " + row.get(1))
                .containsExactly(
                        "VM disks today: 10 TiB",
                        "+ Growth (20%): 12 TiB",
                        "+ Headroom (20% free): 15 TiB",
                        "2 volumes, extended: 15 TiB",
                        "Existing volumes: 8 TiB");
        assertThat(design.conditions())
                .filteredOn(condition -> condition.text().equals("Extend the shared volumes from 8 TiB to 15 TiB."))
                .singleElement()
                .extracting(DesignCondition::detail)
                .asString()
                .contains("ds0 from 4 TiB to 7.5 TiB", "The VMs use 5 TiB today");
        assertThat(conditions(design).contains(PROTOCOL)).isEqualTo(source.isVmware());
    }

    @Test
    void volumesThatHoldTheGrowthKeepTheirSize() {
        DesignResult design = assess(InventorySource.RVTOOLS, Kind.SHARED, 6_200);

        assertThat(design.design().volumes())
                .extracting(DesignVolume::sizeBytes)
                .containsOnly(6_200 * GB);
        assertThat(conditions(design)).noneMatch(text -> text.startsWith("Extend"));
        assertThat(DesignValueRow.of(design))
                .extracting(row -> row.key() + ": " + row.value())
                .contains("hostMemory: 256 GB to 384 GB");
    }

    @Test
    void vsanIsNotReusedAsAnArray() {
        DesignResult design = assess(InventorySource.RVTOOLS, Kind.POOLED, 40_000);

        assertThat(design.design().volumes()).noneMatch(DesignVolume::existing);
        assertThat(conditions(design)).doesNotContain(PROTOCOL);
    }

    private static List<String> conditions(DesignResult design) {
        return design.conditions().stream().map(DesignCondition::text).toList();
    }

    /// Assesses ten VMs with disks of 1 TiB, half used, on two volumes.
    private static DesignResult assess(InventorySource source, Kind kind, long volumeGibibytes) {
        List<InventoryHost> hosts = IntStream.range(0, 3)
                .mapToObj(host -> TestInventories.host("h" + host, "Prod", host == 0 ? 384 : 256))
                .toList();
        List<InventoryVm> vms = IntStream.range(0, 10)
                .mapToObj(vm -> new InventoryVm(
                        "vm" + vm,
                        "h" + (vm % 3),
                        "",
                        InventoryVm.Status.RUNNING,
                        8 * GB,
                        2,
                        new InventoryVm.Disks(1_024 * GB, 512 * GB, null, "ds" + (vm % 2)),
                        null,
                        "Windows Server 2022",
                        InventoryVm.Settings.UNKNOWN))
                .toList();
        List<InventoryVolume> volumes = IntStream.range(0, 2)
                .mapToObj(volume -> new InventoryVolume("ds" + volume, "Prod", volumeGibibytes * GB, null, kind))
                .toList();
        var inventory = new Inventory(source, List.of(), hosts, vms, volumes, List.of());
        String yaml = "needs: { unplannedHostFailure: { rto: 10m } }\nhave: { growthPercent: 20 }";
        return SharedAssessments.of(TestInventories.environment(inventory, yaml).scenario())
                .designs()
                .getFirst();
    }
}
