package io.faultline.planning.simulation;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Processor;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.fabric.Edition;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.host.Directory;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.migration.HostMigration;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.network.Nic;
import io.faultline.fabric.network.Site;
import io.faultline.fabric.network.SiteLine;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationSettings;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.DriveModel;
import io.faultline.fabric.storage.DriveUsage;
import io.faultline.fabric.storage.VirtualDisk;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.processor.CpuCompatibility;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Looks up each given value of a scenario in the state that `simulate` reads from the exported blueprint. It uses
/// nothing of the code that writes the blueprint.
final class GivenValues {
    private final FabricState state;
    private final Holdings given;
    private final List<Host> primary;
    private final List<Host> secondary;
    private final List<Vm> vms;
    private final List<Volume> shared;
    private final List<Drive> drives;
    private final List<ReplicationSettings> replications;
    private final Optional<Cluster> cluster;
    private final Duration decision;

    /// @param decision how long the simulated operators wait before they act
    GivenValues(FabricState state, Holdings given, Duration decision) {
        this.state = state;
        this.given = given;
        this.decision = decision;
        primary = hostsAt(site(0));
        secondary = hostsAt(site(1));
        vms = state.vms().stream().filter(Vm::isRunning).toList();
        shared = state.volumes().stream()
                .filter(volume -> volume.id().name().startsWith("Volume"))
                .toList();
        drives = state.storage().drives().stream()
                .filter(drive -> drive.host().equals(primary.getFirst().id()))
                .toList();
        replications =
                state.replicas().current().stream().map(Replication::settings).toList();
        cluster = state.clusters().stream().findFirst();
    }

    private List<Host> hostsAt(String site) {
        return state.hosts().stream()
                .filter(host -> host.site().name().equals(site))
                .toList();
    }

    /// Returns the distinct values that the blueprint has for a field: just the given one, if it was not replaced.
    /// Empty for a field that this class does not know.
    List<Object> find(ScenarioField<?> field) {
        Stream<?> found = switch (field.group()) {
            case HOSTS -> host(field.key());
            case VMS -> vm(field.key());
            case SECOND_SITE -> secondSite(field.key());
            case STORAGE, POOL -> storage(field.key());
            case CLUSTER -> cluster(field.key());
            case MIGRATION -> migration(field.key());
            case RECOVERY -> recovery(field.key());
        };
        return found.map(Object.class::cast).distinct().toList();
    }

    /// Returns the given value in the form in which [#find] returns it.
    Object expected(ScenarioField<?> field) {
        if (field.equals(ScenarioField.NEW_HOSTS)) {
            return given.get(ScenarioField.NEW_HOSTS).orElseThrow().processor().generation();
        }
        return field.equals(ScenarioField.PROCESSORS)
                ? given.processors().or(List.of()).stream()
                        .map(Processor::generation)
                        .collect(Collectors.toSet())
                : given.get(field).orElseThrow();
    }

    private Stream<?> host(String key) {
        return switch (key) {
            case "windows" -> primary.stream().map(host -> host.software().windows());
            case "datacenterEdition" ->
                primary.stream().map(host -> host.software().edition() == Edition.DATACENTER);
            case "hosts" -> Stream.of(primary.size());
            case "hostMemory" -> primary.stream().map(Host::memoryBytes);
            case "hostCores" -> primary.stream().map(host -> host.cpu().cores());
            case "processors" ->
                Stream.of(Stream.concat(primary.stream(), secondary.stream())
                        .map(host -> host.cpu().name())
                        .filter(generation -> !isOnlyOfNewHosts(generation))
                        .collect(Collectors.toSet()));
            case "newHosts" ->
                Stream.concat(primary.stream(), secondary.stream())
                        .map(host -> host.cpu().name())
                        .filter(expected(ScenarioField.NEW_HOSTS)::equals);
            case "domain" ->
                primary.stream()
                        .map(host -> state.directory().domainOf(host.id()).equals(Directory.DOMAIN));
            default -> Stream.empty();
        };
    }

