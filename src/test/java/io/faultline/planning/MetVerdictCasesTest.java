package io.faultline.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reported customers who got a wrong verdict or quantity, with the right ones.
@NullMarked
@Tag("long")
class MetVerdictCasesTest {
    private static final String SIXTY_VMS = """
            needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 15m, rto: 4h } }
            have: { windows: 2025, datacenterEdition: yes, domain: yes, hosts: 4, hostCores: 32, hostMemory: 512GB,
              processors: [Ice Lake], oneCluster: yes, sharedStorage: yes, witness: yes, vmCount: 60, vcpus: 240,
              vmMemory: 720GB, vmStorage: 30TB, writes: 22MB/s, averageWrites: 2MB/s, peakDuration: 1h, secondSite: yes,
              secondSiteHosts: 1, secondSiteHostMemory: 1TB, azure: no, buy: nothing,
              secondSiteHostCores: %s, secondSiteStorage: %s, betweenSites: %s }
            """;
    private static final String EXEMPT =
            "workloads: [{ name: Test, vms: 1, memory: 4GB, needs: { siteDisaster: exempt } }]\n";
    private static final String ONE_GROUP = """
            needs: { plannedHostMaintenance: yes, unplannedHostFailure: { rto: 10m } }
            have: { domain: yes, vmCount: 55, vcpus: 190, vmMemory: 720GB, vmStorage: 18TB, averageWrites: 300GB/day,
              writes: 25MB/s, peakDuration: 20m, sharedStorage: no, secondSite: yes, betweenSites: 100Mbit/s,
              roundTrip: 14ms, azure: no, growthPercent: 10, growthYears: 3 }
            workloads:
              - { name: Orders, vms: 8, memory: 160GB, writes: 5MB/s, needs: { siteDisaster: { rpo: 15m, rto: 2h } }%s }
            """;
    private static final String MEASURED = """
            needs: { siteDisaster: { rpo: %s, rto: 4h } }
            have: { secondSite: yes, secondSiteHosts: 1, secondSiteCapacity: yes, secondSiteStorage: 8TB, azure: no,
              betweenSites: 100Mbit/s, buy: nothing }
            """;
    private static final int SAMPLES_PER_DAY = 288;

    private final Path folder;

    MetVerdictCasesTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void anExemptVmDoesNotSwitchOffTheChecksOfTheSecondSite() throws IOException {
        assertThat(summary(SIXTY_VMS.formatted(16, "40TB", "200Mbit/s") + EXEMPT))
                .contains("(Other VMs): Not met", "16 cores remain");
        assertThat(summary(SIXTY_VMS.formatted(64, "2TB", "200Mbit/s") + EXEMPT))
                .contains("(Other VMs): Not met", "29.5 TiB");
        assertThat(summary(SIXTY_VMS.formatted(64, "40TB", "200Mbit/s") + EXEMPT))
                .contains("(Other VMs): Met;");
        assertThat(record(SIXTY_VMS.formatted(64, "40TB", "200Mbit/s") + EXEMPT))
                .contains("RPO 9 min 33 s");
    }

    @Test
    void aLinkThatCarriesAllVmsCarriesSomeOfThem() throws IOException {
        String all = SIXTY_VMS.formatted(64, "40TB", "180Mbit/s");

        assertThat(summary(all)).contains("Site failure: Met;");
        assertThat(summary(all + EXEMPT))
                .contains("Site failure (Other VMs): Met;")
                .doesNotContain("peak writes stay below");
    }

    @Test
    void aProtectedGroupIsSizedByItsShareUntilItStatesItsFigures() throws IOException {
        assertThat(summary(ONE_GROUP.formatted("")))
                .containsIgnoringWhitespaces("6 TB usable", "the estimate of 28 vCPUs and 2.6 TiB of disks for Orders");
        assertThat(summary(ONE_GROUP.formatted(", vcpus: 40, storage: 6TB, averageWrites: 100GB/day")))
                .contains("11 TB usable")
                .doesNotContain("the estimate of");
    }

    @Test
    void whatIfCountsOnlyTheReplicatedVms() throws IOException {
        Ran whatIf = Ran.by("what-if", "recovery", "--scenario", scenario(ONE_GROUP.formatted("")));

        assertThat(record(ONE_GROUP.formatted(""))).contains("RPO 7 min 6 s");
        assertThat(whatIf.out()).startsWith("All three targets are met").contains("7 min 6 s");
        assertThat(whatIf.err()).contains("Left out", "Other VMs");
    }

