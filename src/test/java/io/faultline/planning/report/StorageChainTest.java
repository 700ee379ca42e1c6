package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.hardware.CapacitySum;
import io.faultline.planning.result.hardware.StorageChain;
import io.faultline.planning.result.hardware.StorageChain.Kind;
import io.faultline.testing.SharedAssessments;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class StorageChainTest {

    private static final String HOST = "needs: { unplannedHostFailure: { rto: 10m } }\n";
    private static final String SITE =
            "needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 15m, rto: 4h } }\n";
    private static final String VMS = """
            have: { vmCount: 92, vcpus: 300, vmMemory: 700GB, vmStorage: 32.8TB, growthPercent: 20, writes: 20MB/s,
              secondSite: no, azure: no, domain: yes }
            """;
    private static final String OWNED = HOST + """
            have: { hosts: 4, hostMemory: 512GB, vmCount: 40, vmMemory: 700GB, vmStorage: 10TB, growthPercent: 20,
              sharedStorage: no, witness: yes, capacityDrives: 4, decimalDriveSizes: yes, buy: [], capacityDriveSize:\s""";

    @Test
    void aNewArrayLeadsFromTheDataToTheOrderInBothUnits() {
        String yaml = SITE + VMS + "target: { strategy: replace, storage: shared }";
        DesignResult design = assess(yaml).getFirst();

        assertThat(design.figures().sums())
                .extracting(CapacitySum::text)
                .containsExactly(
                        "700 GB + 140 GB growth (20%) + 210 GB headroom (20% free) = 1,050 GB",
                        "32.8 TiB + 6.6 TiB growth (20%) + 9.8 TiB headroom (20% free) = 49.2 TiB");
        assertThat(design.figures().storage().getFirst().rows())
                .containsExactly(
                        List.of("VM disks today", "32.8 TiB", "36.1 TB"),
                        List.of("+ Growth (20%)", "39.4 TiB", "43.3 TB"),
                        List.of("+ Headroom (20% free)", "49.2 TiB", "54.1 TB"),
                        List.of("2 volumes, rounded up", "49.5 TiB", "54.4 TB"),
                        List.of("Order, usable capacity", "50 TiB", "55 TB"));
        String record =
                ReportMarkdown.write(TestReports.of(TestReports.scenario(yaml), Optional.empty(), DecisionNotes.NONE));
        assertThat(design.figures().storage())
                .hasSize(2)
                .flatMap(StorageChain::rows)
                .allMatch(row -> record.contains(String.join(" | ", row)));
        assertThat(record)
                .doesNotContain("more than the minimum of", "The headroom is that of the whole site")
                .contains("Memory: 700 GB + 140 GB growth", "= 49.2 TiB. Rounding up each volume gives 49.5 TiB.");
    }

    @Test
    void aPoolAddsResiliencyAndTheReserveBeforeItsDrives() {
        DesignResult design =
                assess(HOST + VMS + "target: { hosts: 4, storage: s2d }").getFirst();
        StorageChain chain = design.figures().storage().getFirst();

        assertThat(chain.steps())
                .extracting(StorageChain.Step::kind)
                .containsExactly(Kind.DATA, Kind.GROWTH, Kind.HEADROOM, Kind.RESILIENCY, Kind.RESERVE, Kind.DRIVES);
        assertThat(chain.rows().get(3)).contains("147.6 TiB");
        assertThat(chain.steps().getLast().bytes())
                .isEqualTo(design.bill().lines().stream()
                        .filter(line -> line.kind() == PurchaseKind.CAPACITY_DRIVE)
                        .mapToLong(line -> line.quantity() * line.sizes().bytes())
                        .sum());
        assertThat(design.figures().driveRows()).doesNotContainKey("Raw capacity");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ strategy: replace }",
                "{ strategy: replace, storage: shared }",
                "{ strategy: replace, storage: s2d }\npolicy: { headroomPercent: 0 }",
                "{ strategy: replace, storage: shared }\npolicy: { headroomPercent: 35 }"
            })
    void everyChainRisesToWhatTheBillOrders(String target) {
        for (DesignResult design : assess(SITE + VMS + "target: " + target)) {
            for (StorageChain chain : design.figures().storage()) {
                long terabytes = design.bill().lines().stream()
                        .filter(line -> line.kind().isStorage() && line.primarySite() == chain.primarySite())
                        .mapToLong(line -> line.quantity())
                        .sum();

                assertThat(chain.steps()).extracting(StorageChain.Step::bytes).isSorted();
                assertThat(chain.steps().getLast())
                        .matches(last -> last.kind() == Kind.DRIVES || last.bytes() == terabytes * 1_000_000_000_000L);
            }
        }
    }

    @Test
    void ownedHardwareShowsOnlyTheHeadroomThatItHas() {
        DesignResult tight = assess(OWNED + "3.84TB }").getFirst();
        DesignResult small = assess(OWNED + "2TB }").getFirst();

        assertThat(tight.figures().sums())
                .extracting(CapacitySum::text)
                .containsExactly(
                        "700 GB + 140 GB growth (20%) = 840 GB",
                        "10 TiB + 2 TiB growth (20%) + 2 TiB headroom (14% free) = 14 TiB");
        assertThat(small.figures().storage()).noneMatch(chain -> chain.has(Kind.HEADROOM));
    }

    @Test
    void standaloneHostsAlsoHoldTheCopies() {
        DesignResult design = assess("""
                        needs: { unplannedHostFailure: { rpo: 15m, rto: 2h } }
                        have: { vmCount: 6, vmMemory: 80GB, vmStorage: 3TB, writes: 1MB/s, sharedStorage: no, azure: no }
                        target: replace""").getFirst();

        assertThat(design.figures().sums().getLast().text())
                .isEqualTo("3 TiB + 3 TiB copies + 1.5 TiB headroom (20% free) = 7.5 TiB");
    }

    @Test
    void assumedSizesHaveNoChain() {
        DesignResult design = assess(HOST + "have: { hosts: 3, vmCount: 20, sharedStorage: yes }")
                .getFirst();

        assertThat(design.figures().sums()).isEmpty();
        assertThat(design.figures().storage()).isEmpty();
    }

    private static List<DesignResult> assess(String yaml) {
        return SharedAssessments.of(TestReports.scenario(yaml)).designs();
    }
}
