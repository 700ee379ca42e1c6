package io.faultline.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.fabric.WindowsVersion;
import io.faultline.source.Problem;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class ScaleWarningsTest {
    private static final String SMALL_VMS = "defaults: { vm: { memory: 32MB, disk: 1MB } }\n";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2012R2 | cores: 320    | cores: 321     | 320 logical processors
            2019   | cores: 512    | cores: 513     | 512 logical processors
            2022   | cores: 1024   | cores: 1025    | 1,024 logical processors
            2012   | memory: 4TB   | memory: 4097GB | 4.1 TB of memory; Hyper-V on Windows Server 2012 supports 4 TB
            2016   | memory: 24TB  | memory: 25TB   | 24 TB per host
            2025   | memory: 4PB   | memory: 5PB    | 4 PB per host
            """)
    void aHostIsMeasuredAgainstItsOwnVersion(String windows, String atLimit, String above, String message) {
        String text = "hosts:\n  - name: HV01\n    windows: " + windows + "\n    ";
        assertThat(warnings(text + atLimit)).isEmpty();
        assertOneWarning(text + above, 4, message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2012R2 | memory: 1TB                      | memory: 2TB                      | 1 TB per VM
            2019   | dynamicMemory: { maximum: 12TB } | dynamicMemory: { maximum: 13TB } | 12 TB per VM
            2022   | dynamicMemory: { maximum: 240TB } | dynamicMemory: { maximum: 1PB } | 240 TB per VM
            2025   | disk: 64TB                       | disk: 65TB                       | VHDX file holds at most 64 TB
            2025   | dataDisks: [{ name: D, size: 64TB }] | dataDisks: [{ name: D, size: 65TB }] | disk of 65 TB
            """)
    void aVmHasLimitsForMemoryAndDisks(String windows, String atLimit, String above, String message) {
        String text = "windows: " + windows + "\nhosts: [{ name: HV01, memory: 4TB }]\n"
                + "storage: [{ name: S, host: HV01, volumes: [{ name: V, size: 200TB }] }]\n"
                + "vms:\n  - name: VM\n    on: HV01\n    ";
        assertThat(warnings(text + atLimit)).isEmpty();
        assertOneWarning(text + above, 7, message);
    }

    @Test
    void aVmHasAtMost256Disks() {
        String text = "hosts: [HV01]\nvms:\n  - name: VM\n    on: HV01\n    dataDisks:\n";
        String disk = "      - { name: D%d, size: 1GB }\n";
        assertThat(warnings(text + lines(255, disk))).isEmpty();
        assertOneWarning(text + lines(256, disk), 6, "257 virtual hard disks");
    }

    @Test
    void onlyRunningVmsCountForAHost() {
        String full =
                SMALL_VMS + "cluster: { nodes: [HV01, HV02] }\nvms:\n" + lines(1_024, "  - { name: VM%d, on: HV01 }\n");
        assertThat(warnings(full + "  - { name: LAST, on: HV01, state: off }")).isEmpty();
        assertOneWarning(
                full + "  - { name: LAST, on: HV01 }",
                1_028,
                "The host HV01 has 1,025 running VMs; Hyper-V supports 1,024 per host.");
    }

    @Test
    void aClusterRunsAtMost8000Vms() {
        String vms = IntStream.range(0, 8_001)
                .mapToObj(i -> "  - { name: VM" + i + ", on: HV" + i % 8 + " }\n")
                .collect(Collectors.joining());
        assertOneWarning(
                SMALL_VMS + "cluster: { nodes: [" + lines(8, "HV%d,") + "] }\nvms:\n" + vms,
                8_004,
                "The cluster CLU1 has 8,001 running VMs");
    }

    @Test
    void rawCapacityIsLimitedPerServerAndPoolAndASharedValueIsReportedOnce() {
        assertThat(warnings(pool("2025", 16, "128")))
                .extracting(Problem::line, Problem::value)
                .containsExactly(tuple(2, "512 TB of raw capacity"), tuple(4, "8 PB of raw capacity"));
        assertThat(warnings(pool("2019", 2, "{ count: 4, size: 100TB }"))).isEmpty();
        assertOneWarning(pool("2016", 2, "{ count: 4, size: 26TB }"), 2, "100 TB per server");
        assertOneWarning(pool("2016", 11, "{ count: 4, size: 25TB }"), 4, "1 PB per pool");
    }

    @Test
    void cacheDrivesAreNotCapacity() {
        assertThat(warnings(pool("2016", 2, "[{ count: 4, size: 25TB, media: HDD }, { count: 2, size: 2TB }]")))
                .isEmpty();
    }

    @Test
    void tooManyHostsOrDrivesAreRefused() {
        assertThatThrownBy(() -> warnings("hosts:\n" + lines(50_001, "  - H%d\n")))
                .hasMessageContaining(
                        "b.yaml:50002: The host 'H50000' exceeds the limit of 50,000 hosts per blueprint.");
        assertThatThrownBy(() -> warnings("defaults: { host: { drives: 128 } }\nhosts:\n" + lines(8_000, "  - H%d\n")))
                .hasMessageContaining("b.yaml:1: The drives of ")
                .hasMessageContaining("exceed the limit of 1,000,000 drives");
    }

    @Test
    void shippedBlueprintsHaveNoWarnings() {
        assertThat(Blueprints.names())
                .flatMap(name -> Blueprints.shipped(name).warnings())
                .isEmpty();
    }

    @Test
    void theAdvisorUsesTheSameLimits() {
        ProductLimits advisor = ProductLimits.shipped();
        ScaleLimits oldest = ScaleLimits.of(WindowsVersion.WS2012);
        assertThat(advisor.get(ProductLimit.HOST_VMS)).isEqualTo(ScaleLimits.RUNNING_VMS_PER_HOST);
        assertThat(advisor.get(ProductLimit.CLUSTER_VMS)).isEqualTo(ScaleLimits.RUNNING_VMS_PER_CLUSTER);
        assertThat(advisor.get(ProductLimit.HOST_MEMORY_2012)).isEqualTo(oldest.hostMemoryBytes());
        assertThat(advisor.get(ProductLimit.VM_MEMORY_2012)).isEqualTo(WindowsVersion.WS2012.maximumVmMemoryBytes());
    }

    private static String pool(String windows, int nodes, String drives) {
        return "windows: " + windows + "\ndefaults: { host: { drives: " + drives + " } }\n"
                + "cluster:\n  storageSpacesDirect: { volumes: [] }\n  nodes: [" + lines(nodes, "HV%d,") + "]\n";
    }

    private static String lines(int count, String pattern) {
        return IntStream.range(0, count)
                .mapToObj(i -> pattern.replace("%d", Integer.toString(i)))
                .collect(Collectors.joining());
    }

    private static void assertOneWarning(String text, int line, String message) {
        assertThat(warnings(text))
                .singleElement()
                .asString()
                .startsWith("b.yaml:" + line + ": ")
                .contains(message)
                .containsPattern("\n[A-Z].*\\.$");
    }

    private static List<Problem> warnings(String text) {
        return Blueprint.read("b.yaml", text).warnings();
    }
}