    @Test
    void whatIfLeavesOutTheTargetOfAnApplicationThatReplicatesItself() throws IOException {
        String text = """
                needs: { siteDisaster: { rpo: 60s } }
                have: { vmCount: 40, writes: 14MB/s, betweenSites: 200Mbit/s }
                workloads:
                  - { name: Payroll, kind: sqlServer, vms: 2, needs: { siteDisaster: { rpo: 30s } }, applicationReplication: %s }
                """;
        Ran itself = Ran.by("what-if", "recovery", "--scenario", scenario(text.formatted("yes")));

        assertThat(itself.out()).startsWith("The RPO of 1 min is met");
        assertThat(itself.err()).contains("Payroll", "replicates itself");
        assertThat(Ran.by("what-if", "recovery", "--scenario", scenario(text.formatted("no")))
                        .out())
                .contains("cannot meet an RPO of 30 s");
    }

    @Test
    void theBillOrdersTheCoresThatAProcessorHas() throws IOException {
        String text = """
                needs: { unplannedHostFailure: { rto: 10m } }
                have: { sharedStorage: yes, vmCount: 70, vcpus: 280, vmMemory: 900GB, vmStorage: 20TB }
                target: { strategy: replace, processor: %s }
                """;

        assertThat(summary(text.formatted("Intel Xeon Silver 4410Y 12C/24T")))
                .contains("4 hosts (2 sockets × 12 cores");
        assertThat(summary(text.formatted("AMD EPYC 9354P 32-Core Processor"))).contains("(1 socket × 32 cores");
    }

    @Test
    void theSummaryOrdersEachPurchaseOnceWithHeadroom() throws IOException {
        assertThat(summary("""
                needs: { unplannedHostFailure: { rto: 10m } }
                have: { windows: 2022, datacenterEdition: yes, domain: yes, hosts: 2, hostCores: 16, hostMemory: 192GB,
                  processors: [Ice Lake], oneCluster: yes, sharedStorage: yes, witness: yes, vmCount: 16, vcpus: 32, vmMemory: 330GB }
                policy: { spareHosts: 2 }
                """))
                .contains("1 host (", "512 GB of memory", "640 GB more memory", "8 two-core packs")
                .doesNotContain("192 GB", "Also buy");
    }

    @Test
    void aRecoveryHostThatIsAddedForItsCoresReducesTheMemoryOfEach() throws IOException {
        assertThat(summary("""
                needs: { siteDisaster: { rpo: 1h, rto: 2h } }
                have: { domain: yes, hosts: 2, hostCores: 16, hostMemory: 192GB, processors: [Ice Lake], sharedStorage: no,
                  vmCount: 12, vcpus: 44, vmMemory: 150GB, vmStorage: 2TB, writes: 2MB/s, secondSite: yes,
                  secondSiteCapacity: no, betweenSites: 100Mbit/s, azure: no }
                policy: { vcpusPerCore: 3 }
                workloads:
                  - { name: Mail, kind: exchange, applicationReplication: no, vms: 2, vcpus: 16 }
                """)).containsPattern("Second site: 2 hosts \\([^)]*\\)[^)]*128 GB of memory");
    }

    @Test
    void aLinkIsNotSizedForAFrequencyThatMustChange() throws IOException {
        String text = """
                needs: { siteDisaster: { rpo: %s, rto: 4h } }
                have: { hosts: 2, vmCount: 20, vmStorage: 8TB, writes: 40MB/s, averageWrites: 2MB/s, peakDuration: 1m,
                  secondSite: yes, secondSiteHosts: 2, secondSiteCapacity: yes, betweenSites: 10Mbit/s, azure: no,
                  replicationFrequency: 5m }
                """;

        assertThat(summary(text.formatted("5m"))).contains("frequency to 30 s", "WAN link (100 Mbit/s between");
        assertThat(summary(text.formatted("10m"))).doesNotContain("frequency to");
    }

    @Test
    void aShareWithoutAVmCountDoesNotDependOnTheHosts() throws IOException {
        String text = """
                needs: { unplannedHostFailure: { rto: 1h }, siteDisaster: { rpo: 1h, rto: 8h } }
                have: { hosts: %s, hostMemory: 512GB, sharedStorage: yes, vmMemory: 480GB, secondSite: yes, secondSiteHosts: 1,
                  secondSiteHostMemory: 256GB,
                  betweenSites: 1Gbit/s, writes: 2MB/s, azure: no }
                workloads: [{ name: Test, vms: 4, needs: { siteDisaster: exempt } }]
                """;

        assertThat(summary(text.formatted(3))).contains("for an estimated 448 GB of VMs");
        assertThat(summary(text.formatted(9))).contains("for an estimated 448 GB of VMs");
    }

