package io.faultline.planning.assessment.compliance;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Holdings;
import io.faultline.planning.assessment.current.CurrentCompliance;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryCluster;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVolume;
import io.faultline.planning.result.compliance.ComplianceRow;
import io.faultline.planning.search.Assessor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// Compares the rows that depend on single volumes and VMs with plain arithmetic. The three hosts have 256 GB each, of
/// which they keep 8 GB.
@NullMarked
class VolumeArithmeticTest {
    private static final long GB = 1L << 30;
    private static final int LOCAL_DISK = -1;
    private static final int MEMORY_OF_TWO_HOSTS = 2 * (256 - 8);

    /// A VM with one disk. Sizes are in GB, and 0 is a size that the inventory lacks.
    private record Guest(InventoryVm.Status status, int volume, int disk, int memory) {
        static Guest draw(Random random, int volumes, boolean gaps) {
            var status = List.of(InventoryVm.Status.POWERED_OFF, InventoryVm.Status.REPLICA, InventoryVm.Status.RUNNING)
                    .get(Math.min(2, random.nextInt(6)));
            boolean local = status == InventoryVm.Status.REPLICA && random.nextBoolean();
            boolean unsized = gaps && status == InventoryVm.Status.RUNNING && random.nextInt(4) == 0;
            return new Guest(
                    status,
                    local ? LOCAL_DISK : random.nextInt(volumes),
                    unsized ? 0 : random.nextInt(20, local ? 2_000 : 300),
                    unsized ? 0 : 8 * random.nextInt(1, 12));
        }

        InventoryVm toVm(int index) {
            Long bytes = disk == 0 ? null : disk * GB;
            return new InventoryVm(
                    "vm" + index,
                    "hv" + index % 3,
                    "Prod",
                    status,
                    memory == 0 ? null : memory * GB,
                    2,
                    new InventoryVm.Disks(bytes, null, bytes, volume == LOCAL_DISK ? "D:" : "V" + volume),
                    null,
                    "",
                    new InventoryVm.Settings(volume != LOCAL_DISK, 2000, null, List.of(), List.of(), "", null));
        }
    }

    private record Case(List<Integer> volumes, List<Guest> guests, int headroom) {
        static Case draw(Random random) {
            List<Integer> volumes =
                    random.ints(random.nextInt(1, 5), 600, 2_500).boxed().toList();
            boolean gaps = random.nextInt(3) == 0;
            return new Case(
                    volumes,
                    Stream.concat(
                                    Stream.of(new Guest(InventoryVm.Status.RUNNING, 0, 50, 8)),
                                    Stream.generate(() -> Guest.draw(random, volumes.size(), gaps))
                                            .limit(random.nextInt(4, 14)))
                            .toList(),
                    5 * random.nextInt(1, 9));
        }

        Map<String, String> expected() {
            boolean full = IntStream.range(0, volumes.size())
                    .anyMatch(volume -> 100
                                    * guests.stream()
                                            .filter(guest -> guest.volume() == volume)
                                            .mapToInt(Guest::disk)
                                            .sum()
                            > volumes.get(volume) * (100 - headroom));
            int memory = guests.stream()
                    .filter(guest -> guest.status() == InventoryVm.Status.RUNNING)
                    .mapToInt(Guest::memory)
                    .sum();
            return Map.of(
                    "storageHeadroom", state(full),
                    "memoryHeadroom", state(100 * memory > MEMORY_OF_TWO_HOSTS * (100 - headroom)));
        }

        /// The known sizes can show a shortage, but not that there is none.
        private String state(boolean exceeded) {
            return exceeded
                    ? "VIOLATES"
                    : guests.stream().anyMatch(guest -> guest.disk() == 0) ? "UNKNOWN" : "COMPLIES";
        }

        Map<String, String> actual() {
            var inventory = new Inventory(
                    InventorySource.COLLECTOR,
                    List.of(new InventoryCluster("Prod", Holdings.UNKNOWN, false, Map.of(), "")),
                    IntStream.range(0, 3)
                            .mapToObj(host -> TestInventories.host("hv" + host, "Prod", 256))
                            .toList(),
                    IntStream.range(0, guests.size())
                            .mapToObj(vm -> guests.get(vm).toVm(vm))
                            .toList(),
                    IntStream.range(0, volumes.size())
                            .mapToObj(volume -> new InventoryVolume(
                                    "V" + volume, "Prod", volumes.get(volume) * GB, null, InventoryVolume.Kind.SHARED))
                            .toList(),
                    List.of());
            String scenario = """
                    needs: {}
                    have: { windows: 2025, witness: yes, hostMemoryReserve: 8GB }
                    policy: { spareHosts: 1, headroomPercent: %s }
                    """.formatted(headroom);
            long total = volumes.stream().mapToLong(size -> size * GB).sum();
            return CurrentCompliance.of(
                            TestInventories.environment(inventory, scenario),
                            Optional.of(total),
                            new Assessor(Advisor.shipped()))
                    .rows()
                    .stream()
                    .filter(row -> expected().containsKey(row.key()))
                    .collect(Collectors.toMap(
                            ComplianceRow::key, row -> row.state().name()));
        }
    }

    @Test
    void severalVolumesReplicasAndMissingSizesAgreeWithPlainArithmetic() {
        Set<String> seen = new TreeSet<>();
        var random = new Random(124);
        for (int round = 0; round < Sweep.of(60, 2_000); round++) {
            Case drawn = Case.draw(random);

            assertThat(drawn.actual()).as(drawn.toString()).isEqualTo(drawn.expected());
            drawn.expected().forEach((limit, state) -> seen.add(limit + " " + state));
        }
        assertThat(seen).as("Three results of two limits").hasSize(6);
    }
}
