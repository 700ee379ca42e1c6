package io.faultline.planning.environment;

import static io.faultline.advisor.ScenarioField.LOCAL_DRIVES;
import static io.faultline.advisor.ScenarioField.SHARED_STORAGE;

import io.faultline.advisor.ActualEnvironment.ClusterStorage;
import io.faultline.advisor.ActualLayout.ActualVolume;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Told;
import io.faultline.planning.environment.ClusterMembers.NamedVm;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryCluster;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVolume;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Derives the storage of a cluster from the volumes that its VMs name.
final class StorageResolver {

    private static final long MB = 1L << 20;
    private static final long GB = 1L << 30;

    private final Map<String, InventoryVolume> listed = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final ClusterMembers members;
    private final ImportRemarks remarks;
    private final boolean vmware;
    private final boolean onlyCluster;

    /// The shared volumes of a cluster.
    ///
    /// @param ofVm index into `shared` for each VM; -1 on local disks
    record Volumes(
            ClusterStorage kind, List<ActualVolume> shared, List<Integer> ofVm, long capacityBytes, long usedBytes) {}

    StorageResolver(Inventory inventory, ClusterMembers members, ImportRemarks remarks) {
        this.members = members;
        this.remarks = remarks;
        vmware = inventory.source().isVmware();
        onlyCluster = members.vms().size() == inventory.vms().size()
                && members.hosts().size() >= inventory.hosts().size();
        inventory.volumes().stream()
                .filter(volume -> volume.cluster().isEmpty()
                        || volume.cluster().equalsIgnoreCase(members.cluster().name()))
                .forEach(volume -> listed.putIfAbsent(volume.name(), volume));
    }

    private Stream<InventoryVm> guests() {
        return members.vms().stream().map(NamedVm::source).filter(vm -> vm.status() == InventoryVm.Status.RUNNING);
    }

    private long vmsOn(InventoryVolume.Kind kind) {
        return guests().flatMap(vm -> Stream.ofNullable(listed.get(vm.disks().volume())))
                .filter(volume -> volume.kind() == kind)
                .count();
    }

    /// Returns whether the cluster pools its local drives, with Storage Spaces Direct or for most VMs with vSAN.
    boolean isPooled() {
        return members.cluster().storageSpacesDirect()
                || vmsOn(InventoryVolume.Kind.POOLED) > vmsOn(InventoryVolume.Kind.SHARED);
    }

    /// Returns the scenario values that the kinds of the volumes determine.
    Holdings values() {
        long shared = vmsOn(InventoryVolume.Kind.SHARED);
        if (isPooled()) {
            return Holdings.UNKNOWN.with(LOCAL_DRIVES, true).with(SHARED_STORAGE, shared == 0 ? Told.NO : Told.UNKNOWN);
        }
        // Hosts can share datastores without being a cluster.
        boolean several = !members.cluster().name().isEmpty() || members.hosts().size() > 1;
        boolean unplaced = vmsOn(InventoryVolume.Kind.LOCAL) < guests().count();
        boolean shares = shared > 0
                || (unplaced && ownVolumes().stream().anyMatch(volume -> volume.kind() == InventoryVolume.Kind.SHARED));
        return several && shares ? Holdings.UNKNOWN.with(SHARED_STORAGE, true) : Holdings.UNKNOWN;
    }

    /// Returns the volumes, other than local ones, that are known to belong to these hosts.
    private List<InventoryVolume> ownVolumes() {
        Set<String> used = members.vms().stream()
                .map(vm -> vm.source().disks())
                .flatMap(disks -> Stream.concat(Stream.of(disks.volume()), disks.byVolume().keySet().stream()))
                .collect(Collectors.toSet());
        boolean all = onlyCluster && used.stream().allMatch(String::isEmpty);
        return listed.values().stream()
                .filter(volume -> !volume.cluster().isEmpty()
                        || used.contains(volume.name())
                        || (all && volume.kind() == InventoryVolume.Kind.SHARED))
                .filter(volume -> volume.kind() != InventoryVolume.Kind.LOCAL)
                .toList();
    }

    /// Returns the usable bytes of the cluster's shared volumes. That of vSAN depends on its storage policies.
    Optional<Long> capacity() {
        List<InventoryVolume> own = ownVolumes();
        return own.stream().anyMatch(volume -> volume.sizeBytes() == null || isVsan(volume))
                ? Optional.empty()
                : own.stream()
                        .flatMap(volume -> Stream.ofNullable(volume.sizeBytes()))
                        .reduce(Long::sum);
    }

    /// Returns the cluster's shared volumes whose usable size is known.
    List<InventoryVolume> sizedVolumes() {
        return ownVolumes().stream()
                .filter(volume -> Objects.requireNonNullElse(volume.sizeBytes(), 0L) > 0 && !isVsan(volume))
                .toList();
    }