    @Test
    void aSettingKeepsItsMarginAfterAnUpgradeThatSlowsDetection() throws IOException {
        assertThat(summary("""
                needs: { unplannedHostFailure: { rto: 10m } }
                have: { hosts: 3, hostMemory: 1536GB, hostCores: 128, processors: [Ice Lake], domain: yes, windows: 2016,
                  datacenterEdition: yes, sharedStorage: no, oneCluster: no, witness: yes, localDrives: no, guestBoot: 3m,
                  growthPercent: 10, vcpus: 792, vmCount: 198, vmMemory: 1980GB, vmStorage: 86328GB }
                """))
                .contains("Windows Server 2025", "ResiliencyDefaultPeriod to 160 s", "RTO about 9 min (target");
    }

    @Test
    void upgradedEsxiHostsAreLicensedOnlyAsFarAsNeeded() throws IOException {
        assertThat(summary("""
                needs: { unplannedHostFailure: { rto: 10m } }
                have: { domain: yes, sharedStorage: yes, witness: yes }
                """, esxi(7, 96, 8, 72, 8)))
                .contains("Use and license only 5 of the 7", "480 GB more memory (upgrade each host to 192 GB")
                .doesNotContain("Add -");
    }

    @Test
    void aDecisionTimeLeavesTheMarginForEveryGroup() throws IOException {
        assertThat(summary("""
                needs: { siteDisaster: { rpo: 8h, rto: 15m } }
                have: { hosts: 2, vmCount: 12, writes: 1MB/s, secondSite: yes, secondSiteHosts: 2, secondSiteCapacity: yes,
                  betweenSites: 1Gbit/s, roundTrip: 20ms, azure: no }
                workloads: [{ name: Mail, kind: exchange, vms: 2, needs: { siteDisaster: { rpo: 15m } } }]
                """)).contains("Start the failover within 11 min");
    }

    @Test
    void aLinkIsNotSizedForAStretchClusterThatIsSplit() throws IOException {
        assertThat(summary("""
                needs: { unplannedHostFailure: { rto: 5m }, siteDisaster: { rpo: 1h, rto: 48h } }
                have: { hosts: 6, domain: yes, sharedStorage: yes, oneCluster: yes, stretched: yes, secondSite: yes, azure: no,
                  secondSiteHosts: 1, betweenSites: 24Mbit/s, roundTrip: 3ms, vmCount: 31, vcpus: 124, vmMemory: 620GB,
                  vmStorage: 4030GB, averageWrites: 3627KB/s, writes: 25389KB/s, peakDuration: 30m }
                target: { strategy: replace, architecture: clusterWithReplica }
                """)).contains("split the stretch cluster", "WAN link (100 Mbit/s between");
    }

    @Test
    void oneLargeVmNeedsAFreeHostInsteadOfManyMore() throws IOException {
        String vms = IntStream.range(0, 72)
                .mapToObj(vm -> "app" + vm + "," + (vm == 0 ? 192 : 9) + ",2,200\n")
                .collect(Collectors.joining("", "VM,Memory (GB),vCPU,Disk (GB)\n", ""));

        assertThat(summary("""
                needs: { unplannedHostFailure: { rto: 10m } }
                have: { hosts: 6, hostMemory: 256GB, hostCores: 32, sharedStorage: yes, oneCluster: yes, witness: yes,
                  growthPercent: 30, growthYears: 2, buy: [hosts] }
                """, write("vms.csv", vms))).contains("2 hosts (", "free for failover");
    }

    @Test
    void aSiteThatDoesNotExistIsACondition() throws IOException {
        assertThat(summary("""
                needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 1h, rto: 4h } }
                have: { domain: yes, sharedStorage: yes, vmCount: 30, vcpus: 90, vmMemory: 300GB, vmStorage: 5TB, writes: 8MB/s,
                  secondSite: no, azure: no }
                target: replace
                """)).contains("Host failure: Met;", "Site failure: Met if", "rack space");
    }

