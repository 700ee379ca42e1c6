package io.faultline.planning.design;

import static io.faultline.advisor.ScenarioField.BALANCED_VOTES;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_CORES;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_WINDOWS;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.advisor.ActualEnvironment.ActualHost;
import io.faultline.advisor.ActualLayout.HostDetails;
import io.faultline.advisor.ActualLayout.HostRole;
import io.faultline.advisor.Answer;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Processor;
import io.faultline.advisor.Told;
import io.faultline.fabric.WindowsVersion;
import io.faultline.planning.design.host.HostNames;
import io.faultline.planning.design.host.HostProcessors;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Builds the hosts of a design: those of the inventory, if there is one, and as many others as the topology has.
final class HostBuilder {

    private static final long MEMORY_STEP = 64L << 30;
    private static final long USUAL_HOST_MEMORY = 256L << 30;
    private static final int USUAL_CORES = 32;

    private final Holdings given;
    private final ActualEnvironment actual;
    private final Assumptions values;
    private final Topology topology;
    private final long reserveBytes;

    HostBuilder(Holdings given, ActualEnvironment actual, Assumptions values, Topology topology, long reserveBytes) {
        this.given = given;
        this.actual = actual;
        this.values = values;
        this.topology = topology;
        this.reserveBytes = reserveBytes;
    }

    /// @param vmMemory        bytes of each VM, largest first
    /// @param recoveredMemory the same of the VMs that the second site is sized for
    List<DesignHost> build(HostProcessors processors, WindowsVersion windows, long[] vmMemory, long[] recoveredMemory) {
        List<ActualHost> listed = new ArrayList<>(actual.hostsAt(true, topology.primaryHosts()));
        listed.addAll(
                actual.layout().current()
                        ? actual.hosts().stream()
                                .filter(host -> !host.primarySite())
                                .toList()
                        : actual.hostsAt(false, topology.secondaryHosts()));
        if (actual.layout().current()) {
            // The current state lists its assumed sizes too.
            listed.forEach(host -> values.resolve(
                    host.primarySite() ? HOST_MEMORY : SECOND_SITE_HOST_MEMORY,
                    host.memoryBytes().or(0L)));
        }

        long primaryMemory = values.resolve(HOST_MEMORY, enoughMemory(vmMemory, topology.survivingHosts(), true));
        long secondaryMemory = topology.secondaryHosts() == 0 ? 0 : secondaryMemory(recoveredMemory);
        int mostVcpus = actual.vms().stream()
                .mapToInt(vm -> vm.settings().vcpus())
                .max()
                .orElse(0);
        int cores =
                values.resolve(HOST_CORES, Math.max(USUAL_CORES, Math.ceilDiv(mostVcpus, LogicalProcessors.PER_CORE)));
        int votersPerSite = topology.stretched() && values.stated().told(BALANCED_VOTES) == Told.YES
                ? Math.min(topology.primaryHosts(), topology.secondaryHosts())
                : Integer.MAX_VALUE;
        HostNames names = new HostNames(actual.hosts().stream().map(ActualHost::name));
        List<DesignHost> hosts = new ArrayList<>();
        for (ActualHost host : listed) {
            int index = hosts.size();
            boolean primary = host.primarySite();
            HostDetails details = actual.layout().host(host.name());
            int inSite = primary ? index : index - topology.primaryHosts();
            boolean node = primary ? topology.clustered() : topology.stretched() && details.role() != HostRole.STAND_IN;
            String name = !host.name().isEmpty()
                    ? host.name()
                    : primary || node ? names.take("HV", index) : names.take("DR", inSite);
            Processor planned = processors.planned(host, index);
            boolean isNew = processors.isNew(host, index, inSite, primary || node);
            hosts.add(new DesignHost(
                    name,
                    primary,
                    isNew ? processors.ordered(planned, primary || node) : planned,
                    host.cores()
                            .or(
                                    primary
                                            ? cores
                                            : values.stated()
                                                    .get(SECOND_SITE_HOST_CORES)
                                                    .orElse(isNew ? actual.orderableCores(cores) : cores)),
                    host.memoryBytes().or(primary ? primaryMemory : secondaryMemory),
                    primary ? windows : values.resolve(SECOND_SITE_WINDOWS, windows),
                    node,
                    node && (votersPerSite == Integer.MAX_VALUE ? details.votes() : inSite < votersPerSite),
                    isNew ? Optional.of(planned) : Optional.empty()));
        }
        return List.copyOf(hosts);
    }

    /// The memory per host of an existing stretch cluster is that of every node, unless an inventory lists them.
    private long secondaryMemory(long[] vmMemory) {
        if (!actual.vms().isEmpty() && !actual.hasHostsAt(false) && !topology.stretched()) {
            // The sizes of the VMs are known, and the design itself chooses the host of each replica.
            long fullest = VmPlacement.fullestHost(vmMemory, topology.secondaryHosts());
            return values.resolve(SECOND_SITE_HOST_MEMORY, hostFor(fullest, USUAL_HOST_MEMORY));
        }
        return values.resolve(
                SECOND_SITE_HOST_MEMORY,
                given.get(HOST_MEMORY)
                        .filter(_ -> topology.hasMatchingNodes(given, actual))
                        .orElseGet(() -> enoughMemory(vmMemory, topology.secondaryHosts(), false)));
    }

    /// Returns a host size with which any placement of the VMs on that many hosts succeeds. Hosts of known size are
    /// not counted on, so that a shortage is never the result of this assumption.
    private long enoughMemory(long[] vmMemory, int hosts, boolean primarySite) {
        long known = actual.hostsAt(primarySite, primarySite ? topology.primaryHosts() : hosts).stream()
                .map(ActualHost::memoryBytes)
                .filter(Answer::isKnown)
                .count();
        long largest = vmMemory.length == 0 ? 0 : vmMemory[0];
        long residents = primarySite
                ? 0
                : actual.layout().hosts().values().stream()
                        .mapToLong(HostDetails::residentBytes)
                        .max()
                        .orElse(0);
        long least = actual.layout()
                .assumed()
                .get(HOST_MEMORY)
                .filter(_ -> primarySite)
                .orElse(USUAL_HOST_MEMORY);
        return hostFor(Arrays.stream(vmMemory).sum() / Math.max(1, hosts - known) + largest + residents, least);
    }

    private long hostFor(long vmBytes, long least) {
        return Math.max(least, Math.ceilDiv(vmBytes + reserveBytes, MEMORY_STEP) * MEMORY_STEP);
    }
}
