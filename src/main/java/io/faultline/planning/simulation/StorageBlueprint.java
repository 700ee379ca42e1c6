package io.faultline.planning.simulation;

import static io.faultline.advisor.ScenarioField.CACHE_DRIVES;
import static io.faultline.advisor.ScenarioField.CACHE_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.CAPACITY_MEDIA;
import static io.faultline.advisor.ScenarioField.MIRROR_PERCENT;
import static io.faultline.advisor.ScenarioField.REFS;
import static io.faultline.advisor.ScenarioField.WINDOWS;

import io.faultline.advisor.ActualEnvironment.ActualVm;
import io.faultline.advisor.ActualLayout.HostRole;
import io.faultline.advisor.Technology;
import io.faultline.blueprint.Blueprint;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.DesignVolume;
import io.faultline.planning.design.HostStorage;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.StorageLayout;
import io.faultline.source.ProblemException;
import io.faultline.source.Quantity;
import io.faultline.spaces.MediaType;
import io.faultline.spaces.Resiliency;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Writes the storage of a design for its blueprint.
final class StorageBlueprint {

    /// The array that takes the place of storage which is redundant in itself but not simulated.
    static final String STAND_IN = "Redundant storage";

    static final String DESTINATION = "Destination";
    private static final int LONGEST_LABEL = 55;

    private static final long SPARE_BYTES = 1L << 40;

    private final InfrastructureDesign design;
    private final StorageLayout.Kind kind;
    private final boolean pooled;
    private final long sizeForAllDisks;
    private final List<DesignVolume> volumes;
    private final List<HostStorage> hostStorage;
    private final BlueprintEntries entries;
    private final String recoveryVolume;

    StorageBlueprint(InfrastructureDesign design, BlueprintEntries entries) {
        this(design, entries, SimulationCoverage.whyNoPool(design).isEmpty());
    }

    private StorageBlueprint(InfrastructureDesign design, BlueprintEntries entries, boolean pooled) {
        this.design = design;
        this.entries = entries;
        this.pooled = pooled;
        kind = design.storage().kind();
        long disks = entries.diskBytes
                + design.layout().hosts().values().stream()
                        .flatMap(host -> host.residents().stream())
                        .mapToLong(ActualVm::diskBytes)
                        .sum();
        sizeForAllDisks = disks + SPARE_BYTES;
        volumes = design.volumes();
        hostStorage = design.isCurrent() ? List.of() : design.hostStorage();
        recoveryVolume = entries.freeName("Replicas");
    }

    /// Returns why the simulator refuses the pool of a current state, which no remedy has made consistent.
    static Optional<String> whyRefused(InfrastructureDesign design) {
        if (!design.values().isStated(CAPACITY_DRIVES) || !design.values().isStated(CAPACITY_DRIVE_SIZE)) {
            return Optional.of("Its drives are unknown.");
        }
        var trial = new StorageBlueprint(design, new BlueprintEntries(List.of(design)), true);
        List<String> nodes = design.hosts().stream()
                .filter(DesignHost::clusterNode)
                .map(host -> Page.map("name", Page.name(host.name()), "drives", trial.drives()))
                .toList();
        Page cluster = new Page()
                .put("name", Page.name(design.layout().primary().cluster()))
                .put("storageSpacesDirect", trial.pool())
                .list("nodes", nodes);
        try {
            Blueprint.read(
                    "the pool",
                    new Page()
                            .put("windows", design.get(WINDOWS))
                            .nest("cluster", cluster)
                            .toString());
            return Optional.empty();
        } catch (ProblemException refused) {
            return Optional.of(refused.problems().getFirst().message());
        }
    }