    @Test
    void backupsOnTheReplicationLinkAreACondition() throws IOException {
        String text = """
                have: { hosts: 2, vmCount: 10, secondSite: yes, secondSiteHosts: 2, secondSiteCapacity: yes, betweenSites: 100Mbit/s,
                  peakDuration: 1h, restoreHosts: yes, azure: no, buy: nothing%s }
                workloads:
                  - { name: Design, vms: 6, writes: 9MB/s, averageWrites: 3MB/s, needs: { siteDisaster: { rpo: 5m, rto: 1h } } }
                  - { name: Files, vms: 4, writes: 14MB/s, averageWrites: 3MB/s, needs: { siteDisaster: { rpo: 24h, rto: 72h } } }
                needs: { plannedHostMaintenance: no }
                """;

        assertThat(summary(text.formatted("")))
                .contains("backup storage at another location", "replication has priority over backups");
        assertThat(summary(text.formatted(", backupLink: 100Mbit/s")))
                .contains("backup storage at another location")
                .doesNotContain("priority");
    }

    @Test
    void storageReplicaNeedsRoomForWholeVolumes() throws IOException {
        String text = SIXTY_VMS
                        .replace("rpo: 15m", "rpo: 0s")
                        .replace("secondSiteHosts: 1", "secondSiteHosts: 2, roundTrip: 2ms")
                + "target: { architecture: storageReplica }\n";

        // The planned volumes hold 30 TiB with 20% free.
        assertThat(summary(text.formatted(64, "32TB", "1Gbit/s")))
                .contains("Site failure: Met if", "at most 32 TiB instead of");
        assertThat(summary(text.formatted(64, "40TB", "1Gbit/s"))).contains("Site failure: Met;");
        assertThat(summary(text.formatted(64, "40TB", "1Gbit/s") + EXEMPT)).contains("volumes of their own");
    }

    @Test
    void anAssumedLinkToAzureIsACondition() throws IOException {
        String text = """
                needs: { siteDisaster: { rpo: 15m, rto: 4h } }
                have: { sharedStorage: yes, witness: yes, secondSite: yes, secondSiteCapacity: no, betweenSites: 10Gbit/s,
                  writes: 100MB/s, azure: yes%s }
                target: { architecture: siteRecovery }
                """;
        String[] inventory = esxi(8, 256, 192, 14, 24);

        assertThat(summary(text.formatted(""), inventory))
                .contains("Site failure: Met if", "Confirm that the upload to Azure");
        assertThat(summary(text.formatted(", toAzure: 10Gbit/s"), inventory))
                .doesNotContain("Confirm that the upload to Azure");
    }

    @Test
    void growthNeedsTheHostsOfTheGrownInventoryAndTheyAreConvertedInStages() throws IOException {
        String text = """
                needs: { plannedHostMaintenance: yes, unplannedHostFailure: { rto: 10m } }
                have: { sharedStorage: yes, witness: yes, growthPercent: %s }
                """;

        assertThat(summary(text.formatted(20), esxi(8, 256, 192, 14, 24)))
                .contains("only 5 of the 8 hosts", "Keep one large host free", "Convert a few hosts at a time")
                .doesNotContain("temporary ESXi hosts");
        assertThat(summary(text.formatted(0), esxi(8, 256, 192, 18, 24)))
                .contains("only 5 of the 8 hosts", "Keep one large host free");
        assertThat(summary(text.formatted(0), esxi(3, 256, 24, 14, 24)))
                .contains("temporary ESXi hosts")
                .doesNotContain("a few hosts at a time");
    }

    @Test
    void theRtoCountsTheBootBatchesOfTheFullestRecoveryHost() throws IOException {
        // One large replica fills DR01, so DR02 starts 39 in two batches: 15 + 1 + 2 × 5 min.
        assertThat(record("""
                needs: { siteDisaster: { rpo: 15m, rto: 1h } }
                have: { sharedStorage: yes, witness: yes, secondSite: yes, secondSiteHosts: 2, secondSiteHostMemory: 256GB,
                  betweenSites: 1Gbit/s, roundTrip: 20ms, writes: 2MB/s, guestBoot: 5m, azure: no }
                """, esxi(3, 512, 160, 39, 4))).contains("RTO 26 min");
    }

    @Test
    void oneBurstInTheSamplesNeedsNoFasterLink() throws IOException {
        String[] day = samples(SAMPLES_PER_DAY, index -> index == 50 ? 40 : index >= 96 && index < 216 ? 8 : 1);

        // The burst's log is open for 300 s, and its 12,000 MB take 1,007 s on 100 Mbit/s.
        assertThat(summary(MEASURED.formatted("30m"), day)).contains("Site failure: Met;");
        assertThat(record(MEASURED.formatted("30m"), day)).contains("RPO 21 min 47 s");
        assertThat(summary(MEASURED.formatted("10m"), day)).contains("Not met:", "the RPO is 10 min");
    }

