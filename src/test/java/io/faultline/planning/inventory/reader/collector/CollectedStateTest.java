package io.faultline.planning.inventory.reader.collector;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Told;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVolume;
import java.time.Instant;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class CollectedStateTest {
    private static final long GB = 1L << 30;

    private final ObjectNode root = CollectorFiles.recorded("recovery-cluster");

    private Inventory read() {
        return CollectorReader.read("c.json", root);
    }

    private ObjectNode at(String pointer) {
        return (ObjectNode) root.at(pointer);
    }

    @Test
    void aVmKeepsItsIdDynamicMemoryAndReplicationHealth() {
        InventoryVm portal = read().vms().getLast();

        assertThat(portal.id()).isEqualTo("6f1c2a90-0000-4000-8000-000000000013");
        assertThat(portal.dynamicMemory()).isEqualTo(new InventoryVm.DynamicMemory(4 * GB, GB / 2, 1024 * GB));
        assertThat(portal.replication())
                .isEqualTo(new InventoryVm.Replication(
                        "Suspended", "Critical", Instant.parse("2025-03-04T05:06:07Z"), "VAULT2"));
        assertThat(portal.averageWriteBytesPerSecond()).isEqualTo(1L << 20);
        assertThat(portal.writeBytesPerSecond()).isNull();
        assertThat(read().vms().get(1).dynamicMemory()).isNull();
        assertThat(read().vms().get(1).replication()).isNull();
    }

    @Test
    void aReplicaNamesItsPrimaryServerAndIsNotItselfProtected() {
        InventoryVm replica = read().vms().getFirst();

        assertThat(replica.replication())
                .isEqualTo(new InventoryVm.Replication("Replicating", "Normal", null, "trn-a.corp.fabrikam.example"));
        assertThat(replica.settings().replicaServer()).isEmpty();
    }

    @Test
    void aSharedDiskCountsOnceAndAClusterDiskIsSharedStorage() {
        at("/cluster").remove("volumes");
        Inventory inventory = read();

        assertThat(inventory.vms().get(1).disks().provisionedBytes()).isEqualTo(200 * GB);
        assertThat(inventory.vms().get(2).disks().provisionedBytes()).isEqualTo(100 * GB);
        assertThat(inventory.volumes())
                .containsExactly(
                        new InventoryVolume("Cluster disk E", "DR-CLU", 1024 * GB, null, InventoryVolume.Kind.SHARED));
        assertThat(inventory.clusters().getFirst().have().sharedStorage()).isEqualTo(Told.YES);
    }

    @Test
    void invalidTimesCountersAndMemoryRangesAreUnknown() {
        root.put("collected", "2026-01-31T23:00:00.1234567Z");
        assertThat(read().collected()).isEqualTo(LocalDate.of(2026, 1, 31));

        root.put("collected", "yesterday");
        at("/hosts/0/processorTimes/1").put("idle", 5);
        at("/vms/3/dynamicMemory").put("maximumBytes", GB);
        Inventory inventory = read();

        assertThat(inventory.collected()).isNull();
        assertThat(inventory.hosts().getFirst().cpuUsagePercent()).isNull();
        assertThat(inventory.hosts().getLast().cpuUsagePercent()).isEqualTo(35);
        assertThat(inventory.vms().getLast().dynamicMemory()).isNull();
        assertThat(String.join("\n", inventory.notes()))
                .contains("collected is not a time", "vms[3].dynamicMemory is not a range");
    }

    @Test
    void theOutputOfTheEarlierScriptImportsWithoutHealthOrNumberedIds() {
        Inventory earlier = CollectorReader.read(
                "c.json", CollectorFiles.json(CollectorFiles.FOLDER.resolve("earlier/san-cluster-anonymized.json")));
        Inventory current = CollectorReader.read("c.json", CollectorFiles.recorded("san-cluster-anonymized"));

        // The stand-in for Get-Cluster had fewer settings when the earlier file was recorded.
        assertThat(earlier.clusters())
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("settings")
                .isEqualTo(current.clusters());
        assertThat(current.clusters().getFirst().settings())
                .containsAllEntriesOf(earlier.clusters().getFirst().settings());
        assertThat(earlier.vms())
                .allMatch(vm -> vm.id().isEmpty() && vm.replication() == null)
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("replication")
                .isEqualTo(current.vms());
        assertThat(String.join("\n", earlier.notes())).contains("whether replication is healthy", "-KeyFile");
    }
}
