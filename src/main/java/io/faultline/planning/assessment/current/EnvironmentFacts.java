package io.faultline.planning.assessment.current;

import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.COPIED_DISKS;
import static io.faultline.advisor.ScenarioField.GROWTH_PERCENT;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.NEW_HOSTS;
import static io.faultline.advisor.ScenarioField.ONE_CLUSTER;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.VM_COUNT;
import static io.faultline.advisor.ScenarioField.VM_STORAGE;
import static io.faultline.advisor.ScenarioField.WITNESS;
import static io.faultline.advisor.ScenarioField.WITNESS_KIND;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.advisor.VmSettings.ReplicaHealth;
import io.faultline.advisor.facts.CpuCapacity;
import io.faultline.advisor.facts.CurrentStateFact.HostFailover;
import io.faultline.advisor.facts.CurrentStateFact.VolumeSpace;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.figures.DesignFigures;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.ExistingPool;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.result.current.PlacedVm;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What an inventory or a typed scenario states about the present environment, as opposed to what a design assumes.
final class EnvironmentFacts {

    final InfrastructureDesign design;
    final Holdings have;
    final Optional<Environment> imported;
    final List<PlacedVm> vms;
    final CheckContext context;
    final MemoryCapacity memoryAllUp;
    final MemoryCapacity memoryOneDown;
    final Optional<Long> volumeBytes;

    /// Empty if their number is unknown.
    final List<DesignHost> hosts;

    EnvironmentFacts(
            InfrastructureDesign design,
            Optional<Environment> imported,
            Optional<Long> volumeBytes,
            ProductLimits limits) {
        this.design = design;
        this.imported = imported;
        vms = imported.map(Environment::placedVms).orElse(List.of());
        this.volumeBytes = volumeBytes;
        have = design.values().stated();
        context = new CheckContext(design, limits);
        memoryAllUp = DesignFigures.memoryWithAllHostsUp(context);
        memoryOneDown = DesignFigures.memoryWithOneHostDown(context);
        int count = imported.map(environment -> environment.hosts().size())
                .orElse(design.hosts().size());
        boolean counted = have.has(HOSTS) && (!design.topology().stretched() || have.has(SECOND_SITE_HOSTS));
        hosts = counted ? design.hosts().subList(0, count) : List.of();
    }

    /// Returns the facts of a typed environment, without growth or planned hosts.
    static EnvironmentFacts of(Scenario scenario, ProductLimits limits) {
        Scenario today =
                scenario.withHoldings(scenario.have().without(GROWTH_PERCENT).without(NEW_HOSTS));
        var architecture = new Architecture(Map.of(), ExistingPool.isStatedIn(today));
        return new EnvironmentFacts(
                InfrastructureDesign.build(today.have(), today, architecture, limits),
                Optional.empty(),
                Optional.empty(),
                limits);
    }

    private boolean isFrom(InventorySource source) {
        return imported.filter(environment -> environment.source() == source).isPresent();
    }

    boolean isReplicationReported() {
        return imported.filter(environment -> environment.source().isComplete()).isPresent();
    }

    boolean isVmware() {
        return imported.filter(environment -> environment.source().isVmware()).isPresent();
    }

    /// Returns the VMs of the inventory that match; none for a typed environment.
    List<String> names(Predicate<PlacedVm> selected) {
        return vms.stream().filter(selected).map(PlacedVm::name).toList();
    }

    CpuCapacity cpu(boolean oneDown) {
        return oneDown ? DesignFigures.cpuWithOneHostDown(context) : DesignFigures.cpuWithAllHostsUp(context);
    }

    Optional<Integer> vmCount() {
        boolean counted = imported.isPresent() || design.groups().stream().allMatch(VmGroup::countStated);
        return have.get(VM_COUNT)
                .filter(_ -> imported.isEmpty())
                .or(() -> counted ? Optional.of(design.vms().size()) : Optional.empty());
    }

    boolean isPlacementKnown() {
        return imported.isPresent() && vms.stream().allMatch(vm -> vm.listedHost() >= 0);
    }

    boolean isMemoryKnown() {
        return !hosts.isEmpty() && memoryAllUp.hostsSized() && memoryAllUp.vmsSized();
    }

    Told clustered() {
        if (have.has(ONE_CLUSTER) || imported.isEmpty()) {
            return have.stretched() == Told.YES ? Told.YES : have.told(ONE_CLUSTER);
        }
        Environment environment = imported.get();
        if (environment.isClustered()) {
            return environment.questions().contains(ONE_CLUSTER) ? Told.UNKNOWN : Told.YES;
        }
        // The host sheet of a vSphere export would name the cluster. A list of VMs may just lack the column.
        boolean hostSheet = isVmware()
                && !isFrom(InventorySource.VMWARE_TABLE)
                && !environment.questions().contains(HOST_MEMORY);
        boolean unclustered = names(
                        vm -> !Boolean.FALSE.equals(vm.source().settings().clustered()))
                .isEmpty();
        return hostSheet || unclustered ? Told.NO : Told.UNKNOWN;
    }

    /// Returns whether every host reaches the disks, on shared storage or in a pool.
    Told sharedDisks() {
        if (context.isPooled()) {
            return Told.YES;
        }
        boolean possiblePool = imported.isEmpty() && clustered() != Told.NO && have.localDrives() != Told.NO;
        return have.sharedStorage() == Told.NO && possiblePool ? Told.UNKNOWN : have.sharedStorage();
    }