    @Test
    void aLinkForMeasuredWritesHasOneSpeed() throws IOException {
        String text = MEASURED.formatted("15m").replace("100Mbit/s, buy: nothing", "10Mbit/s");
        String measured = scenario(text);
        String file = samples(SAMPLES_PER_DAY, index -> index == 100 ? 60 : 2)[0];

        assertThat(Ran.by("advise", measured, "--inventory", file).out())
                .contains("Provide a WAN link of")
                .doesNotContain("if write peaks are short");
        String stated = scenario(text.replace("10Mbit/s", "10Mbit/s, writes: 60MB/s, averageWrites: 2MB/s"));
        assertThat(Ran.by("advise", stated).out()).contains("if write peaks are short");
    }

    @Test
    void aBacklogOfSeveralDaysMissesTheRpo() throws IOException {
        String[] week = samples(7 * SAMPLES_PER_DAY, index -> index < 4 * SAMPLES_PER_DAY ? 13 : 1);

        assertThat(summary(MEASURED.formatted("8h"), week)).contains("Not met:", "the RPO is 8 h");
        assertThat(summary(MEASURED.formatted("24h"), week)).containsPattern("Site failure: Met; RPO about 1[67] h");
    }

    private String summary(String text, String... inventory) throws IOException {
        return advise("summary", text, inventory);
    }

    /// Its appendix has the exact figures.
    private String record(String text, String... inventory) throws IOException {
        return advise("markdown", text, inventory);
    }

    private String advise(String format, String text, String... inventory) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("advise", scenario(text), "--format", format));
        List.of(inventory).forEach(file -> arguments.addAll(List.of("--inventory", file)));
        Ran ran = Ran.by(arguments.toArray(String[]::new));
        assertThat(ran.code()).as(ran.err()).isZero();
        return ran.out().replaceAll("\\s+", " ");
    }

    private String scenario(String text) throws IOException {
        return write("scenario.yaml", "format: faultline/scenario/1\n" + text);
    }

    /// Writes equal hosts, one large VM and equal other VMs. Memory is in GB.
    private String[] esxi(int hosts, int hostMemory, int largest, int others, int memory) throws IOException {
        return new String[] {
            write(
                    "hosts.csv",
                    IntStream.range(0, hosts)
                            .mapToObj(host -> "esx0" + (host + 1) + ",C1," + hostMemory + ",2,32,Xeon Gold 6326\n")
                            .collect(Collectors.joining("", "Host,Cluster,Memory (GB),Sockets,Cores,CPU model\n", ""))),
            write(
                    "vms.csv",
                    IntStream.rangeClosed(0, others)
                            .mapToObj(vm -> "app" + vm + ",esx0" + (vm % hosts + 1) + ",C1,"
                                    + (vm == 0 ? largest : memory) + ",2,200,ds1\n")
                            .collect(Collectors.joining(
                                    "", "VM,Host,Cluster,Memory (GB),vCPU,Disk (GB),Datastore\n", "")))
        };
    }

    /// Writes a collector file of one VM, with its MB/s in each five minutes.
    private String[] samples(int count, IntUnaryOperator megabytes) throws IOException {
        String samples = IntStream.range(0, count)
                .mapToObj(index -> "{\"time\": \""
                        + Instant.parse("2026-12-01T00:05:00Z").plusSeconds(300L * index)
                        + "\", \"seconds\": 300, \"bytesPerSecond\": [" + (megabytes.applyAsInt(index) << 20) + "]}")
                .collect(Collectors.joining(","));
        return new String[] {write("collected.json", """
                {"format": "faultline/collector/1", "collected": "2027-01-01T21:14:43Z", "cluster": null,
                 "hosts": [{"name": "HV01", "memoryBytes": 68585259008, "build": 26100, "domainJoined": true,
                   "operatingSystem": "Microsoft Windows Server 2025 Standard", "fastestAdapterBitsPerSecond": 1000000000,
                   "processors": [{"name": "AMD EPYC 7313 16-Core Processor", "cores": 16, "logicalProcessors": 32}]}],
                 "vms": [{"name": "APP01", "host": "HV01", "state": "Running", "memoryAssignedBytes": 8589934592,
                   "processors": 4, "replicationMode": "None", "disks": [{"storage": "Local", "sizeBytes": 2199023255552}]}],
                 "failures": [], "unread": [], "writeSamples": [%s]}
                """.formatted(samples))};
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }
}
