package io.faultline.planning.simulation;

import io.faultline.advisor.Need;
import io.faultline.advisor.Piece;
import io.faultline.advisor.ScenarioField;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/// Draws scenarios over every input field. A field that is added to [ScenarioField] is drawn by its type.
///
/// Most figures of a scenario fit together, so that many requirements are met; some do not, and some are left out.
public final class RandomScenarios {

    private static final Map<ScenarioField<?>, String> PLANNING_VALUES = Map.of(
            ScenarioField.HOST_SOCKETS, "2",
            ScenarioField.HOST_MEMORY_RESERVE, "12GB",
            ScenarioField.HOST_CORE_RESERVE, "2",
            ScenarioField.MIRROR_PERCENT, "10",
            ScenarioField.PEAK_DURATION, "20m",
            ScenarioField.GROWTH_YEARS, "2");
    private static final long GB = 1L << 30;
    private static final long MBIT = 1_000_000;
    private static final List<String> CPU_NAMES = List.of(
            "Intel(R) Xeon(R) Gold 6338 CPU @ 2.00GHz",
            "Intel(R) Xeon(R) CPU E5-2680 v4 @ 2.40GHz",
            "Sapphire Rapids",
            "Westmere",
            "Granite Rapids",
            "Intel(R) Xeon(R) W-2295 CPU @ 3.00GHz",
            "AMD EPYC 7543 32-Core Processor",
            "Turin");

    /// Fields for which no is the common answer.
    private static final Set<ScenarioField<?>> RARELY_TRUE = Set.of(
            ScenarioField.STRETCHED,
            ScenarioField.COPIED_DISKS,
            ScenarioField.MACHINES_APART,
            ScenarioField.GUEST_CLUSTERS,
            ScenarioField.REFS);

    /// Fields that mostly contradict others when they are drawn independently.
    private static final Set<ScenarioField<?>> RARELY_STATED = Set.of(
            ScenarioField.BUY,
            ScenarioField.NEW_HOSTS,
            ScenarioField.USABLE_CAPACITY,
            ScenarioField.LARGEST_DISK,
            ScenarioField.RESILIENCY);

    /// Fields with a random stream of their own, so that they do not shift the other values of a seed.
    private static final List<ScenarioField<?>> SIZING_FIELDS = List.of(
            ScenarioField.VCPUS,
            ScenarioField.PEAK_CPU_CORES,
            ScenarioField.AVERAGE_WRITES,
            ScenarioField.GROWTH_PERCENT,
            ScenarioField.SECOND_SITE_HOST_CORES,
            ScenarioField.SECOND_SITE_STORAGE,
            ScenarioField.DECIMAL_DRIVE_SIZES,
            ScenarioField.CONCURRENT_VM_STARTS,
            ScenarioField.DRAIN_WINDOW,
            ScenarioField.INITIAL_REPLICATION_WINDOW,
            ScenarioField.REPLICAS_SEEDED,
            ScenarioField.BACKUP_LINK,
            ScenarioField.RESTORE_RATE);

    private final SplittableRandom random;
    private final SplittableRandom sizingRandom;
    private final int hosts;
    private final int secondSiteHosts;
    private final int vms;
    private final long vmMemory;
    private final long writes;
    private final boolean fullSize;
    private final double statedShare;

    private RandomScenarios(long seed, boolean fullSize) {
        this.fullSize = fullSize;
        random = new SplittableRandom(seed);
        sizingRandom = new SplittableRandom(seed).split();
        int allHosts = fullSize ? 64 : random.nextInt(2, 9);
        secondSiteHosts = random.nextBoolean() ? allHosts / 2 : random.nextInt(1, allHosts / 2 + 1);
        hosts = fullSize && random.nextBoolean() ? allHosts : allHosts - secondSiteHosts;
        vms = fullSize ? 8_000 : random.nextInt(4) == 0 ? random.nextInt(1, 201) : random.nextInt(4, 40);
        vmMemory = vms * random.nextLong(2, 17) * GB;
        writes = vms * random.nextLong(5, 400) * 1_024;
        statedShare = fullSize ? 1 : pick(0.3, 0.8, 1.0, 1.0);
    }

    /// Returns the text of a scenario with at most 8 hosts and 200 VMs.
    public static String small(long seed) {
        return new RandomScenarios(seed, false).text();
    }

    /// Returns the text of a scenario with 8,000 VMs and 64 hosts in its cluster or at its two sites.
    public static String fullSize(long seed) {
        return new RandomScenarios(seed, true).text();
    }