    /// Returns what the VMs of other clusters have provisioned on each volume. Only vSphere clusters share volumes;
    /// two Hyper-V clusters can each have one of the same name.
    Map<String, Long> otherClustersBytes(Inventory inventory) {
        if (!vmware || onlyCluster) {
            return Map.of();
        }
        Set<InventoryVm> own = Collections.newSetFromMap(new IdentityHashMap<>());
        members.vms().forEach(vm -> own.add(vm.source()));
        Map<String, Long> bytes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        inventory.vms().stream()
                .filter(vm -> !own.contains(vm))
                .forEach(vm -> vm.knownBytesByVolume().forEach((volume, size) -> bytes.merge(volume, size, Long::sum)));
        return Collections.unmodifiableMap(bytes);
    }

    private boolean isVsan(InventoryVolume volume) {
        return vmware && volume.kind() == InventoryVolume.Kind.POOLED;
    }

    Volumes resolve(InventoryCluster cluster, List<EnvironmentHost> hosts, VmSelection vms, UniqueNames names) {
        ClusterStorage kind = kind(cluster);
        boolean share = cluster.name().isEmpty() && cluster.have().sharedStorage() == Told.YES;
        // A blueprint uses these names for volumes of its own.
        names.take("Destination");
        hosts.forEach(host -> List.of(" local", "-1").forEach(suffix -> names.take(host.name() + suffix)));
        Map<String, Integer> indexes = new LinkedHashMap<>();
        long[] used = new long[vms.included.size()];
        List<Integer> ofVm = new ArrayList<>();
        for (int vm : vms.indexes(true)) {
            InventoryVm source = vms.source(vm);
            // In a blueprint, a VM on a node's own disk is what is not a clustered role.
            boolean local = !share
                    && (kind == ClusterStorage.NONE
                            || Boolean.FALSE.equals(source.settings().clustered()));
            ofVm.add(local ? -1 : indexes.computeIfAbsent(source.disks().volume(), _ -> indexes.size()));
            long inUse = Objects.requireNonNullElse(source.disks().usedBytes(), 0L);
            if (!local) {
                used[ofVm.getLast()] +=
                        Math.max(MB, kind == ClusterStorage.POOL && inUse > 0 ? inUse : vms.disks.of(vm));
            }
        }
        List<ActualVolume> shared = new ArrayList<>();
        indexes.forEach((name, index) -> shared.add(volume(kind, name, used[index], names)));
        return new Volumes(
                kind,
                List.copyOf(shared),
                ofVm,
                kind == ClusterStorage.SHARED ? capacity().orElse(0L) : 0,
                usedBytes());
    }

    /// Returns the space that all VMs take today; 0 unless the inventory states it for each.
    private long usedBytes() {
        long[] used = members.vms().stream()
                .map(NamedVm::source)
                .filter(vm -> vm.status() != InventoryVm.Status.TEMPLATE)
                .mapToLong(vm -> Objects.requireNonNullElse(vm.disks().usedBytes(), -1L))
                .toArray();
        return Arrays.stream(used).anyMatch(bytes -> bytes < 0)
                ? 0
                : Arrays.stream(used).sum();
    }

    private ClusterStorage kind(InventoryCluster cluster) {
        Told shared = cluster.have().sharedStorage();
        if (cluster.name().isEmpty()) {
            if (shared == Told.UNKNOWN) {
                remarks.assume("Each standalone host is assumed to keep its VMs on local disks.");
            } else if (shared == Told.YES && vmsOn(InventoryVolume.Kind.LOCAL) > 0) {
                remarks.warn(
                        "Some VMs are on local datastores. All are assessed as if they were on the shared storage.");
            }
            return ClusterStorage.NONE;
        }
        if (vmsOn(InventoryVolume.Kind.POOLED) > 0 && vmsOn(InventoryVolume.Kind.SHARED) > 0) {
            remarks.warn("The VMs use both pooled local drives and shared storage. All are assessed as if they were on "
                    + (isPooled() ? "the pool." : "the shared storage."));
        }
        if (isPooled()) {
            if (vmware) {
                remarks.assume("vSAN pools the local drives of the hosts, so it is assessed as Storage Spaces Direct.");
            }
            return ClusterStorage.POOL;
        }
        if (shared == Told.NO) {
            return ClusterStorage.NONE;
        }
        remarks.assume("All shared volumes are assumed to be on one storage array that every node can access.");
        return ClusterStorage.SHARED;
    }

    private ActualVolume volume(ClusterStorage kind, String name, long usedBytes, UniqueNames names) {
        // Replication logs can grow to half the size of the disks.
        long enough = Math.ceilDiv(usedBytes + usedBytes / 2, GB) * GB + GB;
        Optional<InventoryVolume> volume = Optional.ofNullable(listed.get(name));
        Optional<Long> stated = volume.filter(one -> !isVsan(one)).map(InventoryVolume::sizeBytes);
        Optional<Long> size = stated.filter(bytes -> bytes >= (kind == ClusterStorage.POOL ? usedBytes : enough));
        if (size.isEmpty()) {
            remarks.assume("Volumes of unknown size or with little free space are simulated large enough for their "
                    + "VMs, so no volume fills up.");
        }
        return new ActualVolume(
                names.take(name.isEmpty() ? "CSV1" : name),
                size.orElse(enough),
                volume.map(InventoryVolume::resiliency),
                !name.isEmpty() && !(vmware && kind == ClusterStorage.POOL),
                stated.orElse(0L));
    }
}
