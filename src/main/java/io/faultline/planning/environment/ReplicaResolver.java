package io.faultline.planning.environment;

import static io.faultline.advisor.ScenarioField.COPIED_DISKS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;

import io.faultline.advisor.ActualEnvironment.ActualHost;
import io.faultline.advisor.Answer;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Told;
import io.faultline.advisor.VmSettings.ExistingReplica;
import io.faultline.advisor.VmSettings.ReplicaHealth;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryCluster;
import io.faultline.planning.inventory.InventoryVm;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/// Finds the host and the health of each VM's replica, and assumes hosts for Replica servers that were not imported.
final class ReplicaResolver {

    private static final long SPARE_MEMORY = 16L << 30;

    /// Four cycles of the longest replication frequency.
    private static final Duration STALE = Duration.ofHours(1);

    final Optional<RecoverySite> recovery;

    /// The memory of the replicas on each assumed host.
    private final SequencedMap<String, Long> standIns = new LinkedHashMap<>();

    private final Map<Integer, ExistingReplica> replicas = new HashMap<>();
    private final UniqueNames names;
    private final Holdings have;
    private final Instant staleBefore;
    private final boolean described;
    private String broker = "";

    ReplicaResolver(
            Inventory inventory,
            VmSelection vms,
            List<EnvironmentHost> hosts,
            InventoryCluster cluster,
            Optional<RecoverySite> recovery,
            UniqueNames names,
            ImportRemarks remarks) {
        this.recovery = recovery;
        this.names = names;
        have = cluster.have();
        staleBefore = staleBefore(inventory, vms);
        described = recovery.isEmpty() && hosts.getFirst().site().isEmpty();
        List<EnvironmentHost> remote =
                recovery.map(site -> site.environment().hosts()).orElse(List.of());
        ToIntFunction<String> remoteIndex = ClusterMembers.indexOf(remote);
        ToIntFunction<String> ownIndex = ClusterMembers.indexOf(hosts);
        var lookup = recovery.map(site -> RecoverySite.replicasIn(site.members()));
        for (int index : vms.indexes(true)) {
            InventoryVm vm = vms.source(index);
            String server = vm.settings().replicaServer();
            if (server.isEmpty()) {
                continue;
            }
            boolean joinable = RecoverySite.hasStableNames(vm);
            Optional<InventoryVm> copy = lookup.filter(_ -> joinable).flatMap(find -> find.apply(vm));
            int there = joinable
                    ? remoteIndex.applyAsInt(copy.map(InventoryVm::host).orElse(server))
                    : -1;
            int here = cluster.name().isEmpty() ? ownIndex.applyAsInt(server) : -1;
            String host;
            if (there >= 0) {
                host = remote.get(there).name();
                broker = remoteIndex.applyAsInt(server) < 0 ? serverName(server, 0) : broker;
            } else if (here >= 0 && here != ownIndex.applyAsInt(vm.host())) {
                host = hosts.get(here).name();
            } else {
                host = standIn(server);
                InventoryVm.DynamicMemory dynamic = vm.dynamicMemory();
                standIns.merge(
                        host, Math.max(vms.memory.of(index), dynamic == null ? 0 : dynamic.startupBytes()), Long::sum);
            }
            ReplicaHealth health = health(vm, copy, there >= 0);
            replicas.put(
                    index,
                    new ExistingReplica(
                            host,
                            Optional.ofNullable(vm.settings().replicationSeconds())
                                    .map(Duration::ofSeconds),
                            health));
        }
        remark(vms, remarks);
        boolean replicatesOtherwise = have.told(COPIED_DISKS) == Told.YES || vms.hasApplicationReplication();
        if (described && standIns.isEmpty() && replicatesOtherwise && have.secondSite() != Told.NO) {
            standIn("DR");
            standIns.replaceAll((_, _) -> vms.memory.total());
        }
    }