    /// Returns whether another host can restart the VMs of a failed one, given memory and quorum.
    Told failover() {
        if (hosts.size() == 1 || clustered() == Told.NO || sharedDisks() == Told.NO) {
            return Told.NO;
        }
        return clustered() == Told.YES ? sharedDisks() : Told.UNKNOWN;
    }

    HostFailover hostFailover() {
        boolean replicated = have.told(COPIED_DISKS) == Told.YES
                || (!vms.isEmpty()
                        && withoutReplica().isEmpty()
                        && withBrokenReplica().isEmpty());
        return new HostFailover(hosts.size(), clustered(), sharedDisks(), replicated);
    }

    List<String> withoutReplica() {
        return names(vm -> vm.source().replication() == null
                && vm.source().settings().replicaServer().isEmpty());
    }

    List<String> withBrokenReplica() {
        return names(vm -> vm.simulated().settings().hasReplica(ReplicaHealth.BROKEN)
                || (vm.source().replication() != null
                        && vm.source().replication().health().equals("Critical")));
    }

    /// Returns whether the drives of a pool are stated, so that it is judged as in a design.
    boolean hasStatedPool() {
        return design.storage().pool().isPresent()
                && have.has(HOSTS)
                && have.has(CAPACITY_DRIVES)
                && have.has(CAPACITY_DRIVE_SIZE);
    }

    /// Returns the provisioned share of the shared volumes, including replicas, if the sizes are known.
    Optional<VolumeSpace> volumeSpace() {
        long disks = have.get(VM_STORAGE).orElse(0L);
        long replicas = omittedVms()
                .filter(vm -> vm.status() == InventoryVm.Status.REPLICA && isOnSharedVolume(vm))
                .mapToLong(EnvironmentFacts::diskBytes)
                .sum();
        return volumeBytes
                .filter(size -> size > 0 && (disks > 0 || (vms.isEmpty() && replicas > 0)))
                .map(size -> VolumeSpace.of("", size, disks + replicas));
    }

    /// Returns the volume with the least free space. Disks whose volume is not listed are not counted.
    Optional<VolumeSpace> fullestVolume() {
        Map<String, Long> provisioned = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        imported.map(Environment::otherClustersBytes).ifPresent(provisioned::putAll);
        Stream.concat(vms.stream().map(PlacedVm::source), omittedVms())
                .distinct()
                .map(InventoryVm::knownBytesByVolume)
                .forEach(disks -> disks.forEach((volume, bytes) -> provisioned.merge(volume, bytes, Long::sum)));
        return imported.stream()
                .flatMap(environment -> environment.volumes().stream())
                .map(volume -> VolumeSpace.of(
                        volume.name(),
                        Objects.requireNonNull(volume.sizeBytes()),
                        provisioned.getOrDefault(volume.name(), 0L)))
                .min(Comparator.comparingDouble(VolumeSpace::freePercent));
    }

    private Stream<InventoryVm> omittedVms() {
        return imported.stream()
                .flatMap(environment -> environment.omitted().stream())
                .map(Environment.OmittedVm::source)
                .filter(vm -> vm.status() != InventoryVm.Status.RUNNING);
    }

    private boolean isOnSharedVolume(InventoryVm vm) {
        return imported.stream()
                .flatMap(environment -> environment.volumes().stream())
                .anyMatch(volume -> volume.name().equalsIgnoreCase(vm.disks().volume()));
    }

    private static long diskBytes(InventoryVm vm) {
        return Objects.requireNonNullElse(vm.disks().provisionedBytes(), 0L);
    }

    Told witness() {
        return have.has(WITNESS_KIND) && !have.has(WITNESS) ? Told.YES : have.witness();
    }

    boolean isVsan() {
        return context.isPooled() && isVmware();
    }

    String storage() {
        if (context.isPooled()) {
            return isVmware() ? "vSAN" : "Storage Spaces Direct";
        }
        return switch (have.sharedStorage()) {
            case YES -> "shared storage";
            case NO -> "local disks";
            case UNKNOWN -> "";
        };
    }

    /// Returns the VMs that cannot live migrate to some host until they get processor compatibility mode.
    List<String> withoutCompatibilityMode() {
        Set<String> newer = imported.filter(_ -> isPlacementKnown())
                .map(environment -> environment.migrationMatrix().hostsThatNeedMode())
                .orElse(Set.of());
        return names(vm -> !vm.simulated().settings().processorCompatibility()
                && newer.contains(design.hosts().get(vm.host()).name()));
    }

    /// Returns the VMs that fit on no host even while all are up.
    List<String> unstarted() {
        return names(vm -> !vm.running() && isMemoryKnown());
    }

    /// Returns whether it is known if the hosts are clustered, and on which storage.
    boolean isLayoutKnown() {
        return failover() == Told.NO || (failover() == Told.YES && !storage().isEmpty());
    }

    /// Returns whether the absence of replicas means that there are none.
    boolean isReplicationKnown() {
        boolean emptySite =
                have.told(ScenarioField.SECOND_SITE_CAPACITY) == Told.NO && !have.has(ScenarioField.SECOND_SITE_HOSTS);
        return isReplicationReported()
                || have.secondSite() == Told.NO
                || emptySite
                || have.told(ScenarioField.COPIED_DISKS) == Told.NO;
    }
}
