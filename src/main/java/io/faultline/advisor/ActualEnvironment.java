package io.faultline.advisor;

import io.faultline.advisor.ActualLayout.ActualSite;
import io.faultline.advisor.ActualLayout.HostRole;
import io.faultline.advisor.writes.GroupSamples;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The real hosts and VMs behind the totals of a scenario, taken from an inventory. It is not part of a scenario file.
///
/// @param hosts those of the primary site first; empty if the inventory names none
/// @param keepsHostFree whether a required change keeps one of the largest hosts free of VMs, for failover
public record ActualEnvironment(
        List<ActualHost> hosts,
        List<ActualVm> vms,
        ClusterStorage clusterStorage,
        boolean keepsHostFree,
        ActualLayout layout) {

    public static final ActualEnvironment NONE = new ActualEnvironment(List.of(), List.of(), ClusterStorage.NONE);

    private static final long MB = 1L << 20;
    private static final Comparator<ActualHost> BY_MEMORY =
            Comparator.comparingLong(host -> host.memoryBytes().or(Long.MAX_VALUE));

    /// Where the cluster of the current state keeps its VMs.
    public enum ClusterStorage {
        /// There is no cluster, or it has only local disks.
        NONE,
        SHARED,
        POOL
    }

    /// A setting that keeps a cluster from running a VM on any of its nodes, or from moving it there live.
    public enum FailoverRestriction {
        NOT_CLUSTERED,
        NO_AUTO_START,
        /// Below Medium, for which a drain uses quick migration.
        LOW_PRIORITY,
        POSSIBLE_OWNERS
    }

    /// A host, with the figures that are known.
    ///
    /// @param name empty for a host that a design adds
    public record ActualHost(
            String name,
            boolean primarySite,
            Answer<Long> memoryBytes,
            Answer<Integer> cores,
            Answer<Processor> processor) {}

    /// A figure may be an assumption or a share. The scenario states a total only if it is known.
    ///
    /// @param workload index into the scenario's workloads
    /// @param host     index into the hosts; -1 if there are none
    public record ActualVm(
            String name,
            int workload,
            int host,
            long memoryBytes,
            long diskBytes,
            long writeBytesPerSecond,
            List<FailoverRestriction> restrictions,
            VmSettings settings) {

        private ActualVm with(List<FailoverRestriction> remaining, VmSettings changed) {
            return new ActualVm(name, workload, host, memoryBytes, diskBytes, writeBytesPerSecond, remaining, changed);
        }

        private ActualVm on(int other) {
            return new ActualVm(
                    name, workload, other, memoryBytes, diskBytes, writeBytesPerSecond, restrictions, settings);
        }

        private ActualVm without(FailoverRestriction removed) {
            List<FailoverRestriction> rest =
                    restrictions.stream().filter(one -> one != removed).toList();
            return restrictions.contains(removed) ? with(rest, settings.without(removed)) : this;
        }
    }

    public ActualEnvironment {
        hosts = List.copyOf(hosts);
        vms = List.copyOf(vms);
    }

    public ActualEnvironment(List<ActualHost> hosts, List<ActualVm> vms, ClusterStorage clusterStorage) {
        this(hosts, vms, clusterStorage, false, ActualLayout.NONE);
    }

    /// Returns an environment of which only the writes are known.
    public static ActualEnvironment ofSamples(GroupSamples writes) {
        return new ActualEnvironment(
                List.of(),
                List.of(),
                ClusterStorage.NONE,
                false,
                ActualLayout.of(new ActualLayout.InventoryReadings(0, 0, 0, 0, 0, writes)));
    }

    public ActualSite site(boolean primary) {
        return primary ? layout.primary() : layout.second();
    }

    /// Returns the environment in which every existing replica is current.
    public ActualEnvironment withRepairedReplicas() {
        List<ActualVm> repaired = vms.stream()
                .map(vm -> vm.with(vm.restrictions(), vm.settings().withRepairedReplica()))
                .toList();
        return new ActualEnvironment(hosts, repaired, clusterStorage, keepsHostFree, layout);
    }

    /// Returns the environment with other hosts. A VM whose host is no longer among them has none.
    public ActualEnvironment withHosts(List<ActualHost> others) {
        List<String> names = others.stream().map(ActualHost::name).toList();
        int[] moved =
                hosts.stream().mapToInt(host -> names.indexOf(host.name())).toArray();
        List<ActualVm> placed = vms.stream()
                .map(vm -> vm.on(vm.host() < 0 ? -1 : moved[vm.host()]))
                .toList();
        return new ActualEnvironment(others, placed, clusterStorage, keepsHostFree, layout);
    }

    /// Returns the environment without the hosts of one site, and without what refers to them by name.
    public ActualEnvironment withoutHostsAt(boolean primarySite) {
        Set<String> gone = listedAt(primarySite).map(ActualHost::name).collect(Collectors.toSet());
        List<ActualVm> detached = vms.stream()
                .map(vm -> vm.with(vm.restrictions(), vm.settings().withoutHosts(gone)))
                .toList();
        return new ActualEnvironment(
                        hosts, detached, clusterStorage, false, layout.without(gone, primarySite, clusterStorage))
                .withHosts(listedAt(!primarySite).toList());
    }

    public ActualEnvironment withClusterStorage(ClusterStorage other) {
        return new ActualEnvironment(hosts, vms, other, keepsHostFree, layout);
    }

    /// Returns the environment that remembers the processors of the hosts that a design replaces.
    public ActualEnvironment withReplacedProcessors(List<Processor> processors) {
        return new ActualEnvironment(
                hosts, vms, clusterStorage, keepsHostFree, layout.withReplacedProcessors(processors));
    }

    public ActualEnvironment withFreeHost() {
        return new ActualEnvironment(hosts, vms, clusterStorage, true, layout);
    }

    /// Returns the environment in which no VM has a restriction.
    public ActualEnvironment without(FailoverRestriction restriction) {
        return new ActualEnvironment(
                hosts, vms.stream().map(vm -> vm.without(restriction)).toList(), clusterStorage, keepsHostFree, layout);
    }

    public List<ActualVm> vmsWith(FailoverRestriction restriction) {
        return vms.stream()
                .filter(vm -> vm.restrictions().contains(restriction))
                .toList();
    }

    public boolean hasHostsAt(boolean primarySite) {
        return listedAt(primarySite).findAny().isPresent();
    }

    /// Returns a given number of hosts for a site. If fewer are listed, unnamed ones like the largest are added, or
    /// ones of which nothing is known. If more are listed, the largest are left out, which is the worst case.
    public List<ActualHost> hostsAt(boolean primarySite, int count) {
        List<ActualHost> chosen = new ArrayList<>(listedAt(primarySite).toList());
        if (chosen.size() > count) {
            listedAt(primarySite)
                    .sorted(BY_MEMORY.reversed())
                    .limit(chosen.size() - (long) count)
                    .forEach(chosen::remove);
        }
        ActualHost added = largestHostAt(primarySite)
                .map(host -> new ActualHost("", primarySite, host.memoryBytes(), host.cores(), host.processor()))
                .orElse(new ActualHost("", primarySite, Answer.unknown(), Answer.unknown(), Answer.unknown()));
        chosen.addAll(Collections.nCopies(count - chosen.size(), added));
        return chosen;
    }

    /// Returns the host with the most memory. One of unknown size counts as the largest.
    public Optional<ActualHost> largestHostAt(boolean primarySite) {
        return listedAt(primarySite).max(BY_MEMORY);
    }

    /// Returns the cores of a new host that stands for the mean of the primary site. The mean of unequal hosts may be a
    /// size that nobody sells, so it is that of the smallest listed host that has at least as many.
    public int orderableCores(int mean) {
        return listedAt(true)
                .flatMap(host -> host.cores().optional().stream())
                .filter(cores -> mean > 0 && cores >= mean)
                .min(Comparator.naturalOrder())
                .orElse(mean);
    }

    /// Returns the known processors of the assessed cluster, each once.
    public List<Processor> processors() {
        return hosts.stream()
                .filter(host -> layout.host(host.name()).role() == HostRole.MEMBER)
                .flatMap(host -> host.processor().optional().stream())
                .distinct()
                .toList();
    }

    /// Returns the environment in which every host of a site has at least this much memory.
    ActualEnvironment withMemoryOfAtLeast(boolean primarySite, long bytes) {
        return new ActualEnvironment(
                hosts.stream()
                        .map(host -> host.primarySite() != primarySite
                                ? host
                                : new ActualHost(
                                        host.name(),
                                        primarySite,
                                        Answer.of(Math.max(
                                                bytes, host.memoryBytes().or(0L))),
                                        host.cores(),
                                        host.processor()))
                        .toList(),
                vms,
                clusterStorage,
                keepsHostFree,
                layout);
    }

    /// Returns the mean memory of a site's hosts in whole megabytes. The site has hosts, all of known size.
    long meanMemory(boolean primarySite) {
        long total = listedAt(primarySite)
                .mapToLong(host -> host.memoryBytes().or(0L))
                .sum();
        return total / listedAt(primarySite).count() / MB * MB;
    }

    private Stream<ActualHost> listedAt(boolean primarySite) {
        return hosts.stream().filter(host -> host.primarySite() == primarySite);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ActualEnvironment actual
                && keepsHostFree == actual.keepsHostFree
                && clusterStorage == actual.clusterStorage
                && hosts.equals(actual.hosts)
                && vms.equals(actual.vms)
                && layout.equals(actual.layout);
    }

    /// Scenarios are keys of caches, so this does not read thousands of VMs.
    @Override
    public int hashCode() {
        return 31 * hosts.hashCode() + vms.size();
    }

    @Override
    public String toString() {
        return hosts.size() + " hosts, " + vms.size() + " VMs";
    }
}