    /// New hosts have the processor that is named for them, or the successor of a discontinued one.
    private boolean isOnlyOfNewHosts(String generation) {
        List<Processor> present = given.processors().or(List.of());
        var discontinued = ProductLimits.shipped().get(ProductLimit.DISCONTINUED_PROCESSORS);
        Stream<Processor> ordered = given.get(ScenarioField.NEW_HOSTS)
                .map(name -> Stream.of(name.processor()))
                .orElseGet(() -> present.stream().flatMap(old -> discontinued.successorOf(old).stream()));
        return present.stream().noneMatch(old -> old.generation().equals(generation))
                && ordered.anyMatch(next -> generation.equals(
                        next.generation().isEmpty() ? CpuCompatibility.standIn(next.maker()) : next.generation()));
    }

    private Stream<?> vm(String key) {
        return switch (key) {
            case "vmCount" -> Stream.of(vms.size());
            case "vmMemory" -> Stream.of(perVm(spec -> spec.memory().bytes()).getSum());
            case "largestVm" -> Stream.of(perVm(spec -> spec.memory().bytes()).getMax());
            case "vmStorage" -> Stream.of(perVm(spec -> spec.disks().bytes()).getSum());
            case "largestDisk" -> Stream.of(perVm(spec -> spec.disks().bytes()).getMax());
            case "writes" ->
                Stream.of(perVm(spec -> Math.round(spec.disks().changes())).getSum());
            case "guestBoot" -> vms.stream().map(vm -> vm.spec().guest().boot());
            // A blueprint has neither unless it declares them.
            case "machinesApart", "guestClusters" -> Stream.of(false);
            default -> Stream.empty();
        };
    }

    private LongSummaryStatistics perVm(ToLongFunction<VmSpec> figure) {
        return vms.stream().map(Vm::spec).mapToLong(figure).summaryStatistics();
    }

    private Stream<?> secondSite(String key) {
        return switch (key) {
            case "secondSite" -> Stream.of(!secondary.isEmpty());
            case "secondSiteHosts" -> Stream.of(secondary.size());
            case "secondSiteHostMemory" -> secondary.stream().map(Host::memoryBytes);
            case "secondSiteWindows" ->
                secondary.stream().map(host -> host.software().windows());
            case "betweenSites" -> link(secondary.isEmpty() ? "Azure" : site(1)).map(GivenValues::bitsPerSecond);
            case "toAzure" -> link("Azure").map(GivenValues::bitsPerSecond);
            case "roundTrip" ->
                link(site(1)).map(link -> Duration.ofMillis(link.line().latencyMillis()));
            case "stretched" -> Stream.of(secondary.stream().anyMatch(host -> state.isNode(host.id())));
            case "azure" -> Stream.of(state.sites().stream().anyMatch(Site::azure));
            case "copiedDisks" -> Stream.of(false);
            default -> Stream.empty();
        };
    }

    private Stream<SiteLine> link(String site) {
        return state.places().lines().stream()
                .filter(link -> Set.of(link.one().name(), link.other().name()).equals(Set.of(site(0), site)));
    }

    private String site(int index) {
        boolean ofInventory = !hostsAt("Primary").isEmpty();
        return (ofInventory ? List.of("Primary", "Secondary") : List.of("Site1", "Site2")).get(index);
    }

    private static long bitsPerSecond(SiteLine link) {
        return Math.round(link.bytesPerSecond() * Byte.SIZE);
    }

