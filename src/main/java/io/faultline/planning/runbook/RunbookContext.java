package io.faultline.planning.runbook;

import static io.faultline.planning.runbook.PowerShellText.literal;

import io.faultline.advisor.ActualEnvironment.FailoverRestriction;
import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Times;
import io.faultline.advisor.Workload;
import io.faultline.console.ScriptArguments;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.simulation.SimulationCoverage;
import io.faultline.replica.ReplicaReceiver;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/// The design of a runbook, with its hosts and VMs as the simulator has them once all changes are made.
///
/// @param given the scenario before the required changes
public record RunbookContext(Scenario given, DesignResult assessed, FabricState target) {

    /// Keeps a step within the 40,000 characters of the console, even with names of 64 quotes.
    private static final int VMS_PER_STEP = 200;

    /// The VMs that one step handles.
    ///
    /// @param filter how the script selects them, if they depend on the host that the operator enters
    public record VmBatch(String title, List<Vm> vms, Optional<HostFilter> filter) {
        public VmBatch(String title, List<Vm> vms) {
            this(title, vms, Optional.empty());
        }

        /// Returns the VMs that the step handles for any host.
        List<Vm> listed() {
            return filter.map(HostFilter::candidates).orElse(vms);
        }
    }

    public InfrastructureDesign design() {
        return assessed.design();
    }

    public StartingPoint today() {
        return new StartingPoint(given, assessed);
    }

    /// Returns the tiers with the strictest targets first. The RTO for a site failure counts most, because that
    /// recovery follows the order of the steps. Tiers with equal targets keep the order of the scenario.
    public List<VmGroup> tiers() {
        return design().groups().stream()
                .sorted(byTarget(Need.SITE_DISASTER, Demand::rto)
                        .thenComparing(byTarget(Need.UNPLANNED_HOST_FAILURE, Demand::rto))
                        .thenComparing(byTarget(Need.SITE_DISASTER, Demand::rpo))
                        .thenComparing(byTarget(Need.UNPLANNED_HOST_FAILURE, Demand::rpo))
                        .thenComparingInt(group -> -group.technologies().size()))
                .toList();
    }

    private static Comparator<VmGroup> byTarget(Need need, Function<Demand, Answer<Duration>> limit) {
        return Comparator.comparing(group -> group.demands().stream()
                .filter(demand -> demand.need() == need)
                .flatMap(demand -> limit.apply(demand).optional().stream())
                .findFirst()
                .orElse(ChronoUnit.FOREVER.getDuration()));
    }

    public List<Vm> vms() {
        return target.vms().subList(0, design().vms().size());
    }

    public List<Vm> vmsOn(HostId host) {
        return vms().stream().filter(vm -> vm.owner().equals(host)).toList();
    }

    /// Returns the VMs that have a restriction before the required changes.
    public List<Vm> vmsWith(FailoverRestriction restriction) {
        Set<String> names = given.actual().vmsWith(restriction).stream()
                .map(vm -> vm.name())
                .collect(Collectors.toSet());
        return vms().stream().filter(vm -> names.contains(designVm(vm).name())).toList();
    }

    public List<Vm> replicatedTo(ReplicaTarget destination) {
        return vms().stream()
                .filter(vm -> design().group(designVm(vm)).replicaTarget() == destination
                        && target.replicas().from(vm.id()).isPresent())
                .toList();
    }

    /// Returns whether a VM already replicates to the host or cluster to which the design replicates it.
    public boolean keepsReplica(Vm vm) {
        List<HostId> hosts = peers(target.vm(replication(vm).replica()).owner());
        return designVm(vm)
                .settings()
                .replica()
                .filter(replica -> hosts.stream().anyMatch(host -> host.name().equals(replica.host())))
                .isPresent();
    }

    public Replication replication(Vm vm) {
        return target.replicas().from(vm.id()).orElseThrow();
    }

    public static boolean hasReplication(FabricState state, Vm vm, Predicate<Replication> condition) {
        return state.replicas().of(vm.id()).filter(condition).isPresent();
    }

    public DesignVm designVm(Vm vm) {
        return design().vms().get(vm.id().index());
    }

    public HostId host(int designIndex) {
        return host(today().renamedHosts().nameOf(design().hosts().get(designIndex)));
    }

