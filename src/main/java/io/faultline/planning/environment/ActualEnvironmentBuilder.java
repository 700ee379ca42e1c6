package io.faultline.planning.environment;

import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.advisor.ActualEnvironment.ActualHost;
import io.faultline.advisor.ActualEnvironment.ActualVm;
import io.faultline.advisor.ActualEnvironment.FailoverRestriction;
import io.faultline.advisor.ActualLayout;
import io.faultline.advisor.ActualLayout.ActualSite;
import io.faultline.advisor.ActualLayout.HostDetails;
import io.faultline.advisor.ActualLayout.HostRole;
import io.faultline.advisor.ActualLayout.InventoryReadings;
import io.faultline.advisor.Answer;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.ProcessorName;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.advisor.VmSettings;
import io.faultline.advisor.writes.GroupSamples;
import io.faultline.fabric.vm.DynamicMemory;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.planning.inventory.InventoryCluster;
import io.faultline.planning.inventory.InventoryVm;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToIntFunction;

/// Assembles the hosts, VMs and layout from which both the current state and the proposals are built.
///
/// @param hostsListed false if the hosts are assumed
record ActualEnvironmentBuilder(
        InventoryCluster cluster,
        List<EnvironmentHost> hosts,
        boolean hostsListed,
        VmSelection vms,
        StorageResolver.Volumes volumes,
        ReplicaResolver replicas,
        boolean esxi) {

    private static final String REPLICA_SITE = "Replica site";

    /// Builds the environment. Only the current state lists assumed hosts and sizes; a proposal starts from them.
    ///
    /// @param read the scenario values that come from the inventory
    ActualEnvironment build(List<String> tiers, Holdings read, boolean current) {
        List<ActualHost> all = new ArrayList<>();
        Map<String, HostDetails> details = new LinkedHashMap<>();
        for (EnvironmentHost host : hostsListed || current ? hosts : List.<EnvironmentHost>of()) {
            boolean sized = host.memoryKnown() || current;
            all.add(host(host, isAtPrimarySite(host), sized ? Answer.of(host.memoryBytes()) : Answer.unknown()));
            details.put(host.name(), details(HostRole.MEMBER, siteOf(host), host, hosts, List.of()));
        }
        ActualSite second = secondSite();
        replicas.recovery.ifPresent(site -> {
            List<EnvironmentHost> remote = site.environment().hosts();
            for (int index = 0; index < remote.size(); index++) {
                EnvironmentHost host = remote.get(index);
                all.add(host(host, false, recoveryMemory(host, current)));
                details.put(
                        host.name(), details(HostRole.RECOVERY, second.name(), host, remote, site.residents(index)));
            }
        });
        for (ActualHost host : current ? replicas.standIns() : List.<ActualHost>of()) {
            all.add(host);
            details.put(host.name(), new HostDetails(HostRole.STAND_IN, REPLICA_SITE, false, false, "", List.of()));
        }
        ToIntFunction<String> index = ClusterMembers.indexOf(hostsListed ? hosts : List.of());
        var layout = new ActualLayout(
                primarySite(),
                second,
                Collections.unmodifiableMap(details),
                volumes.shared(),
                vms.stoppedDiskBytes(current),
                read,
                assumedHosts(),
                current,
                esxi,
                cluster.have().datacenterEdition() == Told.YES,
                readings(vms.samples(tiers, current), vms.indexes(current)));
        return new ActualEnvironment(
                all,
                vms.indexes(current).stream()
                        .map(vm -> vm(vm, tiers, index, current))
                        .toList(),
                volumes.kind(),
                false,
                layout);
    }

    private Holdings assumedHosts() {
        Holdings count = hostsListed || cluster.have().has(ScenarioField.HOSTS)
                ? Holdings.UNKNOWN
                : Holdings.UNKNOWN.with(ScenarioField.HOSTS, hosts.size());
        return hosts.stream()
                .filter(host -> !host.memoryKnown())
                .findFirst()
                .map(host -> count.with(ScenarioField.HOST_MEMORY, host.memoryBytes()))
                .orElse(count);
    }

    boolean isAtPrimarySite(EnvironmentHost host) {
        return host.site().equals(hosts.getFirst().site());
    }

    /// An assumed size is ample, so that no replica fails to start because of it.
    private Answer<Long> recoveryMemory(EnvironmentHost host, boolean current) {
        if (host.memoryKnown()) {
            return Answer.of(host.memoryBytes());
        }
        Answer<Long> stated = cluster.have().answer(SECOND_SITE_HOST_MEMORY);
        return stated.isKnown() || !current ? stated : Answer.of(2 * (host.memoryBytes() + vms.memory.total()));
    }

    private static String siteOf(EnvironmentHost host) {
        return host.site().isEmpty() ? ActualLayout.NONE.primary().name() : host.site();
    }

    private ActualSite primarySite() {
        String preferred = hosts.stream()
                .filter(host -> host.source().site().equalsIgnoreCase(cluster.preferredSite()))
                .map(EnvironmentHost::site)
                .findFirst()
                .orElse("");
        return new ActualSite(
                siteOf(hosts.getFirst()), cluster.name(), "", Holdings.UNKNOWN, cluster.settings(), preferred);
    }

    private ActualSite secondSite() {
        String name = isAtPrimarySite(hosts.getLast())
                ? ActualLayout.NONE.second().name()
                : hosts.getLast().site();
        return replicas.recovery
                .map(RecoverySite::environment)
                .map(other -> new ActualSite(
                        name,
                        other.cluster().name(),
                        replicas.broker(),
                        other.scenario().have(),
                        other.cluster().settings(),
                        ""))
                .orElseGet(() -> ActualSite.named(name));
    }

    private static ActualHost host(EnvironmentHost host, boolean primarySite, Answer<Long> memory) {
        return new ActualHost(
                host.name(),
                primarySite,
                memory,
                host.cores().map(Answer::of).orElseGet(Answer::unknown),
                host.processor().map(name -> Answer.of(name.processor())).orElseGet(Answer::unknown));
    }

    private static HostDetails details(
            HostRole role, String site, EnvironmentHost host, List<EnvironmentHost> peers, List<ActualVm> residents) {
        boolean votes = host.source().votes()
                || peers.stream().noneMatch(peer -> peer.source().votes());
        String processor = host.processor()
                .or(() -> HostResolver.standInProcessor(peers))
                .map(ProcessorName::text)
                .filter(text -> !ProcessorName.namesSeveral(text))
                .orElse("");
        return new HostDetails(role, site, votes, host.memoryKnown(), processor, residents);
    }

    private ActualVm vm(int vm, List<String> tiers, ToIntFunction<String> hostIndex, boolean current) {
        InventoryVm source = vms.source(vm);
        InventoryVm.Settings role = source.settings();
        List<String> owners = role.possibleOwners().stream()
                .mapToInt(hostIndex)
                .filter(host -> host >= 0)
                .distinct()
                .mapToObj(host -> hosts.get(host).name())
                .toList();
        List<FailoverRestriction> restrictions = new ArrayList<>();
        if (Boolean.FALSE.equals(role.clustered())) {
            restrictions.add(FailoverRestriction.NOT_CLUSTERED);
        }
        if (Objects.equals(role.priority(), VmSpec.NO_AUTO_START)) {
            restrictions.add(FailoverRestriction.NO_AUTO_START);
        }
        if (Objects.requireNonNullElse(role.priority(), VmSpec.MEDIUM) < VmSpec.MEDIUM) {
            restrictions.add(FailoverRestriction.LOW_PRIORITY);
        }
        if (!role.possibleOwners().isEmpty() && owners.size() < hosts.size()) {
            restrictions.add(FailoverRestriction.POSSIBLE_OWNERS);
        }
        var settings = new VmSettings(
                source.name().equals(vms.included.get(vm).name()) ? "" : source.name(),
                Objects.requireNonNullElse(source.processors(), 0),
                Optional.ofNullable(role.priority()),
                owners,
                role.antiAffinityClasses(),
                Optional.ofNullable(source.dynamicMemory())
                        .map(range ->
                                new DynamicMemory(range.startupBytes(), range.minimumBytes(), range.maximumBytes(), 0)),
                Objects.requireNonNullElse(
                        role.processorCompatibility(), cluster.have().compatibilityMode() == Told.YES),
                volumes.ofVm().get(vm),
                Objects.requireNonNullElse(source.disks().usedBytes(), 0L),
                vms.averageWrites(source).orElse(0L),
                replicas.of(vm),
                VmTraitsReader.read(source));
        return new ActualVm(
                vms.included.get(vm).name(),
                Math.max(0, tiers.indexOf(vms.tierNames.get(vm))),
                hostIndex.applyAsInt(source.host()),
                vms.memory.of(vm),
                vms.disks.of(vm),
                vms.writeRates(current).of(vm),
                List.copyOf(restrictions),
                settings);
    }

    private InventoryReadings readings(GroupSamples samples, List<Integer> included) {
        List<Integer> sockets = hosts.stream()
                .map(host -> Objects.requireNonNullElse(host.source().sockets(), 0))
                .distinct()
                .toList();
        return new InventoryReadings(
                volumes.capacityBytes(),
                new MeasuredCpuLoad(hosts).percent(),
                sockets.size() == 1 ? sockets.getFirst() : 0,
                volumes.usedBytes(),
                included.stream()
                        .filter(vms.memory::isRead)
                        .mapToLong(vms.memory::of)
                        .sum(),
                samples);
    }
}
