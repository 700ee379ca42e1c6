package io.faultline.planning.inventory;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A VM, template or placeholder. Texts are empty and numbers are null if unknown.
///
/// @param memoryBytes         positive; for Dynamic Memory, what is assigned while the VM runs
/// @param writeBytesPerSecond the peak, or a rate that the file does not call an average; may be zero
/// @param id                  stays the same when the VM is renamed; a replica may have that of its primary VM
/// @param dynamicMemory       null if memory is static, or if the file does not say
/// @param replication         null if the VM is not replicated, or if the file does not say
/// @param usedMemoryBytes     the memory reported in use; read only if `memoryBytes` is unknown
/// @param writeSamples        null unless the collector sampled its disk writes
public record InventoryVm(
        String name,
        String host,
        String cluster,
        Status status,
        @Nullable Long memoryBytes,
        @Nullable Integer processors,
        Disks disks,
        @Nullable Long writeBytesPerSecond,
        String operatingSystem,
        Settings settings,
        String id,
        @Nullable DynamicMemory dynamicMemory,
        @Nullable Replication replication,
        @Nullable Long averageWriteBytesPerSecond,
        @Nullable Long usedMemoryBytes,
        Devices devices,
        @Nullable WriteSamples writeSamples) {

    public InventoryVm {
        // Inventories that earlier releases stored have no IDs or devices.
        id = Objects.requireNonNullElse(id, "");
        devices = Objects.requireNonNullElse(devices, Devices.UNKNOWN);
    }

    /// Creates a VM whose devices are unknown.
    public InventoryVm(
            String name,
            String host,
            String cluster,
            Status status,
            @Nullable Long memoryBytes,
            @Nullable Integer processors,
            Disks disks,
            @Nullable Long writeBytesPerSecond,
            String operatingSystem,
            Settings settings,
            String id,
            @Nullable DynamicMemory dynamicMemory,
            @Nullable Replication replication,
            @Nullable Long averageWriteBytesPerSecond) {
        this(
                name,
                host,
                cluster,
                status,
                memoryBytes,
                processors,
                disks,
                writeBytesPerSecond,
                operatingSystem,
                settings,
                id,
                dynamicMemory,
                replication,
                averageWriteBytesPerSecond,
                null,
                Devices.UNKNOWN,
                null);
    }

    /// Creates a VM without an ID, Dynamic Memory, replication status or an average write rate.
    public InventoryVm(
            String name,
            String host,
            String cluster,
            Status status,
            @Nullable Long memoryBytes,
            @Nullable Integer processors,
            Disks disks,
            @Nullable Long writeBytesPerSecond,
            String operatingSystem,
            Settings settings) {
        this(
                name,
                host,
                cluster,
                status,
                memoryBytes,
                processors,
                disks,
                writeBytesPerSecond,
                operatingSystem,
                settings,
                "",
                null,
                null,
                null);
    }

    /// Returns the provisioned bytes on each volume. Of several disks, only those that are listed with one count.
    public Map<String, Long> knownBytesByVolume() {
        boolean oneDisk = Objects.equals(devices.diskCount(), 1)
                || Objects.equals(disks.largestBytes(), disks.provisionedBytes());
        return oneDisk
                ? Map.of(disks.volume(), Objects.requireNonNullElse(disks.provisionedBytes(), 0L))
                : disks.byVolume();
    }

    public InventoryVm withId(String newId) {
        return new InventoryVm(
                name,
                host,
                cluster,
                status,
                memoryBytes,
                processors,
                disks,
                writeBytesPerSecond,
                operatingSystem,
                settings,
                newId,
                dynamicMemory,
                replication,
                averageWriteBytesPerSecond,
                usedMemoryBytes,
                devices,
                writeSamples);
    }

    public InventoryVm withCluster(String newCluster) {
        return new InventoryVm(
                name,
                host,
                newCluster,
                status,
                memoryBytes,
                processors,
                disks,
                writeBytesPerSecond,
                operatingSystem,
                settings,
                id,
                dynamicMemory,
                replication,
                averageWriteBytesPerSecond,
                usedMemoryBytes,
                devices,
                writeSamples);
    }

    public InventoryVm withDevices(Devices newDevices) {
        return new InventoryVm(
                name,
                host,
                cluster,
                status,
                memoryBytes,
                processors,
                disks,
                writeBytesPerSecond,
                operatingSystem,
                settings,
                id,
                dynamicMemory,
                replication,
                averageWriteBytesPerSecond,
                usedMemoryBytes,
                newDevices,
                writeSamples);
    }

    /// Returns the VM with samples, whose average replaces any other.
    public InventoryVm withWriteSamples(WriteSamples samples) {
        return new InventoryVm(
                name,
                host,
                cluster,
                status,
                memoryBytes,
                processors,
                disks,
                writeBytesPerSecond,
                operatingSystem,
                settings,
                id,
                dynamicMemory,
                replication,
                samples.average(),
                usedMemoryBytes,
                devices,
                samples);
    }

    public enum Firmware {
        BIOS,
        UEFI
    }

    /// The virtual hardware that matters when a VM is converted or replicated.
    ///
    /// @param rawDisks    whether it has a raw device mapping or a pass-through disk
    /// @param sharedDisks whether it has a multi-writer disk or a shared SCSI bus
    /// @param diskCount   including the operating system disk
    public record Devices(
            @Nullable Firmware firmware,
            @Nullable Boolean rawDisks,
            @Nullable Boolean sharedDisks,
            @Nullable Integer diskCount) {

        public static final Devices UNKNOWN = new Devices(null, null, null, null);
    }

    /// The Dynamic Memory settings of a VM, with 0 < minimum ≤ startup ≤ maximum.
    public record DynamicMemory(long startupBytes, long minimumBytes, long maximumBytes) {

        /// Returns the settings, or null if one is unknown or they contradict each other.
        public static @Nullable DynamicMemory of(
                @Nullable Long startup, @Nullable Long minimum, @Nullable Long maximum) {
            if (startup == null || minimum == null || maximum == null) {
                return null;
            }
            return 0 < minimum && minimum <= startup && startup <= maximum
                    ? new DynamicMemory(startup, minimum, maximum)
                    : null;
        }
    }

    /// The Hyper-V Replica status of a primary or replica VM.
    ///
    /// @param state    as `Get-VMReplication` names it, such as `Replicating` or `Suspended`
    /// @param health   `Normal`, `Warning` or `Critical`
    /// @param lastTime of the last completed replication
    public record Replication(
            String state, String health, @Nullable Instant lastTime, String primaryServer) {}

    public enum Status {
        /// Also used when the file has no power state.
        RUNNING("Running"),
        /// Off, saved or suspended.
        POWERED_OFF("Powered off"),
        TEMPLATE("Template"),
        /// A placeholder of Site Recovery Manager.
        PLACEHOLDER("Placeholder"),
        /// A VM that the VMware platform runs for itself, such as vCLS.
        SYSTEM("VMware system VM"),
        REPLICA("Replica of another VM");

        private final String title;

        Status(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    /// The storage of a VM.
    ///
    /// @param provisionedBytes the sum of all disks
    /// @param volume           the datastore or Cluster Shared Volume of the first disk
    /// @param byVolume         the provisioned bytes on each volume, if several disks are listed with their volumes
    public record Disks(
            @Nullable Long provisionedBytes,
            @Nullable Long usedBytes,
            @Nullable Long largestBytes,
            String volume,
            Map<String, Long> byVolume) {
        public static final Disks UNKNOWN = new Disks(null, null, null, "");

        public Disks {
            // Inventories that earlier releases stored lack this.
            byVolume = Collections.unmodifiableMap(new TreeMap<>(Objects.requireNonNullElse(byVolume, Map.of())));
        }

        /// Creates disks that are not listed one by one.
        public Disks(
                @Nullable Long provisionedBytes, @Nullable Long usedBytes, @Nullable Long largestBytes, String volume) {
            this(provisionedBytes, usedBytes, largestBytes, volume, Map.of());
        }
    }

    /// The availability settings of a VM.
    ///
    /// @param clustered      whether it is a clustered role
    /// @param priority       0, 1000, 2000 or 3000, as in `Get-ClusterGroup`
    /// @param possibleOwners empty for all nodes
    /// @param replicaServer  empty if it is not replicated
    /// @param hostDependency a sentence that says what it needs that only its host has; only a sandbox reports that
    public record Settings(
            @Nullable Boolean clustered,
            @Nullable Integer priority,
            @Nullable Boolean processorCompatibility,
            List<String> possibleOwners,
            List<String> antiAffinityClasses,
            String replicaServer,
            @Nullable Integer replicationSeconds,
            @Nullable String hostDependency) {

        public static final Settings UNKNOWN = new Settings(null, null, null, List.of(), List.of(), "", null);

        public Settings {
            possibleOwners = List.copyOf(possibleOwners);
            antiAffinityClasses = List.copyOf(antiAffinityClasses);
        }

        /// Creates the settings of a VM without a known dependency on its host.
        public Settings(
                @Nullable Boolean clustered,
                @Nullable Integer priority,
                @Nullable Boolean processorCompatibility,
                List<String> possibleOwners,
                List<String> antiAffinityClasses,
                String replicaServer,
                @Nullable Integer replicationSeconds) {
            this(
                    clustered,
                    priority,
                    processorCompatibility,
                    possibleOwners,
                    antiAffinityClasses,
                    replicaServer,
                    replicationSeconds,
                    null);
        }
    }
}