    private String text() {
        StringBuilder text = new StringBuilder("format: faultline/scenario/1\nneeds: " + needs(0.45) + "\nhave:\n");
        for (ScenarioField<?> field : ScenarioField.all()) {
            if (field.equals(ScenarioField.STANDBY_HOST)) {
                continue; // follows the others, because the text so far selects the planning values
            }
            if (field.equals(ScenarioField.SITE_LINK_INTERVAL) || field.equals(ScenarioField.SITE_LINK_NOTIFICATION)) {
                continue; // these follow too
            }
            if (PLANNING_VALUES.containsKey(field)) {
                // Draws no random number, so that each seed keeps its other values.
                if ((text + field.key()).hashCode() % 5 == 0) {
                    text.append("  " + field.key() + ": " + PLANNING_VALUES.get(field) + "\n");
                }
                continue;
            }
            if (SIZING_FIELDS.contains(field)) {
                if (sizingRandom.nextDouble() < statedShare / 2) {
                    text.append("  " + field.key() + ": " + sizingValue(field) + "\n");
                }
                continue;
            }
            boolean always = field.equals(ScenarioField.VM_COUNT) && random.nextBoolean();
            boolean absent = fullSize && hosts == 64 && field.equals(ScenarioField.STRETCHED);
            if (!absent && (always || random.nextDouble() < (RARELY_STATED.contains(field) ? 0.15 : statedShare))) {
                text.append("  ")
                        .append(field.key())
                        .append(": ")
                        .append(value(field))
                        .append('\n');
            }
        }
        if (!fullSize && hosts > 2 && vms % 4 == 0) {
            text.append("  standbyHost: yes\n");
        }
        text.append(vms % 5 == 0 ? "  siteLinkInterval: 30m\n" : "")
                .append(vms % 7 == 0 ? "  siteLinkNotification: yes\n" : "");
        int workloads = vms >= 6 && random.nextInt(3) == 0 ? random.nextInt(1, 4) : 0;
        text.append(workloads > 0 ? "workloads:\n" : "");
        for (int i = 1; i <= workloads; i++) {
            text.append("  - ").append(workload(i)).append('\n');
        }
        return text.toString();
    }

    private String workload(int number) {
        return Page.map(
                "name", "Workload " + number,
                "kind",
                        pick(
                                "sqlServer",
                                "domainController",
                                "fileServer",
                                "guestCluster",
                                "exchange",
                                "web",
                                "desktops",
                                "other"),
                "vms", sometimes(String.valueOf(vms / 4)),
                "memory", sometimes(Math.max(1, vmMemory / GB / 4) + "GB"),
                "writes", sometimes(writes / 4 + "B/s"),
                "applicationReplication", sometimes(pick("yes", "no")),
                "needs", sometimes(needs(0.2)));
    }

    private String needs(double share) {
        List<String> needs = new ArrayList<>();
        Need certain = pick(Need.values());
        for (Need need : Need.values()) {
            boolean rare = need == Need.NO_EXTERNAL_SAN || need == Need.PLANNED_SITE_MOVE;
            boolean drawn = need == certain || random.nextDouble() < (rare ? share / 3 : share);
            // No storage pool has 64 nodes, and failures are what is slow to simulate.
            boolean failure = need == Need.UNPLANNED_HOST_FAILURE || need == Need.SITE_DISASTER;
            if (fullSize ? failure || (drawn && need != Need.NO_EXTERNAL_SAN) : drawn) {
                needs.add(need.key() + ": " + targets(need));
            }
        }
        return "{ " + String.join(", ", needs) + " }";
    }

    private String targets(Need need) {
        if (need != Need.UNPLANNED_HOST_FAILURE && need != Need.SITE_DISASTER && need != Need.PLANNED_SITE_MOVE) {
            return "yes";
        }
        String rpo = sometimes(pick(0, 30, 45, 60, 300, 420, 600, 900, 3_600, 86_400) + "s");
        String rto = sometimes(pick(60, 90, 120, 300, 420, 600, 1_200, 3_600, 7_200, 172_800) + "s");
        return (rpo + rto).isEmpty() ? "yes" : Page.map("rpo", rpo, "rto", rto);
    }

