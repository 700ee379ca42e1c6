package io.faultline.planning.environment;

import static io.faultline.advisor.ScenarioField.AVERAGE_WRITES;
import static io.faultline.advisor.ScenarioField.PEAK_DURATION;
import static io.faultline.advisor.ScenarioField.WRITES;
import static io.faultline.planning.environment.TestInventories.host;
import static io.faultline.planning.environment.TestInventories.vm;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Holdings;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.WriteSamples;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeasuredWritesTest {

    private static final long MB = 1L << 20;
    private static final String ALL = "needs: { siteDisaster: { rpo: 1h } }\n";
    private static final String SQL_ONLY = """
            needs: {}
            workloads:
              - { name: SQL, match: ["SQL*"], needs: { siteDisaster: { rpo: 1h } } }
            """;
    private static final List<InventoryVm> VMS = List.of(
            vm("SQL1", "a", 8).withWriteSamples(samples(1, 9, 9, 1, 1, 1, 1, 1)),
            vm("SQL2", "b", 8).withWriteSamples(samples(1, 1, 1, 1, 1, 1, 5, 5)),
            vm("Backup", "b", 8).withWriteSamples(samples(0, 0, 0, 0, 40, 0, 0, 0)));

    private static WriteSamples samples(int... megabytes) {
        return new WriteSamples(
                Instant.EPOCH,
                300L * megabytes.length,
                Arrays.stream(megabytes).mapToObj(rate -> rate * 1_024).toList());
    }

    private static Environment environment(List<InventoryVm> vms, String scenario) {
        var hosts = List.of(host("a", "Prod", 64), host("b", "Prod", 64));
        return TestInventories.environment(
                new Inventory(InventorySource.COLLECTOR, List.of(), hosts, vms, List.of(), List.of()), scenario);
    }

    @Test
    void peaksAtDifferentTimesDoNotAddUp() {
        Environment environment = environment(VMS, ALL);
        Holdings have = environment.scenario().have();

        assertThat(have.get(AVERAGE_WRITES)).contains(10 * MB);
        assertThat(have.get(WRITES)).contains(42 * MB);
        assertThat(have.has(PEAK_DURATION)).isFalse();
        assertThat(environment.assumptions())
                .contains(
                        "Disk writes were measured for 40 min. 3 VMs wrote 10 MB/s on average, and 42 MB/s in the highest sample.")
                .noneMatch(text -> text.contains("lower bound"));
        assertThat(environment.warnings()).anyMatch(text -> text.contains("only 40 min"));
    }

    @Test
    void replicatedVmsGetTheirOwnPeak() {
        var scenario = environment(VMS, SQL_ONLY).scenario();

        assertThat(scenario.workloads().getFirst().writes().optional()).contains(10 * MB);

        assertThat(scenario.have().get(WRITES)).contains(42 * MB);
    }

    @Test
    void vmsOutOfScopeDoNotCount() {
        Holdings have =
                environment(VMS, ALL + "outOfScope: [Backup]").scenario().have();

        assertThat(have.get(AVERAGE_WRITES)).contains(5 * MB);
        assertThat(have.get(WRITES)).contains(10 * MB);
    }

    @Test
    void aStatedPeakOutranksTheSamplesAndAnUnmeasuredVmLeavesThePeakUnknown() {
        Holdings stated =
                environment(VMS, ALL + "have: { writes: 80MB/s }").scenario().have();
        Holdings partial = environment(List.of(VMS.getFirst(), vm("New", "a", 8)), ALL)
                .scenario()
                .have();

        assertThat(stated.get(WRITES)).contains(80 * MB);
        assertThat(stated.has(PEAK_DURATION)).isFalse();
        assertThat(partial.has(WRITES)).isFalse();
        assertThat(partial.has(AVERAGE_WRITES)).isFalse();
    }

    @Test
    void theHighestSamplesOfDifferentRunsAreTakenToCoincide() {
        WriteSamples first = samples(0, 0, 0, 10, 0, 10, 0, 0, 0, 0);
        var later = new WriteSamples(
                Instant.EPOCH.plusSeconds(1), 3_000, first.kilobytesPerSecond().reversed());
        List<InventoryVm> vms =
                List.of(vm("A", "a", 8).withWriteSamples(first), vm("B", "b", 8).withWriteSamples(later));

        assertThat(environment(vms, ALL).scenario().have().get(WRITES)).contains(20 * MB);
    }
}
