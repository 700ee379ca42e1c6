package io.faultline.advisor;

import io.faultline.advisor.ActualEnvironment.ActualVm;
import io.faultline.advisor.writes.GroupSamples;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.cluster.ClusterProperty;
import io.faultline.spaces.Resiliency;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The sites, clusters and volumes in which the hosts and VMs of an inventory are arranged.
///
/// @param hosts            by host name
/// @param volumes          the shared volumes of the primary cluster
/// @param stoppedDiskBytes the disks of VMs that are off
/// @param read             the scenario values that come from the inventory
/// @param assumed          the number and memory of the hosts, where the current state assumes them
/// @param current          whether a design must show the environment as it is, without rearranging it
/// @param esxi             whether the existing hosts run ESXi
/// @param datacenterOwned  whether the existing hosts are stated to have Datacenter licenses, whatever replaces them
/// @param replacedProcessors those of the primary site's hosts, if a design replaces them all
public record ActualLayout(
        ActualSite primary,
        ActualSite second,
        Map<String, HostDetails> hosts,
        List<ActualVolume> volumes,
        long stoppedDiskBytes,
        Holdings read,
        Holdings assumed,
        boolean current,
        boolean esxi,
        boolean datacenterOwned,
        InventoryReadings readings,
        List<Processor> replacedProcessors) {

    public static final ActualLayout NONE = of(InventoryReadings.NONE);

    /// Creates a layout in which no host is replaced.
    public ActualLayout(
            ActualSite primary,
            ActualSite second,
            Map<String, HostDetails> hosts,
            List<ActualVolume> volumes,
            long stoppedDiskBytes,
            Holdings read,
            Holdings assumed,
            boolean current,
            boolean esxi,
            boolean datacenterOwned,
            InventoryReadings readings) {
        this(
                primary,
                second,
                hosts,
                volumes,
                stoppedDiskBytes,
                read,
                assumed,
                current,
                esxi,
                datacenterOwned,
                readings,
                List.of());
    }

    /// A site and the cluster that is based there. Texts other than the name are empty if there is no such thing.
    ///
    /// @param values   what is known about a separate cluster at the second site
    /// @param settings numeric properties of `Get-Cluster`
    public record ActualSite(
            String name,
            String cluster,
            String broker,
            Holdings values,
            Map<String, Integer> settings,
            String preferredSite) {

        public static ActualSite named(String name) {
            return new ActualSite(name, "", "", Holdings.UNKNOWN, Map.of(), "");
        }

        /// Returns the settings that are valid on a version of Windows Server.
        public Map<ClusterProperty, Integer> settingsOn(WindowsVersion windows) {
            Map<ClusterProperty, Integer> valid = new EnumMap<>(ClusterProperty.class);
            settings.forEach((key, value) -> Stream.of(ClusterProperty.values())
                    .filter(property -> property.toString().equalsIgnoreCase(key))
                    .filter(property -> property.existsOn(windows) && property.allows(value))
                    .forEach(property -> valid.put(property, value)));
            return valid;
        }
    }

    /// Why a host is part of the environment.
    public enum HostRole {
        /// It belongs to the assessed cluster, or a design adds it.
        MEMBER,
        /// It belongs to another imported cluster, which is the second site.
        RECOVERY,
        /// It takes the place of a Replica server that was not imported.
        STAND_IN
    }

    /// What a design keeps of a host besides its size.
    ///
    /// @param sized     whether its memory is known
    /// @param processor the model as the inventory names it; may be empty
    /// @param residents the VMs that a recovery host runs for its own cluster
    public record HostDetails(
            HostRole role, String site, boolean votes, boolean sized, String processor, List<ActualVm> residents) {

        private static final HostDetails ADDED = new HostDetails(HostRole.MEMBER, "", true, false, "", List.of());

        public long residentBytes() {
            return residents.isEmpty()
                    ? 0
                    : residents.stream().mapToLong(ActualVm::memoryBytes).sum();
        }
    }

    /// A shared volume, at least as large as its VMs need in a simulation.
    ///
    /// @param kept whether proposed designs keep it; false for an assumed volume and for a vSAN datastore
    /// @param listedBytes its size in the inventory; 0 if that is not known
    public record ActualVolume(
            String name, long sizeBytes, Optional<Resiliency> resiliency, boolean kept, long listedBytes) {

        /// Creates a volume that is simulated with its listed size.
        public ActualVolume(String name, long sizeBytes, Optional<Resiliency> resiliency, boolean kept) {
            this(name, sizeBytes, resiliency, kept, sizeBytes);
        }
    }

    /// Totals of an inventory that a scenario has no key for. Each is 0 if it is not known.
    ///
    /// @param sharedBytes the capacity of the cluster's shared volumes
    /// @param cpuLoadPercent the load of all hosts together
    /// @param sockets of each host, if all have the same number
    /// @param usedBytes the space that the disks of all VMs take today
    /// @param listedMemoryBytes the memory of the VMs whose memory is listed
    public record InventoryReadings(
            long sharedBytes,
            int cpuLoadPercent,
            int sockets,
            long usedBytes,
            long listedMemoryBytes,
            GroupSamples writes) {
        public static final InventoryReadings NONE = new InventoryReadings(0, 0, 0);

        public InventoryReadings(long sharedBytes, int cpuLoadPercent, int sockets) {
            this(sharedBytes, cpuLoadPercent, sockets, 0, 0, GroupSamples.NONE);
        }
    }

    /// Returns a layout without hosts or volumes.
    static ActualLayout of(InventoryReadings readings) {
        return new ActualLayout(
                ActualSite.named("Primary"),
                ActualSite.named("Secondary"),
                Map.of(),
                List.of(),
                0,
                Holdings.UNKNOWN,
                Holdings.UNKNOWN,
                false,
                false,
                false,
                readings);
    }

    public HostDetails host(String name) {
        return hosts.getOrDefault(name, HostDetails.ADDED);
    }

    /// Returns whether another imported cluster is the second site.
    public boolean hasRecoveryHosts() {
        return hosts.values().stream().anyMatch(host -> host.role() == HostRole.RECOVERY);
    }

    /// Returns whether the hosts of the second site run VMs of their own.
    public boolean hasResidents() {
        return hosts.values().stream().anyMatch(host -> !host.residents().isEmpty());
    }

    /// Leaves out the hosts of one site. The volumes of a pool go with its hosts.
    ActualLayout without(Set<String> gone, boolean primarySite, ActualEnvironment.ClusterStorage storage) {
        Map<String, HostDetails> rest = new LinkedHashMap<>(hosts);
        rest.keySet().removeAll(gone);
        List<ActualVolume> remaining = primarySite && storage == ActualEnvironment.ClusterStorage.POOL
                ? volumes.stream()
                        .map(volume -> new ActualVolume(volume.name(), volume.sizeBytes(), Optional.empty(), false))
                        .toList()
                : volumes;
        return new ActualLayout(
                primary,
                primarySite ? second : ActualSite.named(second.name()),
                Collections.unmodifiableMap(rest),
                remaining,
                stoppedDiskBytes,
                read,
                primarySite ? Holdings.UNKNOWN : assumed,
                current,
                esxi,
                datacenterOwned,
                readings,
                replacedProcessors);
    }

    ActualLayout withReplacedProcessors(List<Processor> processors) {
        return new ActualLayout(
                primary,
                second,
                hosts,
                volumes,
                stoppedDiskBytes,
                read,
                assumed,
                current,
                esxi,
                datacenterOwned,
                readings,
                processors);
    }
}
