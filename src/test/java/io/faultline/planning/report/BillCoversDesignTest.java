package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.simulation.DesignBlueprint;
import io.faultline.precondition.VolumeSpace;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Draws customers, and checks that what they own plus the printed bill builds the simulated environment.
@NullMarked
@Tag("long")
class BillCoversDesignTest {

    private static final long TB = 1_000_000_000_000L;
    private static final List<String> NEEDS = List.of(
            "unplannedHostFailure: { rpo: 15m, rto: 2h }",
            "unplannedHostFailure: { rto: 10m }",
            "unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 15m, rto: 4h }");

    record Customer(long seed, int vms, int growth, int headroom, int recoveryPoints, int ownedHosts) {

        static Customer draw(long seed) {
            var random = new SplittableRandom(seed);
            return new Customer(
                    seed,
                    random.nextInt(3, seed % 3 == 0 ? 9 : 70),
                    10 * random.nextInt(5),
                    10 * random.nextInt(1, 4),
                    12 * random.nextInt(3),
                    seed % 4 == 1 ? 3 : 0);
        }

        /// Each VM writes 400 KB/s.
        String scenario() {
            String hosts = ownedHosts == 0
                    ? ""
                    : ", hosts: 3, hostCores: 48, hostMemory: 1TB, windows: 2025, datacenterEdition: yes, localDrives: no, storageNetwork: 25Gbit/s, processors: Ice Lake, domain: yes";
            return """
                    needs: { %s }
                    have: { vmCount: %s, vcpus: %s, vmMemory: %sGB, vmStorage: %sGB, largestDisk: 900GB, writes: %sKB/s,
                            growthPercent: %s, recoveryPoints: %s, sharedStorage: no, secondSite: no, azure: no%s }
                    policy: { headroomPercent: %s }
                    %s""".formatted(
                            NEEDS.get((int) (seed % 3)),
                            vms,
                            3 * vms,
                            14 * vms,
                            900 + 317 * vms,
                            400 * vms,
                            growth,
                            recoveryPoints,
                            hosts,
                            headroom,
                            seed % 4 == 2 ? "target: { storage: shared }" : "");
        }

        double grown(double amount) {
            return amount * (100 + growth) / 100;
        }
    }

    static Stream<Customer> customers() {
        return LongStream.range(0, Sweep.of(12, 120)).mapToObj(Customer::draw);
    }

    @ParameterizedTest
    @MethodSource("customers")
    void theBillProvidesTheSimulatedHostsDisksAndLinks(Customer customer) {
        DesignResult assessed = OrderableBillTest.assess(customer.scenario());
        InfrastructureDesign design = assessed.design();
        BillOfMaterials bill = BillOfMaterials.of(assessed);
        FabricState state = DesignBlueprint.fabric(design).blueprint().state();

        assertThat(assessed.state()).as("%s", assessed.questions()).isIn(VerdictState.MET, VerdictState.MET_IF);
        assertThat(customer.ownedHosts() + count(bill, "Host"))
                .isEqualTo(state.hosts().size());
        assertThat(count(bill, "Boot drive")).isEqualTo(2 * count(bill, "Host"));
        long shared = 0;
        int disks = 0;
        for (Volume volume : state.volumes()) {
            List<Vm> stored = state.vms().stream()
                    .filter(vm -> vm.spec().volume().equals(volume.id()))
                    .toList();
            double required = customer.grown((double) VolumeSpace.diskFiles(state, volume.id()));
            disks += stored.size();
            if (volume.isCsv()) {
                shared += volume.sizeBytes();
                assertThat(volume.sizeBytes() % (1L << 30)).isZero();
            } else if (!stored.isEmpty()) {
                required += stored.size() * 400.0 * 1_024 * 3_600 * customer.recoveryPoints();
                String host = stored.getFirst().owner().name();
                if (customer.ownedHosts() > 0 && host.startsWith("HV")) {
                    Matcher note = Pattern.compile("([\\d.]+) ([GT])iB on [^;]*" + host)
                            .matcher(bill.notes().getFirst());
                    assertThat(note.find()).isTrue();
                    assertThat(Double.parseDouble(note.group(1))
                                    * (note.group(2).equals("T") ? 0x1p40 : 0x1p30))
                            .isBetween(
                                    required - (note.group(2).equals("T") ? 0.051 * 0x1p40 : 0x1p30), 1.1 * required);
                } else {
                    assertThat(volume.sizeBytes()).isEqualTo(Math.round(figure(bill, "Storage capacity", host)) * TB);
                }
            }
            assertThat(100 * required / (double) volume.sizeBytes())
                    .as("use of %s", volume.id())
                    .isLessThan(100.1 - customer.headroom());
        }
        assertThat(disks).isEqualTo(customer.vms() * (design.replicatesVms() ? 2 : 1));
        assertThat((double) shared)
                .isLessThanOrEqualTo(sharedCapacity(bill, design.topology().primaryHosts()));
        if (design.topology().secondaryHosts() > 0) {
            assertThat(figure(bill, "WAN link", "Mbit/s"))
                    .isIn(10.0, 20.0, 50.0, 100.0, 200.0, 300.0, 500.0)
                    .isGreaterThan(customer.grown(customer.vms() * 400.0 * 1_024 * 8 / 1e6));
        }
        long standardPacks = count(bill, "Windows Server Standard");
        if (standardPacks > 0) {
            int hosts = design.topology().primaryHosts();
            int sets = Math.ceilDiv(Math.ceilDiv(customer.vms(), hosts - 1), 2);
            assertThat(2 * standardPacks)
                    .isEqualTo((long) hosts
                            * sets
                            * Math.max(16, design.hosts().getFirst().cores()));
        }
    }

    /// A pool keeps one drive per server in reserve, up to four, and stores three copies, or four on two servers.
    private static double sharedCapacity(BillOfMaterials bill, int servers) {
        long drives = count(bill, "Capacity drive");
        if (drives == 0) {
            return (double) count(bill, "Shared storage") * TB;
        }
        double size = figure(bill, "Capacity drive", "");
        return (double) (drives - Math.min(4, servers)) * size * (size > 100 ? 1e9 : 1e12) / (servers == 2 ? 4 : 3);
    }

    private static long count(BillOfMaterials bill, String title) {
        return OrderableBillTest.quantities(bill, title).stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /// Returns the number with which the specification of a line starts.
    private static double figure(BillOfMaterials bill, String title, String text) {
        String specification = bill.items().stream()
                .filter(item ->
                        item.title().equals(title) && item.specification().contains(text))
                .findFirst()
                .orElseThrow()
                .specification();
        return Double.parseDouble(specification.substring(0, specification.indexOf(' ')));
    }
}