    private HostId host(String name) {
        return target.hosts().stream()
                .map(Host::id)
                .filter(id -> id.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    public List<HostId> hosts(Predicate<DesignHost> selected) {
        RenamedHosts renamed = today().renamedHosts();
        return design().hosts().stream()
                .filter(selected)
                .map(host -> host(renamed.nameOf(host)))
                .toList();
    }

    public List<HostId> productionHosts() {
        return hosts(DesignHost::runsProduction);
    }

    /// Returns the host with the most VM memory, which is the hardest to do without.
    public HostId busiestHost() {
        return productionHosts().stream()
                .max(Comparator.comparingLong(target::memoryUsed))
                .orElseThrow();
    }

    public Optional<Cluster> cluster() {
        return productionHosts().stream().filter(target::isNode).findFirst().map(target::clusterOf);
    }

    /// Returns the hosts on which a VM of this host can be found: all nodes of its cluster, or the host alone.
    public List<HostId> peers(HostId host) {
        return target.isNode(host) ? target.clusterOf(host).nodes() : List.of(host);
    }

    public String location(List<HostId> hosts) {
        if (hosts.size() > 1 && Set.copyOf(peers(hosts.getFirst())).equals(Set.copyOf(hosts))) {
            return "Cluster " + target.clusterOf(hosts.getFirst()).id();
        }
        return hostNames(hosts);
    }

    public static String hostNames(List<HostId> hosts) {
        return hosts.stream()
                .map(HostId::name)
                .collect(Collectors.joining(", ", hosts.size() == 1 ? "Host " : "Hosts ", ""));
    }

    public boolean uses(Need need, Technology technology) {
        return design().groups().stream().anyMatch(group -> group.technologies().get(need) == technology);
    }

    /// Returns whether the cluster restarts the VMs after the loss of a site.
    public boolean spansSites() {
        return uses(Need.SITE_DISASTER, Technology.STRETCHED_CLUSTER)
                || uses(Need.SITE_DISASTER, Technology.CAMPUS_CLUSTER);
    }

    public boolean restartsVms() {
        return spansSites() || uses(Need.UNPLANNED_HOST_FAILURE, Technology.FAILOVER_CLUSTERING);
    }

    /// Returns whether the design provides live migration, or is a cluster of like hosts with spare capacity.
    public boolean migratesLive() {
        return design().technologies().contains(Technology.LIVE_MIGRATION)
                || (restartsVms()
                        && !design().values().isNo(ScenarioField.DOMAIN)
                        && design().hosts().stream()
                                        .filter(DesignHost::runsProduction)
                                        .map(DesignHost::processor)
                                        .map(processor -> design().values().isYes(ScenarioField.COMPATIBILITY_MODE)
                                                ? processor.maker().name()
                                                : processor.words())
                                        .distinct()
                                        .count()
                                == 1);
    }

    /// Returns VMs in their start order: domain controllers first, and then by tier, priority and name.
    public List<Vm> sorted(List<Vm> vms) {
        return inTierOrder(vms).stream()
                .flatMap(batch -> batch.vms().stream())
                .sorted(Comparator.comparing(vm -> !isDomainController(vm)))
                .toList();
    }

    /// Returns whether a VM is a domain controller by the type of its group or, without one, by its name.
    boolean isDomainController(Vm vm) {
        Workload.Kind stated = design().group(designVm(vm)).kind();
        Workload.Kind kind = stated == Workload.Kind.OTHER
                ? designVm(vm).settings().traits().suspectedKind().orElse(stated)
                : stated;
        return kind == Workload.Kind.DOMAIN_CONTROLLER;
    }

    /// Returns VMs in their start order, in as few batches as possible.
    public List<VmBatch> batches(List<Vm> vms) {
        List<List<Vm>> parts =
                sorted(vms).stream().gather(Gatherers.windowFixed(VMS_PER_STEP)).toList();
        return IntStream.range(0, parts.size())
                .mapToObj(part -> new VmBatch("the VMs" + partSuffix(part, parts.size()), parts.get(part)))
                .toList();
    }

    public static String partSuffix(int index, int count) {
        return count == 1 ? "" : " (part " + (index + 1) + " of " + count + ")";
    }

    public List<VmBatch> inTierOrder(List<Vm> vms) {
        return inTierOrder(vms, VMS_PER_STEP);
    }

    public List<VmBatch> inTierOrder(List<Vm> vms, int batchSize) {
        List<VmBatch> batches = new ArrayList<>();

        for (VmGroup group : tiers()) {
            List<List<Vm>> parts = vms.stream()
                    .filter(vm -> designVm(vm).group() == group.index())
                    .sorted(Comparator.comparingInt(
                                    (Vm vm) -> -vm.spec().policy().priority())
                            .thenComparing(vm -> vm.id().title()))
                    .gather(Gatherers.windowFixed(batchSize))
                    .toList();
            String tier = group.name().replaceAll("\\p{Cc}+", " ");
            String title = "the VMs" + (tier.isEmpty() ? "" : " of " + tier);
            for (int part = 0; part < parts.size(); part++) {
                batches.add(new VmBatch(title + partSuffix(part, parts.size()), parts.get(part)));
            }
        }
        return batches;
    }

    /// Returns how long a step waits for VMs to respond.
    public Duration startLimit() {
        return Duration.ofMinutes(30)
                .plus(design().get(ScenarioField.GUEST_BOOT))
                .plus(design().resiliencyPeriod());
    }

    /// Returns a step that waits for the heartbeat of some VMs on some hosts.
    public StepPlan awaitVms(VmBatch batch, List<HostId> hosts) {
        return awaitVms(new StepPlan("Wait for " + batch.title(), location(hosts)).hosts(hosts), batch, hosts);
    }

    /// Completes a step that has set `$hosts`.
    public StepPlan awaitVms(StepPlan step, VmBatch batch, List<HostId> hosts) {
        return step.run("$start = Get-Date")
                .forEach(VmLoop.continuing(batch)
                        .run(VmLoop.awaitHeartbeat(
                                        "Find-VM $name $hosts -Optional"
                                                + (replicatedTo(ReplicaTarget.LOCAL_HOST)
                                                                        .isEmpty()
                                                                || hosts.size() == 1
                                                        ? ""
                                                        : " -NoReplica"),
                                        startLimit())
                                + " -Since $start"))
                .expect(
                        "Each VM is running and its heartbeat is OK.",
                        "VMs",
                        batch.vms(),
                        (state, vm) -> hasCopy(state, vm, hosts, copy -> copy.isRunning() && copy.heartbeatOk()));
    }

    /// Returns whether the VM or its replica is on one of the hosts and meets a condition.
    public static boolean hasCopy(FabricState state, Vm vm, List<HostId> hosts, Predicate<Vm> condition) {
        return state.vmsCalled(vm.id().title()).anyMatch(copy -> hosts.contains(copy.owner()) && condition.test(copy));
    }

    /// Returns the simulator's commands for the failure of the sites of some hosts.
    public String siteFailure(List<HostId> hosts) {
        return hosts.stream()
                .map(host ->
                        "Invoke-Fault -Site " + literal(target.host(host).site().name()))
                .distinct()
                .collect(Collectors.joining("\n"));
    }

    /// Makes a step follow a failure and the time that operators need to decide on a failover.
    public StepPlan afterDecision(StepPlan step, String failure, String script) {
        Duration decision = design().get(ScenarioField.DECISION);
        return step.after(
                failure + " Detecting that and deciding to fail over takes " + Times.words(decision) + ".",
                script + "\nStart-Sleep -Seconds " + decision.toSeconds());
    }

    /// Returns the root of the first volume on which a host can store VMs, without a final backslash.
    public String storagePath(HostId host) {
        VolumeId first = ReplicaReceiver.volume(target, host).orElseThrow();
        if (!SimulationCoverage.isMigrationDestination(first)) {
            return path(first);
        }
        // No setup step creates that volume.
        return path(target.volumes().stream()
                .filter(volume -> ReplicaReceiver.isOf(target, volume, host))
                .map(Volume::id)
                .filter(volume -> !volume.equals(first))
                .findFirst()
                .orElse(first));
    }

    public String path(VolumeId volume) {
        return ScriptArguments.path(target, volume).replaceFirst("\\\\$", "");
    }
}