    private Stream<?> storage(String key) {
        boolean local = !drives.isEmpty() || shared.isEmpty();
        return switch (key) {
            case "sharedStorage" -> Stream.of(!local);
            case "localDrives" -> Stream.of(local);
            case "sharedVolumes" -> Stream.of(shared.size());
            case "usableCapacity" ->
                Stream.of(shared.stream()
                        .mapToLong(volume -> volume.space().sizeBytes())
                        .sum());
            case "refs" ->
                shared.stream()
                        .map(volume -> volume.space().fileSystem().toString().equalsIgnoreCase("ReFS"));
            case "secondVolume" ->
                Stream.of(state.volumes().stream()
                        .anyMatch(volume -> volume.id().name().matches("Destination|.*-2")));
            case "capacityDrives" -> Stream.of((int) drives(false).count());
            case "capacityDriveSize" -> drives(false).map(DriveModel::sizeBytes);
            case "capacityMedia" -> drives(false).map(DriveModel::media);
            case "cacheDrives" -> Stream.of((int) drives(true).count());
            case "cacheDriveSize" -> drives(true).map(DriveModel::sizeBytes);
            case "resiliency" -> state.storage().disks().stream().map(VirtualDisk::resiliency);
            case "mirrorPercent" ->
                state.storage().disks().stream()
                        .map(disk -> (int) Math.round(100 * disk.layout().mirrorShare()));
            default -> Stream.empty();
        };
    }

    private Stream<DriveModel> drives(boolean cache) {
        return drives.stream()
                .filter(drive -> (drive.usage() == DriveUsage.JOURNAL) == cache)
                .map(Drive::model);
    }

    private Stream<?> cluster(String key) {
        Optional<Witness> witness = cluster.map(one -> one.quorum().witness());
        return switch (key) {
            case "oneCluster" -> Stream.of(cluster.isPresent());
            case "witness" -> Stream.of(witness.isPresent());
            case "standbyHost" ->
                Stream.of(primary.stream()
                        .anyMatch(
                                host -> vms.stream().noneMatch(vm -> vm.owner().equals(host.id()))));
            case "witnessKind" -> witness.stream().map(Witness::kind);
            case "witnessApart" -> witness.stream().map(one -> one.site() == null);
            // No means that no weight was changed, which may leave the votes equal.
            case "balancedVotes" ->
                Stream.of(votes(primary) == votes(secondary)
                        && (given.told(ScenarioField.BALANCED_VOTES) == Told.YES
                                || votes(primary) + votes(secondary) < primary.size() + secondary.size()));
            case "clusterNetworks" ->
                Stream.of((int)
                        state.networks().stream().filter(Network::usedByCluster).count());
            case "resiliencyPeriod" ->
                cluster.stream().map(one -> one.settings().resiliency(one.version()));
            default -> Stream.empty();
        };
    }

    private int votes(List<Host> hosts) {
        return hosts.stream().mapToInt(host -> state.node(host.id()).weight()).sum();
    }

    private Stream<?> migration(String key) {
        Stream<Nic> adapters = primary.stream().flatMap(host -> host.nics().stream());
        Stream<HostMigration> settings =
                primary.stream().map(host -> host.software().hyperV().migration());
        return switch (key) {
            case "storageNetwork" -> adapters.map(nic -> Math.round(nic.bytesPerSecond() * Byte.SIZE));
            case "rdma" -> adapters.map(Nic::rdma);
            case "compatibilityMode" ->
                vms.stream().map(vm -> vm.spec().hardware().compatible());
            case "authentication" -> settings.map(HostMigration::authentication);
            case "performanceOption" -> settings.map(HostMigration::performance);
            case "ownMigrationNetwork" ->
                Stream.of(state.networks().stream()
                        .anyMatch(network -> network.usedForMigration() && !network.usedByCluster()));
            case "memoryWrites" ->
                Stream.of(perVm(spec -> Math.round(spec.memory().atFirst().dirtyBytesPerSecond()))
                        .getMax());
            default -> Stream.empty();
        };
    }

    private Stream<?> recovery(String key) {
        return switch (key) {
            case "decision" -> Stream.of(decision);
            case "replicationFrequency" ->
                replications.stream().map(settings -> Duration.ofMillis(settings.intervalMillis()));
            case "recoveryPoints" -> replications.stream().map(ReplicationSettings::recoveryHistory);
            default -> Stream.empty();
        };
    }
}
