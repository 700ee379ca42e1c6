package io.faultline.planning.assessment.compliance;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Holdings;
import io.faultline.planning.assessment.current.CurrentCompliance;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryCluster;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.result.compliance.ComplianceRow;
import io.faultline.planning.search.Assessor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// Compares the table with plain arithmetic, for generated clusters and policies. Every VM has 8 GB, 2 vCPUs and a disk
/// of 100 GB; every host has 64 cores, and keeps 8 GB for itself.
@NullMarked
class ComplianceArithmeticTest {

    private static final List<Integer> VERSIONS = List.of(2016, 2019, 2022, 2025);
    private static final List<String> WITNESSES = List.of("none", "fileShare", "cloud");

    private record Case(
            List<Integer> hostGigabytes,
            int vms,
            int volumeGigabytes,
            boolean pooled,
            int windows,
            String witness,
            int spare,
            int headroom,
            int vcpuTenths,
            int oldest,
            int poolNodes) {

        static Case draw(Random random) {
            int hosts = 2 + random.nextInt(7);
            List<Integer> memory = IntStream.range(0, hosts)
                    .mapToObj(_ -> 128 * (1 + random.nextInt(3)))
                    .toList();
            int vms = hosts * (1 + random.nextInt(15));
            return new Case(
                    memory,
                    vms,
                    vms * random.nextInt(90, 180),
                    hosts > 2 && random.nextBoolean(),
                    VERSIONS.get(random.nextInt(4)),
                    WITNESSES.get(random.nextInt(3)),
                    1 + random.nextInt(Math.min(3, hosts - 1)),
                    5 * (1 + random.nextInt(12)),
                    1 + random.nextInt(6),
                    VERSIONS.get(random.nextInt(4)),
                    3 + random.nextInt(4));
        }

        Map<String, String> expected() {
            int hosts = hostGigabytes.size();
            int available = hostGigabytes.stream()
                    .sorted()
                    .limit(hosts - spare)
                    .mapToInt(size -> size - 8)
                    .sum();
            boolean quorum = !witness.equals("none") || (hosts - 1) / 2 >= spare;
            boolean pool = !pooled || spare == 1 || (spare == 2 && hosts >= 4);
            Map<String, String> states = new TreeMap<>();
            states.put("spareHosts", state(8 * vms <= available && quorum && pool));
            states.put("memoryHeadroom", state(100 * 8 * vms <= available * (100 - headroom)));
            states.put("cpuHeadroom", "UNKNOWN");
            states.put("storageHeadroom", state(100 * 100 * vms <= volumeGigabytes * (100 - headroom)));
            states.put("vcpusPerCore", state(10 * 2 * vms <= vcpuTenths * 64 * (hosts - spare)));
            states.put("siteCapacity", "NOT_APPLICABLE");
            states.put("oldestWindows", state(windows >= oldest));
            states.put("allowCloudServices", state(!witness.equals("cloud")));
            states.put("minimumS2dNodes", pooled ? state(hosts >= poolNodes) : "NOT_APPLICABLE");
            states.put("forbiddenArchitectures", state(!pooled));
            return states;
        }

        private static String state(boolean kept) {
            return kept ? "COMPLIES" : "VIOLATES";
        }

        Map<String, String> actual() {
            List<InventoryHost> hosts = IntStream.range(0, hostGigabytes.size())
                    .mapToObj(host -> TestInventories.host("hv" + host, "Prod", hostGigabytes.get(host)))
                    .toList();
            List<InventoryVm> guests = IntStream.range(0, vms)
                    .mapToObj(vm -> TestInventories.vm("vm" + vm, "hv" + vm % hosts.size(), 8))
                    .toList();
            String scenario = """
                    needs: {}
                    have: { windows: %s, secondSite: no, hostMemoryReserve: 8GB, %s, %s }
                    policy: { spareHosts: %s, headroomPercent: %s, vcpusPerCore: 0.%s, oldestWindows: %s,
                              allowCloudServices: no, minimumS2dNodes: %s, forbiddenArchitectures: [s2dCluster] }
                    """.formatted(
                            windows,
                            witness.equals("none") ? "witness: no" : "witnessKind: " + witness,
                            pooled ? "resiliency: threeWayMirror" : "sharedStorage: yes",
                            spare,
                            headroom,
                            vcpuTenths,
                            oldest,
                            poolNodes);
            var cluster = new InventoryCluster("Prod", Holdings.UNKNOWN, pooled, Map.of(), "");
            var inventory =
                    new Inventory(InventorySource.RVTOOLS, List.of(cluster), hosts, guests, List.of(), List.of());
            return CurrentCompliance.of(
                            TestInventories.environment(inventory, scenario),
                            Optional.of(volumeGigabytes * TestInventories.GB),
                            new Assessor(Advisor.shipped()))
                    .rows()
                    .stream()
                    .collect(Collectors.toMap(
                            ComplianceRow::key, row -> row.state().name()));
        }
    }

    @Test
    void theTableAgreesWithPlainArithmetic() {
        Set<String> seen = new TreeSet<>();
        var random = new Random(124);
        for (int round = 0; round < Sweep.of(60, 3_000); round++) {
            Case drawn = Case.draw(random);

            assertThat(drawn.actual()).as(drawn.toString()).isEqualTo(drawn.expected());
            drawn.expected().forEach((limit, state) -> seen.add(limit + " " + state));
        }
        assertThat(seen)
                .as("Both sides of eight limits, and three other results")
                .hasSize(19);
    }
}