    /// The inventory has only a date, in an unknown time zone, so the newest replication also serves as a clock.
    private static Instant staleBefore(Inventory inventory, VmSelection vms) {
        Stream<Instant> newest = vms.included.stream()
                .flatMap(vm -> Stream.ofNullable(vm.source().replication()))
                .flatMap(status -> Stream.ofNullable(status.lastTime()));
        Stream<Instant> collected = Stream.ofNullable(inventory.collected())
                .map(date -> date.atStartOfDay().toInstant(ZoneOffset.MAX));
        return Stream.concat(newest, collected)
                .max(Comparator.naturalOrder())
                .map(time -> time.minus(STALE))
                .orElse(Instant.MIN);
    }

    /// @param imported whether the Replica server is in the inventory, which must then list the replica
    private ReplicaHealth health(InventoryVm primary, Optional<InventoryVm> copy, boolean imported) {
        Optional<InventoryVm.Replication> own = Optional.ofNullable(primary.replication());
        List<InventoryVm.Replication> reports = Stream.concat(own.stream(), copy.map(InventoryVm::replication).stream())
                .toList();
        boolean stale = own.map(InventoryVm.Replication::lastTime)
                .filter(staleBefore::isAfter)
                .isPresent();
        if (stale || reports.stream().anyMatch(ReplicaResolver::hasStopped)) {
            return ReplicaHealth.BROKEN;
        }
        boolean normal =
                own.filter(report -> report.health().equalsIgnoreCase("Normal")).isPresent()
                        && reports.stream().noneMatch(report -> report.health().equalsIgnoreCase("Warning"));
        return normal && (copy.isPresent() || !imported) ? ReplicaHealth.NORMAL : ReplicaHealth.UNKNOWN;
    }

    private static boolean hasStopped(InventoryVm.Replication report) {
        return report.health().equalsIgnoreCase("Critical")
                || (!report.state().isEmpty() && !report.state().equalsIgnoreCase("Replicating"));
    }

    private String serverName(String server, int number) {
        String name = ClusterMembers.withoutDomain(server);
        return names.takeOnce("server " + number + " of " + name, name);
    }

    /// Returns one host for each server, or the emptiest of as many as the scenario states for the second site.
    private String standIn(String server) {
        if (!described || !have.has(SECOND_SITE_HOSTS)) {
            standIns.putIfAbsent(serverName(server, 0), 0L);
            return serverName(server, 0);
        }
        while (standIns.size() < have.get(SECOND_SITE_HOSTS).orElse(1)) {
            standIns.put(serverName(server, standIns.size()), 0L);
        }
        return Collections.min(standIns.entrySet(), Map.Entry.comparingByValue())
                .getKey();
    }

    private void remark(VmSelection vms, ImportRemarks remarks) {
        if (!replicas.isEmpty()) {
            remarks.assume("A proposal that protects a VM with another kind of replication replaces its Hyper-V "
                    + "replica, which must be removed first.");
        }
        if (hasUnsizedHosts()) {
            remarks.assume("Each Replica server outside these hosts is assumed to be at another site, with enough "
                    + "memory and storage for its replicas. Import its inventory too, to use its real capacity.");
        }
        List<String> broken = vms.indexes(true).stream()
                .filter(vm -> of(vm).filter(replica -> replica.health() == ReplicaHealth.BROKEN)
                        .isPresent())
                .map(vm -> vms.included.get(vm).name())
                .toList();
        if (!broken.isEmpty()) {
            remarks.warn("The replication of " + ImportRemarks.some(broken, "VM") + " is suspended, critical or stale, "
                    + "so it does not count as protection.");
        }
    }

    Optional<ExistingReplica> of(int vm) {
        return Optional.ofNullable(replicas.get(vm));
    }

    /// Returns the Replica Broker of the second site; empty if it is unknown, or if an assumed host has its name.
    String broker() {
        return standIns.containsKey(broker) ? "" : broker;
    }

    boolean hasUnsizedHosts() {
        return !standIns.isEmpty() && !(described && have.has(SECOND_SITE_HOSTS) && have.has(SECOND_SITE_HOST_MEMORY));
    }

    List<ActualHost> standIns() {
        return standIns.entrySet().stream()
                .map(host -> new ActualHost(
                        host.getKey(),
                        false,
                        hasUnsizedHosts()
                                ? Answer.of(host.getValue() + SPARE_MEMORY)
                                : have.answer(SECOND_SITE_HOST_MEMORY),
                        Answer.unknown(),
                        Answer.unknown()))
                .toList();
    }
}
