package io.faultline.advisor;

import io.faultline.fabric.MigrationAuthentication;
import io.faultline.fabric.MigrationPerformance;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import io.faultline.fabric.replica.ReplicationSettings;
import io.faultline.spaces.MediaType;
import io.faultline.spaces.Resiliency;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// One key under `have:` in a scenario. The file reader and writer, the form, the schema and the reference page all
/// come from this table.
public final class ScenarioField<T> {

    /// A section of the form.
    public enum Group {
        HOSTS("Hosts"),
        VMS("Virtual machines"),
        SECOND_SITE("Second site and Azure"),
        STORAGE("Storage"),
        POOL("Storage Spaces Direct"),
        CLUSTER("Cluster and quorum"),
        MIGRATION("Network and live migration"),
        RECOVERY("Recovery and budget");

        private final String title;

        Group(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    public static final int MOST_VCPUS = 1_000_000;

    private static final List<ScenarioField<?>> ALL = new ArrayList<>();
    private static final long LARGEST_HOST = 240L << 40;
    private static final long LARGEST_DISK_BYTES = 64L << 40;
    private static final long LARGEST_TOTAL = 16L << 50;

    public static final ScenarioField<WindowsVersion> WINDOWS =
            field("windows", Group.HOSTS, "Windows Server version", FieldType.WINDOWS);
    public static final ScenarioField<Boolean> DATACENTER_EDITION =
            field("datacenterEdition", Group.HOSTS, "Datacenter edition on every host", FieldType.YES_NO);
    public static final ScenarioField<Integer> HOSTS = field(
            "hosts",
            Group.HOSTS,
            "Hosts at the primary site",
            FieldType.count(1, 1_000, "host", "node", "server"),
            "1, 2, 3, 4, 6, 8, 12, 16");
    public static final ScenarioField<Long> HOST_MEMORY = field(
            "hostMemory",
            Group.HOSTS,
            "Memory per host",
            FieldType.size(LARGEST_HOST),
            "128 GB, 256 GB, 384 GB, 512 GB, 768 GB, 1 TB, 2 TB");
    public static final ScenarioField<Integer> HOST_CORES = field(
            "hostCores", Group.HOSTS, "Cores per host", FieldType.count(1, 2_048, "core"), "16, 24, 32, 48, 64, 128");
    public static final ScenarioField<Integer> HOST_SOCKETS = field(
                    "hostSockets", Group.HOSTS, "Sockets per host", FieldType.count(1, 8, "socket"), "1, 2, 4")
            .calculatedOnly();
    public static final ScenarioField<Long> HOST_MEMORY_RESERVE = field(
                    "hostMemoryReserve",
                    Group.HOSTS,
                    "Memory reserved per host",
                    FieldType.size(0, 1L << 40),
                    "8 GB, 32 GB")
            .defaultsTo(ProductLimit.HOST_MEMORY_RESERVE)
            .optional()
            .calculatedOnly();
    public static final ScenarioField<Integer> HOST_CORE_RESERVE = field(
                    "hostCoreReserve",
                    Group.HOSTS,
                    "Cores reserved per host",
                    FieldType.count(0, 64, "core"),
                    "0, 2, 4")
            .defaultsTo("0")
            .optional()
            .calculatedOnly();
    public static final ScenarioField<List<ProcessorName>> PROCESSORS =
            field("processors", Group.HOSTS, "Processors", FieldType.PROCESSOR_LIST);
    public static final ScenarioField<ProcessorName> NEW_HOSTS = field(
                    "newHosts", Group.HOSTS, "Processor of planned replacement hosts", FieldType.PROCESSOR)
            .optional();
    public static final ScenarioField<Boolean> SPARE_MEMORY_FOR_ONE_HOST = field(
                    "spareMemoryForOneHost", Group.HOSTS, "Spare memory for one failed host (N+1)", FieldType.YES_NO)
            .optional();
    public static final ScenarioField<Boolean> DOMAIN =
            field("domain", Group.HOSTS, "Hosts are joined to a domain", FieldType.YES_NO);

    public static final ScenarioField<Integer> VM_COUNT = field(
            "vmCount",
            Group.VMS,
            "Number of VMs",
            FieldType.count(1, 50_000, "VM", "server"),
            "10, 25, 50, 100, 250, 500, 1000");
    public static final ScenarioField<Integer> VCPUS = field(
                    "vcpus",
                    Group.VMS,
                    "Total vCPUs of all VMs",
                    FieldType.count(1, MOST_VCPUS, "vCPU", "core"),
                    "50, 100, 200, 500, 1000")
            .calculatedOnly();
    public static final ScenarioField<Integer> PEAK_CPU_CORES = field(
                    "peakCpuCores",
                    Group.VMS,
                    "Physical cores busy at peak, all hosts",
                    FieldType.count(0, MOST_VCPUS, "core"),
                    "8, 16, 32, 64, 128")
            .calculatedOnly();
    public static final ScenarioField<Long> VM_MEMORY = field(
            "vmMemory",
            Group.VMS,
            "Total VM memory",
            FieldType.size(LARGEST_TOTAL),
            "128 GB, 256 GB, 512 GB, 1 TB, 2 TB, 4 TB");
    public static final ScenarioField<Long> LARGEST_VM = field(
            "largestVm",
            Group.VMS,
            "Memory of the largest VM",
            FieldType.size(LARGEST_HOST),
            "8 GB, 16 GB, 32 GB, 64 GB, 128 GB, 256 GB");
    public static final ScenarioField<Long> VM_STORAGE = field(
            "vmStorage",
            Group.VMS,
            "Total size of VM disks",
            FieldType.storage(LARGEST_TOTAL),
            "1 TB, 5 TB, 10 TB, 20 TB, 50 TB, 100 TB");
    public static final ScenarioField<Long> LARGEST_DISK = field(
            "largestDisk",
            Group.VMS,
            "Largest virtual disk",
            FieldType.storage(LARGEST_DISK_BYTES),
            "100 GB, 300 GB, 500 GB, 1 TB, 2 TB, 4 TB");
    public static final ScenarioField<Long> WRITES = field(
            "writes",
            Group.VMS,
            "Peak write rate of all VMs",
            FieldType.WRITE_RATE,
            "1 MB/s, 5 MB/s, 10 MB/s, 20 MB/s, 50 MB/s, 200 MB/s");
    public static final ScenarioField<Long> AVERAGE_WRITES = field(
                    "averageWrites",
                    Group.VMS,
                    "Average write rate of all VMs",
                    FieldType.WRITE_RATE,
                    "50 GB/day, 200 GB/day, 500 GB/day, 1 TB/day, 5 TB/day")
            .defaultsTo("`writes`");
    public static final ScenarioField<Duration> PEAK_DURATION = field(
                    "peakDuration",
                    Group.VMS,
                    "Duration of the write peak",
                    FieldType.duration(
                            Duration.ofDays(1),
                            "A rate that lasts longer is the average. Enter it as the average write rate."),
                    "5 min, 15 min, 30 min, 1 h, 2 h, 4 h")
            .defaultsTo("The longest tolerable peak becomes a condition");
    public static final ScenarioField<Integer> GROWTH_PERCENT = field(
                    "growthPercent",
                    Group.VMS,
                    "Expected growth",
                    FieldType.percent(0, 1_000),
                    "0%, 10%, 20%, 50%, 100%")
            .defaultsTo("0")
            .optional()
            .calculatedOnly();
    public static final ScenarioField<Integer> GROWTH_YEARS = field(
                    "growthYears", Group.VMS, "Years of growth at that rate", FieldType.count(1, 10, "year"), "1, 3, 5")
            .defaultsTo("1")
            .optional()
            .calculatedOnly();
    public static final ScenarioField<Duration> GUEST_BOOT = field(
                    "guestBoot", Group.VMS, "VM boot time", FieldType.DURATION, "20 s, 30 s, 45 s, 1 min, 2 min")
            .defaultsTo(ProductLimit.GUEST_BOOT);
    public static final ScenarioField<Boolean> MACHINES_APART =
            field("machinesApart", Group.VMS, "Some VMs need anti-affinity", FieldType.YES_NO);
    public static final ScenarioField<Boolean> GUEST_CLUSTERS =
            field("guestClusters", Group.VMS, "Some VMs form a guest cluster", FieldType.YES_NO);

    public static final ScenarioField<Boolean> SECOND_SITE =
            field("secondSite", Group.SECOND_SITE, "Second site available", FieldType.YES_NO);
    public static final ScenarioField<Integer> SECOND_SITE_HOSTS = field(
            "secondSiteHosts",
            Group.SECOND_SITE,
            "Hosts at the second site",
            FieldType.count(1, 1_000, "host", "node", "server"),
            "1, 2, 3, 4, 6, 8");
    public static final ScenarioField<Long> SECOND_SITE_HOST_MEMORY = field(
            "secondSiteHostMemory",
            Group.SECOND_SITE,
            "Memory per host at the second site",
            FieldType.size(LARGEST_HOST),
            "128 GB, 256 GB, 384 GB, 512 GB, 768 GB, 1 TB, 2 TB");
    public static final ScenarioField<Integer> SECOND_SITE_HOST_CORES = field(
                    "secondSiteHostCores",
                    Group.SECOND_SITE,
                    "Cores per host at the second site",
                    FieldType.count(1, 2_048, "core"),
                    "16, 24, 32, 48, 64, 128")
            .calculatedOnly();
    public static final ScenarioField<Long> SECOND_SITE_STORAGE = field(
                    "secondSiteStorage",
                    Group.SECOND_SITE,
                    "Usable storage at the second site",
                    FieldType.storage(LARGEST_TOTAL),
                    "5 TB, 10 TB, 20 TB, 50 TB, 100 TB")
            .calculatedOnly();
    public static final ScenarioField<Boolean> SECOND_SITE_CAPACITY = field(
                    "secondSiteCapacity",
                    Group.SECOND_SITE,
                    "The second site can run all protected VMs",
                    FieldType.YES_NO)
            .optional();
    public static final ScenarioField<WindowsVersion> SECOND_SITE_WINDOWS = field(
            "secondSiteWindows", Group.SECOND_SITE, "Windows Server version at the second site", FieldType.WINDOWS);
    public static final ScenarioField<Long> BETWEEN_SITES = field(
            "betweenSites",
            Group.SECOND_SITE,
            "WAN link between the sites",
            FieldType.BANDWIDTH,
            "20 Mbit/s, 50 Mbit/s, 100 Mbit/s, 200 Mbit/s, 500 Mbit/s, 1 Gbit/s, 10 Gbit/s");
    public static final ScenarioField<Duration> ROUND_TRIP = field(
            "roundTrip",
            Group.SECOND_SITE,
            "Round-trip latency between the sites",
            FieldType.duration(Duration.ofSeconds(10), "Use milliseconds, such as 5ms."),
            "1 ms, 2 ms, 5 ms, 10 ms, 20 ms, 50 ms");
    public static final ScenarioField<Boolean> STRETCHED =
            field("stretched", Group.SECOND_SITE, "One stretch cluster spans both sites", FieldType.YES_NO);
    public static final ScenarioField<Boolean> COPIED_DISKS = field(
            "copiedDisks", Group.SECOND_SITE, "Storage Replica or the SAN replicates the volumes", FieldType.YES_NO);
    public static final ScenarioField<Boolean> AZURE =
            field("azure", Group.SECOND_SITE, "Azure is permitted", FieldType.YES_NO);
    public static final ScenarioField<Long> TO_AZURE = field(
                    "toAzure",
                    Group.SECOND_SITE,
                    "Upload bandwidth to Azure",
                    FieldType.BANDWIDTH,
                    "20 Mbit/s, 50 Mbit/s, 100 Mbit/s, 500 Mbit/s, 1 Gbit/s")
            .defaultsTo("`betweenSites`");

    public static final ScenarioField<Boolean> SHARED_STORAGE =
            field("sharedStorage", Group.STORAGE, "Shared storage (SAN or SMB 3)", FieldType.YES_NO);
    public static final ScenarioField<Integer> SHARED_VOLUMES = field(
            "sharedVolumes",
            Group.STORAGE,
            "Cluster Shared Volumes (CSV)",
            FieldType.count(1, 1_000, "volume", "disk"),
            "1, 2, 3, 4, 6, 8, 16");
    public static final ScenarioField<Boolean> REFS =
            field("refs", Group.STORAGE, "ReFS on the shared volumes", FieldType.YES_NO);
    public static final ScenarioField<Boolean> SECOND_VOLUME = field(
            "secondVolume",
            Group.STORAGE,
            "Destination volume with free space for storage migration",
            FieldType.YES_NO);
    public static final ScenarioField<Boolean> LOCAL_DRIVES =
            field("localDrives", Group.STORAGE, "Local drives in every host", FieldType.YES_NO);

    /// Precedes the drive sizes, because it determines how they are read.
    public static final ScenarioField<Boolean> DECIMAL_DRIVE_SIZES = field(
                    "decimalDriveSizes", Group.POOL, "Drive sizes are decimal, as on data sheets", FieldType.YES_NO)
            .defaultsTo("yes");

    public static final ScenarioField<Integer> CAPACITY_DRIVES = field(
            "capacityDrives",
            Group.POOL,
            "Capacity drives per host",
            FieldType.count(1, 400, "drive", "disk"),
            "4, 6, 8, 12, 16, 24");
    public static final ScenarioField<Long> CAPACITY_DRIVE_SIZE = field(
            "capacityDriveSize",
            Group.POOL,
            "Capacity drive size",
            FieldType.storage(LARGEST_TOTAL),
            "1 TB, 2 TB, 4 TB, 8 TB, 16 TB");
    public static final ScenarioField<MediaType> CAPACITY_MEDIA =
            field("capacityMedia", Group.POOL, "Capacity drive type", FieldType.MEDIA);
    public static final ScenarioField<Integer> CACHE_DRIVES = field(
            "cacheDrives", Group.POOL, "Cache drives per host", FieldType.count(0, 100, "drive", "disk"), "0, 2, 4, 6");
    public static final ScenarioField<Long> CACHE_DRIVE_SIZE = field(
            "cacheDriveSize", Group.POOL, "Cache drive size", FieldType.storage(LARGEST_TOTAL), "1 TB, 2 TB, 4 TB");
    public static final ScenarioField<Resiliency> RESILIENCY = field(
                    "resiliency", Group.POOL, "Volume resiliency", FieldType.oneOf(Resiliency.class))
            .defaultsTo("As `New-Volume`")
            .optional();
    public static final ScenarioField<Integer> MIRROR_PERCENT = field(
                    "mirrorPercent", Group.POOL, "Mirror share with parity", FieldType.percent(1, 99), "10%, 20%, 30%")
            .defaultsTo("20%");
    public static final ScenarioField<Long> USABLE_CAPACITY = field(
                    "usableCapacity",
                    Group.POOL,
                    "Required usable capacity",
                    FieldType.storage(LARGEST_TOTAL),
                    "5 TB, 10 TB, 20 TB, 50 TB, 100 TB, 200 TB")
            .optional();

    public static final ScenarioField<Boolean> ONE_CLUSTER =
            field("oneCluster", Group.CLUSTER, "Hosts are nodes of one failover cluster", FieldType.YES_NO);
    public static final ScenarioField<Boolean> WITNESS =
            field("witness", Group.CLUSTER, "Quorum witness", FieldType.YES_NO);
    public static final ScenarioField<Witness.Kind> WITNESS_KIND =
            field("witnessKind", Group.CLUSTER, "Witness type", FieldType.WITNESS);
    public static final ScenarioField<Boolean> WITNESS_APART =
            field("witnessApart", Group.CLUSTER, "Witness is in a separate location", FieldType.YES_NO);
    public static final ScenarioField<Boolean> BALANCED_VOTES =
            field("balancedVotes", Group.CLUSTER, "NodeWeight gives both sites equal votes", FieldType.YES_NO);
    public static final ScenarioField<Boolean> STANDBY_HOST =
            field("standbyHost", Group.CLUSTER, "One host is kept free for failover", FieldType.YES_NO);
    public static final ScenarioField<Integer> CLUSTER_NETWORKS = field(
                    "clusterNetworks",
                    Group.CLUSTER,
                    "Cluster networks for heartbeats",
                    FieldType.count(1, 100, "network"),
                    "1, 2, 3, 4")
            .defaultsTo("2");
    public static final ScenarioField<Integer> CONCURRENT_VM_STARTS = field(
                    "concurrentVmStarts",
                    Group.CLUSTER,
                    "Concurrent VM starts per host",
                    FieldType.count(1, 1_024, "VM"),
                    "4, 8, 16, 32, 64")
            .defaultsTo(ProductLimit.CONCURRENT_VM_STARTS)
            .calculatedOnly();
    public static final ScenarioField<Duration> RESILIENCY_PERIOD = field(
                    "resiliencyPeriod",
                    Group.CLUSTER,
                    "ResiliencyDefaultPeriod",
                    FieldType.duration(Duration.ofDays(1), "Use seconds, such as 240s."),
                    "0 s, 10 s, 30 s, 1 min, 4 min")
            .defaultsTo("As in Windows Server");

    public static final ScenarioField<Long> STORAGE_NETWORK = field(
            "storageNetwork",
            Group.MIGRATION,
            "Network speed between hosts",
            FieldType.BANDWIDTH,
            "1 Gbit/s, 10 Gbit/s, 25 Gbit/s, 100 Gbit/s");
    public static final ScenarioField<Boolean> COMPATIBILITY_MODE = field(
                    "compatibilityMode", Group.MIGRATION, "Processor compatibility mode", FieldType.YES_NO)
            .optional();
    public static final ScenarioField<MigrationAuthentication> AUTHENTICATION = field(
            "authentication",
            Group.MIGRATION,
            "Live migration authentication",
            FieldType.oneOf(MigrationAuthentication.class));
    public static final ScenarioField<MigrationPerformance> PERFORMANCE_OPTION = field(
            "performanceOption",
            Group.MIGRATION,
            "Live migration performance option",
            FieldType.oneOf(MigrationPerformance.class));
    public static final ScenarioField<Boolean> RDMA =
            field("rdma", Group.MIGRATION, "RDMA adapters in every host", FieldType.YES_NO);
    public static final ScenarioField<Boolean> OWN_MIGRATION_NETWORK =
            field("ownMigrationNetwork", Group.MIGRATION, "Dedicated live migration network", FieldType.YES_NO);
    public static final ScenarioField<Duration> DRAIN_WINDOW = field(
                    "drainWindow",
                    Group.MIGRATION,
                    "Time allowed to drain one host",
                    FieldType.DURATION,
                    "15 min, 30 min, 1 h, 2 h, 4 h")
            .defaultsTo(ProductLimit.DRAIN_WINDOW)
            .optional()
            .calculatedOnly();
    public static final ScenarioField<Long> MEMORY_WRITES = field(
            "memoryWrites",
            Group.MIGRATION,
            "Memory write rate of the busiest VM",
            FieldType.WRITE_RATE,
            "10 MB/s, 50 MB/s, 200 MB/s, 500 MB/s, 1000 MB/s");

    public static final ScenarioField<Duration> DECISION = field(
                    "decision",
                    Group.RECOVERY,
                    "Time to detect and decide on a manual failover",
                    FieldType.DURATION,
                    "5 min, 10 min, 15 min, 30 min, 1 h")
            .defaultsTo(ProductLimit.FAILOVER_DECISION);
    public static final ScenarioField<Duration> FAILOVER_TIME = field(
                    "failoverTime",
                    Group.RECOVERY,
                    "Time to fail over replicas",
                    FieldType.DURATION,
                    "30 s, 1 min, 5 min, 15 min")
            .defaultsTo(ProductLimit.REPLICA_FAILOVER);
    public static final ScenarioField<Duration> REPLICATION_FREQUENCY = field(
                    "replicationFrequency",
                    Group.RECOVERY,
                    "Replication frequency",
                    FieldType.oneOf(ReplicationSettings.INTERVALS))
            .defaultsTo(ProductLimit.REPLICA_DEFAULT_FREQUENCY);
    public static final ScenarioField<Integer> RECOVERY_POINTS = field(
                    "recoveryPoints",
                    Group.RECOVERY,
                    "Hourly recovery points to keep",
                    FieldType.count(0, 1_000, "point"),
                    "0, 4, 8, 12, 24")
            .defaultsTo("0")
            .optional();
    public static final ScenarioField<Duration> INITIAL_REPLICATION_WINDOW = field(
                    "initialReplicationWindow",
                    Group.RECOVERY,
                    "Time allowed for initial replication",
                    FieldType.DURATION,
                    "12 h, 1 d, 3 d, 7 d, 14 d")
            .defaultsTo(ProductLimit.INITIAL_REPLICATION_WINDOW)
            .optional()
            .calculatedOnly();
    public static final ScenarioField<Duration> SITE_LINK_INTERVAL = field(
                    "siteLinkInterval",
                    Group.RECOVERY,
                    "Active Directory site link interval",
                    FieldType.DURATION,
                    "15 min, 30 min, 1 h, 3 h")
            .defaultsTo(ProductLimit.SITE_LINK_DEFAULT_INTERVAL)
            .calculatedOnly();
    public static final ScenarioField<Boolean> SITE_LINK_NOTIFICATION = field(
                    "siteLinkNotification", Group.RECOVERY, "Change notification on the site link", FieldType.YES_NO)
            .calculatedOnly();
    public static final ScenarioField<Boolean> REPLICAS_SEEDED = field(
                    "replicasSeeded",
                    Group.RECOVERY,
                    "Initial replication is done or seeded from media",
                    FieldType.YES_NO)
            .calculatedOnly();
    public static final ScenarioField<Duration> BACKUP_INTERVAL = field(
            "backupInterval",
            Group.RECOVERY,
            "Interval between off-site backups",
            FieldType.DURATION,
            "1 h, 4 h, 12 h, 24 h");
    public static final ScenarioField<Long> BACKUP_LINK = field(
                    "backupLink",
                    Group.RECOVERY,
                    "Link to the off-site backup",
                    FieldType.BANDWIDTH,
                    "100 Mbit/s, 500 Mbit/s, 1 Gbit/s, 10 Gbit/s")
            .defaultsTo("The WAN link")
            .calculatedOnly();
    public static final ScenarioField<Long> RESTORE_RATE = field(
                    "restoreRate",
                    Group.RECOVERY,
                    "Restore rate",
                    FieldType.WRITE_RATE,
                    "100 MB/s, 500 GB/h, 1 TB/h, 2 TB/h, 5 TB/h")
            .calculatedOnly();
    public static final ScenarioField<Duration> RESTORE_TIME = field(
            "restoreTime",
            Group.RECOVERY,
            "Time to restore all VMs from backup",
            FieldType.DURATION,
            "2 h, 4 h, 8 h, 24 h, 48 h");
    public static final ScenarioField<Boolean> RESTORE_HOSTS =
            field("restoreHosts", Group.RECOVERY, "Off-site hosts are available for a restore", FieldType.YES_NO);
    public static final ScenarioField<List<Piece>> BUY =
            field("buy", Group.RECOVERY, "Permitted purchases", FieldType.PURCHASE_LIST);

    private final int index;
    private final String key;
    private final Group group;
    private final String label;
    private final FieldType<T> type;
    private final List<String> suggestions;

    // Set only by the declarations above.
    private Function<ProductLimits, String> defaultText = _ -> "";
    private boolean optional;
    private boolean calculatedOnly;

    private ScenarioField(String key, Group group, String label, FieldType<T> type, List<String> suggestions) {
        this.index = ALL.size();
        this.key = key;
        this.group = group;
        this.label = label;
        this.type = type;
        this.suggestions = suggestions;
    }

    private static <T> ScenarioField<T> field(String key, Group group, String label, FieldType<T> type) {
        return field(key, group, label, type, "");
    }

    private static <T> ScenarioField<T> field(
            String key, Group group, String label, FieldType<T> type, String suggestions) {
        List<String> values = suggestions.isEmpty() ? List.of() : List.of(suggestions.split(", ", -1));
        ScenarioField<T> field = new ScenarioField<>(key, group, label, type, values);
        ALL.add(field);
        return field;
    }

    private ScenarioField<T> defaultsTo(ProductLimit<T> limit) {
        defaultText = limits -> type.formatter().apply(limits.get(limit));
        return this;
    }

    private ScenarioField<T> defaultsTo(String text) {
        defaultText = _ -> text;
        return this;
    }

    private ScenarioField<T> optional() {
        optional = true;
        return this;
    }

    private ScenarioField<T> calculatedOnly() {
        calculatedOnly = true;
        return this;
    }

    /// Returns what applies without a value, as Markdown; empty if there is no default.
    public String describeDefault(ProductLimits limits) {
        return defaultText.apply(limits);
    }

    /// Returns whether it is never asked for, because it has a default or only stands in for figures.
    public boolean isOptional() {
        return optional;
    }

    /// Returns whether it is checked by calculation, and never simulated.
    public boolean isCalculatedOnly() {
        return calculatedOnly;
    }

    /// Returns every field, in the order of the form.
    public static List<ScenarioField<?>> all() {
        return Collections.unmodifiableList(ALL);
    }

    public static Optional<ScenarioField<?>> findByKey(String key) {
        return ALL.stream().filter(field -> field.key.equals(key)).findFirst();
    }

    int index() {
        return index;
    }

    public String key() {
        return key;
    }

    public Group group() {
        return group;
    }

    public String label() {
        return label;
    }

    public FieldType<T> type() {
        return type;
    }

    /// Returns whether [#DECIMAL_DRIVE_SIZES] determines the unit of this field.
    public boolean isDriveSize() {
        return equals(CAPACITY_DRIVE_SIZE) || equals(CACHE_DRIVE_SIZE);
    }

    /// Returns common values, as a user would type them.
    public List<String> suggestions() {
        return suggestions;
    }

    @Override
    public String toString() {
        return key;
    }
}