    /// Returns the value of `drives:` for a node; empty without a pool.
    String drives() {
        if (!pooled) {
            return "";
        }
        int cache = design.get(CACHE_DRIVES);
        String capacity = Page.map(
                "count",
                design.get(CAPACITY_DRIVES),
                "media",
                design.get(CAPACITY_MEDIA) == MediaType.HDD ? "HDD" : "SSD",
                "bus",
                cache > 0 ? "SATA" : "",
                "size",
                Quantity.print(design.get(CAPACITY_DRIVE_SIZE)));
        return cache == 0
                ? "[" + capacity + "]"
                : "[" + Page.map("count", cache, "size", Quantity.print(design.get(CACHE_DRIVE_SIZE))) + ", " + capacity
                        + "]";
    }

    /// Returns the value of `storageSpacesDirect:`; empty without a pool.
    String pool() {
        return pooled ? Page.map("volumes", sharedVolumes()) : "";
    }

    /// The datastores that standalone ESXi hosts share are on the array that a cluster of these hosts would use.
    private String shareName() {
        if (design.layout().esxi() && entries.single) {
            return "SAN1";
        }
        return design.isCurrent() ? "File server" : "FS2";
    }

    /// Adds the entries of `storage:`.
    void addEntries(String cluster) {
        String share = kind == StorageLayout.Kind.FILE_SHARE ? "true" : "";
        if (!pooled && !volumes.isEmpty()) {
            String name = SimulationCoverage.usesStandIn(design)
                    ? STAND_IN
                    : share.isEmpty() ? "SAN" + entries.clusters.size() : shareName();
            String owner = design.isCurrent() && share.isEmpty() ? entries.name(cluster) : "";
            entries.storage.add(Page.map("name", name, "cluster", owner, "share", share, "volumes", sharedVolumes()));
        }
        if (kind != StorageLayout.Kind.LOCAL_DISKS && hasDestination()) {
            entries.storage.add(Page.map(
                    "name",
                    "New storage",
                    "share",
                    share,
                    "volumes",
                    "["
                            + volume(
                                    DESTINATION,
                                    volumes.stream()
                                            .mapToLong(DesignVolume::simulatedBytes)
                                            .sum()) + "]"));
        }
        if (design.hosts().stream().anyMatch(host -> BlueprintEntries.isRecoveryNode(design, host))) {
            // Replicas go to the first volume of their cluster.
            entries.storage.addFirst(Page.map(
                    "name",
                    STAND_IN,
                    "cluster",
                    entries.name(design.layout().second().cluster()),
                    "volumes",
                    "["
                            + volume(
                                    recoveryVolume,
                                    sizeOn(design.hostIndexes(host -> BlueprintEntries.isRecoveryNode(design, host))))
                            + "]"));
        }
        addLocalDisks();
    }

    private void addLocalDisks() {
        Set<Integer> used = design.vms().stream()
                .filter(vm -> vm.volume() < 0)
                .map(DesignVm::host)
                .collect(Collectors.toSet());
        for (int index : design.hostIndexes(host -> entries.isWrittenBy(design, host))) {
            DesignHost host = design.hosts().get(index);
            String label = label(index, design);
            boolean node = host.clusterNode() || BlueprintEntries.isRecoveryNode(design, host);
            if (!node
                    || used.contains(index)
                    || design.layout().host(host.name()).residentBytes() > 0) {
                boolean ownDisks = kind == StorageLayout.Kind.LOCAL_DISKS && host.primarySite();
                String second = ownDisks && hasDestination() ? ", " + volume(label + "-2", sizeOn(List.of(index))) : "";
                // A replica goes to the first volume that its host reaches, which must not be the primary's share.
                boolean beforeShare = kind == StorageLayout.Kind.FILE_SHARE
                        && !design.isCurrent()
                        && hostStorage.get(index).usedBytes() > 0;
                entries.storage.add(
                        beforeShare ? 0 : entries.storage.size(),
                        Page.map(
                                "name",
                                entries.name("Disks of " + label),
                                "host",
                                entries.name(host.name()),
                                "volumes",
                                "[" + volume(localVolume(index, design), sizeOn(List.of(index))) + second + "]"));
            }
        }
    }

