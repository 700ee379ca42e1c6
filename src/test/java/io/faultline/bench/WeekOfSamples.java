package io.faultline.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// A collector file with a week of write samples for 500 VMs, and a scenario for which a link must be sized.
@NullMarked
final class WeekOfSamples {
    private static final int HOSTS = 10;
    private static final int VMS = 500;
    private static final int SAMPLES_PER_DAY = 288;

    private WeekOfSamples() {}

    /// Returns the arguments of `advise`.
    static Object[] writeInputs() throws IOException {
        Path folder = Files.createDirectories(Path.of("target", "bench-samples"));
        Path scenario = Files.writeString(folder.resolve("scenario.yaml"), """
                format: faultline/scenario/1
                needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 30m, rto: 4h } }
                have: { sharedStorage: yes, secondSite: yes, secondSiteCapacity: no, betweenSites: 300Mbit/s,
                  roundTrip: 20ms, azure: no, growthPercent: 20 }
                workloads:
                  - { name: Orders, match: ["app1*"], needs: { siteDisaster: { rpo: 15m } } }
                  - { name: Test, match: ["app2*"], needs: { siteDisaster: exempt } }
                """);
        return new Object[] {
            "advise", scenario, "--inventory", Files.writeString(folder.resolve("week.json"), inventory())
        };
    }

    private static String inventory() {
        var random = new SplittableRandom(1);
        return """
                {"format": "faultline/collector/1", "collected": "2026-12-08T00:00:00Z", "cluster": null,
                 "hosts": [%s], "vms": [%s], "failures": [], "unread": [], "writeSamples": [%s]}
                """.formatted(
                        list(HOSTS, WeekOfSamples::host),
                        list(VMS, WeekOfSamples::vm),
                        list(7 * SAMPLES_PER_DAY, index -> sample(index, random)));
    }

    private static String host(int index) {
        return """
                {"name": "HV%d", "memoryBytes": 824633720832, "build": 26100, "domainJoined": true,
                 "operatingSystem": "Microsoft Windows Server 2025 Datacenter", "fastestAdapterBitsPerSecond": 25000000000,
                 "processors": [{"name": "AMD EPYC 9354 32-Core Processor", "cores": 32, "logicalProcessors": 64}]}
                """.formatted(index);
    }

    private static String vm(int index) {
        return """
                {"name": "app%d", "host": "HV%d", "state": "Running", "memoryAssignedBytes": 8589934592, "processors": 2,
                 "replicationMode": "None", "disks": [{"storage": "Local", "sizeBytes": 107374182400}]}
                """.formatted(index, index % HOSTS);
    }

    /// The VMs write five times as much for ten hours of each day.
    private static String sample(int index, SplittableRandom random) {
        int most = index % SAMPLES_PER_DAY < 120 ? 500_000 : 100_000;
        return """
                {"time": "%s", "seconds": 300, "bytesPerSecond": [%s]}
                """.formatted(
                        Instant.parse("2026-12-01T00:05:00Z").plusSeconds(300L * index),
                        list(VMS, _ -> String.valueOf(random.nextInt(most))));
    }

    private static String list(int count, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(","));
    }
}