    private String value(ScenarioField<?> field) {
        return switch (field.key()) {
            case "windows", "secondSiteWindows" -> random.nextInt(4) > 0 ? "2022" : choice(field);
            case "hosts" -> String.valueOf(hosts);
            case "secondSiteHosts" -> String.valueOf(secondSiteHosts);
            case "hostMemory" -> memoryPerHost(Math.max(1, hosts - 1));
            case "secondSiteHostMemory" -> memoryPerHost(secondSiteHosts);
            case "hostCores" -> String.valueOf(random.nextInt(8, 129));
            case "vmCount" -> String.valueOf(vms);
            case "vmMemory" -> vmMemory / GB + "GB";
            case "largestVm" -> Math.min(vmMemory / GB - vms + 1, vmMemory / GB / vms * random.nextInt(1, 9)) + "GB";
            case "vmStorage" -> vms * random.nextInt(30, 200) + "GB";
            case "usableCapacity" -> vms * random.nextInt(100, 400) + "GB";
            case "largestDisk" -> random.nextInt(100, 900) + "GB";
            case "capacityDrives" -> String.valueOf(random.nextInt(3, 13));
            case "cacheDrives" -> pick("0", "0", "1", "2");
            case "clusterNetworks", "sharedVolumes" -> String.valueOf(random.nextInt(1, 5));
            case "recoveryPoints" -> pick("0", "0", "4", "24", "72");
            case "writes" -> writes + "B/s";
            case "memoryWrites" -> pick(5, 50, 120, 400, 900, 2_000) + "MB/s";
            case "betweenSites", "toAzure" ->
                Math.max(1, (long) (writes * 8 * pick(0.5, 1.1, 1.35, 2.0, 10.0, 200.0) / MBIT)) + "Mbit/s";
            case "storageNetwork" -> pick(1, 10, 10, 25, 100) + "Gbit/s";
            case "roundTrip" -> pick(1, 1, 2, 4, 5, 20, 150) + "ms";
            case "guestBoot" -> random.nextInt(10, 200) + "s";
            case "resiliencyPeriod" -> pick(0, 5, 30, 240, 600) + "s";
            case "decision" -> random.nextInt(0, 31) + "m";
            default -> byType(field);
        };
    }

    private String sizingValue(ScenarioField<?> field) {
        return switch (field.key()) {
            case "vcpus" -> String.valueOf(vms * sizingRandom.nextInt(1, 5));
            case "peakCpuCores" -> String.valueOf(Math.ceilDiv(vms * sizingRandom.nextInt(1, 8), 10));
            case "averageWrites" -> writes / sizingRandom.nextInt(2, 11) + "B/s";
            case "growthPercent" -> 10 * sizingRandom.nextInt(4) + "%";
            case "secondSiteHostCores" -> String.valueOf(sizingRandom.nextInt(8, 129));
            case "secondSiteStorage" -> vms * sizingRandom.nextInt(100, 600) + "GB";
            case "concurrentVmStarts" -> String.valueOf(4 << sizingRandom.nextInt(5));
            case "drainWindow" -> sizingRandom.nextInt(10, 241) + "m";
            case "initialReplicationWindow" -> sizingRandom.nextInt(1, 31) + "d";
            case "backupLink" -> Math.max(1, writes * 4 * sizingRandom.nextInt(1, 21) / MBIT) + "Mbit/s";
            case "restoreRate" -> sizingRandom.nextInt(50, 1_000) + "MB/s";
            default -> sizingRandom.nextBoolean() ? "yes" : "no";
        };
    }

    private String byType(ScenarioField<?> field) {
        return switch (field.type().kind()) {
            case YES_NO -> random.nextInt(6) > 0 != RARELY_TRUE.contains(field) ? "yes" : "no";
            case CHOICE -> choice(field);
            case COUNT, PERCENT -> String.valueOf(random.nextInt(1, 9));
            case SIZE, DECIMAL_SIZE -> random.nextInt(1, 9) + "TB";
            case BANDWIDTH -> random.nextInt(1, 11) + "Gbit/s";
            case WRITE_RATE -> random.nextInt(1, 100) + "MB/s";
            case DURATION -> random.nextInt(1, 25) + "h";
            case PROCESSOR -> processor();
            case PROCESSOR_LIST -> "[" + processor() + (random.nextInt(3) == 0 ? ", " + processor() : "") + "]";
            case PURCHASE_LIST ->
                random.nextBoolean()
                        ? "nothing"
                        : "[" + pick(Piece.values()).key() + ", "
                                + pick(Piece.values()).key() + "]";
        };
    }

    private String memoryPerHost(int survivors) {
        return (long) (vmMemory * pick(0.6, 1.0, 1.1, 1.3, 2.0, 3.0) / GB / survivors) + random.nextInt(8, 64) + "GB";
    }

    private String processor() {
        return "'" + CPU_NAMES.get(random.nextInt(CPU_NAMES.size())) + "'";
    }

    private <T> String choice(ScenarioField<T> field) {
        List<T> choices = field.type().choices();
        return field.type().writer().apply(choices.get(random.nextInt(choices.size())));
    }

    private String sometimes(String value) {
        return random.nextInt(3) > 0 ? value : "";
    }

    @SafeVarargs
    private <T> T pick(T... values) {
        return values[random.nextInt(values.length)];
    }
}