    private boolean hasDestination() {
        return !design.isCurrent() && design.technologies().contains(Technology.STORAGE_LIVE_MIGRATION);
    }

    String volumeOf(DesignVm vm) {
        return kind == StorageLayout.Kind.LOCAL_DISKS || vm.volume() < 0
                ? localVolume(vm.host(), design)
                : volumes.get(vm.volume()).name();
    }

    String recoveryVolume() {
        return recoveryVolume;
    }

    /// Returns the simulated size of a VM's disks. An existing pool cannot be enlarged for dynamic disks that are
    /// provisioned beyond it, so there it is the used size.
    long diskBytes(DesignVm vm) {
        long used = vm.settings().usedDiskBytes();
        return Math.max(
                design.hasActualVms() ? 1L << 20 : 0,
                design.isCurrent() && kind == StorageLayout.Kind.POOL && used > 0 ? used : vm.diskBytes());
    }

    private String mirrorSize(long volumeBytes) {
        return design.values()
                .stated()
                .get(MIRROR_PERCENT)
                .map(share -> Quantity.print(volumeBytes / 100 * share))
                .orElse("");
    }

    /// Returns the volume to which a storage migration moves the disks of a VM.
    static String destinationOf(DesignVm vm, InfrastructureDesign design) {
        return design.storage().kind() == StorageLayout.Kind.LOCAL_DISKS
                ? label(vm.host(), design) + "-2"
                : DESTINATION;
    }

    static String localVolume(int host, InfrastructureDesign design) {
        boolean standIn = design.layout().host(design.hosts().get(host).name()).role() == HostRole.STAND_IN;
        return label(host, design) + (standIn ? " replicas" : design.isCurrent() ? " local" : "-1");
    }

    /// Returns the name of a host, or a short form if names that are derived from it would exceed 64 characters.
    private static String label(int host, InfrastructureDesign design) {
        String name = design.hosts().get(host).name();
        return name.length() <= LONGEST_LABEL
                ? name
                : name.substring(0, name.offsetByCodePoints(0, 20)) + " " + Integer.toHexString(name.hashCode());
    }

    private String volume(String name, long bytes) {
        return Page.map("name", entries.name(name), "size", Quantity.print(bytes));
    }

    /// Returns the storage of some hosts, including what their own VMs occupy. An inventory does not list it, so the
    /// current state has no limit. Storage that the rules reject as too small must still hold the disks.
    private long sizeOn(List<Integer> hosts) {
        if (design.isCurrent()) {
            return sizeForAllDisks;
        }
        long bytes = 0;
        for (int host : hosts) {
            HostStorage storage = hostStorage.get(host);
            bytes += Math.max(storage.sizeBytes(), storage.usedBytes())
                    + design.layout().host(design.hosts().get(host).name()).residents().stream()
                            .mapToLong(vm -> Math.max(1L << 20, vm.diskBytes()))
                            .sum();
        }
        return bytes == 0 ? SPARE_BYTES : bytes;
    }

    private String sharedVolumes() {
        String fileSystem = design.values()
                .find(REFS)
                .filter(_ -> !design.isCurrent() && SimulationCoverage.isSimulatedFileSystem(design))
                .map(refs -> refs ? "ReFS" : "NTFS")
                .orElse("");
        return volumes.stream()
                .map(volume -> {
                    Optional<Resiliency> resiliency = volume.resiliency().filter(_ -> pooled);
                    return Page.map(
                            "name",
                            entries.name(volume.name()),
                            "size",
                            Quantity.print(volume.simulatedBytes()),
                            "resiliency",
                            resiliency.map(Resiliency::toString).orElse(""),
                            "mirrorSize",
                            resiliency.filter(Resiliency::isTiered).isPresent()
                                    ? mirrorSize(volume.simulatedBytes())
                                    : "",
                            "fileSystem",
                            fileSystem);
                })
                .collect(Collectors.joining(", ", "[", "]"));
    }
}
