package io.faultline.planning.design;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.LARGEST_DISK;
import static io.faultline.advisor.ScenarioField.RESILIENCY_PERIOD;
import static io.faultline.advisor.ScenarioField.WINDOWS;
import static io.faultline.advisor.ScenarioField.WITNESS;
import static io.faultline.advisor.ScenarioField.WITNESS_KIND;

import io.faultline.advisor.ActualLayout;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.ClusterSettings;
import io.faultline.planning.design.replication.ReplicationPlan;
import io.faultline.planning.design.workload.GroupWorkload;
import io.faultline.planning.design.workload.WorkloadTotals;
import io.faultline.quorum.QuorumPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One concrete design. Hosts and VMs are lists, and may all differ.
///
/// @param scenario  the scenario with the design's required changes applied
/// @param vms       largest first; in the current state, in the order of the inventory
/// @param conflicts stated figures that contradict others, with the reason; the design does not use them
/// @param limits    those of the rule library that judges the design
public record InfrastructureDesign(
        Scenario scenario,
        Architecture architecture,
        DesignValues values,
        Topology topology,
        List<DesignHost> hosts,
        List<VmGroup> groups,
        List<DesignVm> vms,
        StorageLayout storage,
        Map<ScenarioField<?>, String> conflicts,
        ReplicationPlan replication,
        ProductLimits limits) {

    /// Builds the design for an architecture. The result depends only on `changed`; `given` marks the origins.
    ///
    /// @param changed the scenario with the required changes applied
    public static InfrastructureDesign build(
            Holdings given, Scenario changed, Architecture architecture, ProductLimits limits) {
        InfrastructureDesign design = new DesignBuilder(given, changed, architecture, limits).build();
        return design.withReplication(ReplicationPlan.of(design, limits));
    }

    public <T> T get(ScenarioField<T> field) {
        return values.get(field);
    }

    /// Returns whether the cluster has owned nodes at the second site that its inventory does not list. They are
    /// assumed to have the processors of the primary site.
    public boolean assumesSecondSiteProcessors() {
        return topology().stretched()
                && scenario.actual().hasHostsAt(true)
                && !scenario.actual().hasHostsAt(false)
                && hosts().stream().anyMatch(host -> !host.primarySite() && !host.isNew());
    }

    /// Returns whether the VMs are those of an inventory.
    public boolean hasActualVms() {
        return isCurrent() || !scenario.actual().vms().isEmpty();
    }

    /// Returns whether this is the current state of an inventory, and not a proposal.
    public boolean isCurrent() {
        return layout().current();
    }

    public ActualLayout layout() {
        return scenario.actual().layout();
    }

    /// Returns the defaults of the cluster's version, with the values that an inventory states.
    public ClusterSettings clusterSettings() {
        ClusterSettings settings = ClusterSettings.defaultsOf(get(WINDOWS));
        for (var entry : layout().primary().settingsOn(get(WINDOWS)).entrySet()) {
            settings = settings.with(entry.getKey(), entry.getValue());
        }
        return settings;
    }

    public VmGroup group(DesignVm vm) {
        return groups.get(vm.group());
    }

    /// Returns whether the technology that the design uses for a need does not support a VM.
    public boolean excludes(DesignVm vm, Need need) {
        Technology technology = group(vm).technologies().get(need);
        return technology != null && vm.limitationFor(technology).isPresent();
    }

    /// Returns whether the number of VMs is listed or stated, as opposed to assumed.
    public boolean isVmCountKnown() {
        return hasActualVms()
                || values().isStated(ScenarioField.VM_COUNT)
                || groups().stream().allMatch(VmGroup::countStated);
    }

    public List<Integer> hostIndexes(Predicate<DesignHost> selected) {
        return IntStream.range(0, hosts.size())
                .filter(host -> selected.test(hosts.get(host)))
                .boxed()
                .toList();
    }

    /// Returns the technologies that cover at least one requirement.
    public Set<Technology> technologies() {
        Set<Technology> used = EnumSet.noneOf(Technology.class);
        groups.forEach(group -> used.addAll(group.technologies().values()));
        return used;
    }

    public boolean replicatesTo(ReplicaTarget target) {
        return groups.stream().anyMatch(group -> group.replicaTarget() == target);
    }

    /// Returns whether Hyper-V Replica or Azure Site Recovery replicates any VM.
    public boolean replicatesVms() {
        return groups.stream().anyMatch(group -> group.replicaTarget() != ReplicaTarget.NONE);
    }

    public WorkloadTotals totals() {
        return new WorkloadTotals(this);
    }

    /// Returns the design with the estimates for which it is sized, if it has whole shares in their place.
    public InfrastructureDesign asOrdered() {
        return groups.stream()
                        .anyMatch(group -> group.workload().disks().basis() == GroupFigure.Basis.WHOLE_SHARE
                                || group.workload().averageWrites().basis() == GroupFigure.Basis.WHOLE_SHARE
                                || group.writes().basis() == GroupFigure.Basis.WHOLE_SHARE)
                ? withWorkloads(workload -> workload.withSharesAs(GroupFigure.Basis.SHARE))
                : this;
    }

    /// Returns the design with other figures for its groups. Its VMs and its replication frequencies stay.
    public InfrastructureDesign withWorkloads(UnaryOperator<GroupWorkload> change) {
        List<VmGroup> changed = groups.stream()
                .map(group -> group.withWorkload(change.apply(group.workload())))
                .toList();
        var other = new InfrastructureDesign(
                scenario, architecture, values, topology, hosts, changed, vms, storage, conflicts, replication, limits);
        return other.withReplication(ReplicationPlan.of(other, replication.longerFrequencies(), limits));
    }

    /// Returns the least bytes of disks and replicas on the fullest host, including growth; 0 unless a stated number of
    /// hosts replicate between their local disks.
    public long localBytesPerHost() {
        if (topology.storage() != StorageLayout.Kind.LOCAL_DISKS
                || !replicatesTo(ReplicaTarget.LOCAL_HOST)
                || !values.isStated(HOSTS)) {
            return 0;
        }
        long total = totals().leastDiskBytes(_ -> true)
                + totals().leastDiskBytes(group -> group.replicaTarget() == ReplicaTarget.LOCAL_HOST);
        long share = Math.ceilDiv(total, Math.max(2, topology.primaryHosts()));
        return values.stated().grown(Math.max(share, values.bounds(LARGEST_DISK).least()));
    }

    /// Returns the shared volumes. They are derived on each call, because most designs of a search need none.
    public List<DesignVolume> volumes() {
        return new VolumeSizer(this).volumes();
    }

    /// Returns the storage of each host, in the order of the hosts. It is derived on each call.
    public List<HostStorage> hostStorage() {
        return new HostStorageSizer(this).hosts();
    }

    /// Returns the host of each Hyper-V replica.
    public Map<DesignVm, Integer> replicaHosts() {
        return VmPlacement.replicaHosts(this);
    }

    /// Returns the temporary space for converting VMware disks whose storage is used again; otherwise 0.
    public long conversionBytes() {
        return new StorageDemand(this).conversionBytes();
    }

    /// Returns a scenario with the nested resiliency that the design chose, where the rules would assume the default.
    public Scenario withChosenResiliency(Scenario base) {
        return values.assumed()
                .get(ScenarioField.RESILIENCY)
                .filter(type -> type.isNested() && !topology.campus())
                .map(type -> base.withHoldings(base.have().with(ScenarioField.RESILIENCY, type)))
                .orElse(base);
    }

    public List<DesignLink> links() {
        return DesignLink.of(values);
    }

    /// Returns the most VMs that each host runs after a failure, for which it must be licensed.
    ///
    /// @param hostsDown how many production hosts may be down at once
    public List<Integer> vmsAfterFailure(int hostsDown) {
        return VmPlacement.vmsAfterFailure(this, hostsDown);
    }

    /// Returns the design with the replication frequencies that another one has chosen for the same groups.
    public InfrastructureDesign withFrequenciesOf(InfrastructureDesign other, ProductLimits limits) {
        Map<Integer, Duration> chosen = other.replication.longerFrequencies();
        return chosen.equals(replication.longerFrequencies())
                ? this
                : withReplication(ReplicationPlan.of(this, chosen, limits));
    }

    /// Returns the groups that replicate less often than the frequency of the design, by their own frequency.
    public Map<Duration, List<VmGroup>> groupsWithLongerFrequency() {
        Map<Duration, List<VmGroup>> byFrequency = new TreeMap<>();
        new TreeMap<>(replication.longerFrequencies())
                .forEach((group, frequency) -> byFrequency
                        .computeIfAbsent(frequency, _ -> new ArrayList<>())
                        .add(groups.get(group)));
        return byFrequency;
    }

    /// Returns the `MaximumActiveTransfers` that the hosts need; empty if the default is enough.
    public Optional<Integer> activeTransfers() {
        return replication.activeTransfers(this);
    }

    /// Returns the longest replication frequency in a group; empty if its VMs have no replicas.
    public Optional<Duration> replicationFrequency(VmGroup group) {
        return group.replicaTarget() == ReplicaTarget.NONE
                ? Optional.empty()
                : Optional.of(ExistingReplicas.frequency(this, group));
    }

    InfrastructureDesign withVms(List<DesignVm> other) {
        return new InfrastructureDesign(
                scenario,
                architecture,
                values,
                topology,
                hosts,
                groups,
                other,
                storage,
                conflicts,
                replication,
                limits);
    }

    public InfrastructureDesign withReplication(ReplicationPlan plan) {
        return new InfrastructureDesign(
                scenario, architecture, values, topology, hosts, groups, vms, storage, conflicts, plan, limits);
    }

    /// Returns the same hosts, VMs and requirements under another policy or other exceptions.
    public InfrastructureDesign withScenario(Scenario other) {
        return new InfrastructureDesign(
                other, architecture, values, topology, hosts, groups, vms, storage, conflicts, replication, limits);
    }

    /// Returns the same hosts and VMs with the limits of another rule library.
    public InfrastructureDesign withLimits(ProductLimits other) {
        return new InfrastructureDesign(
                scenario, architecture, values, topology, hosts, groups, vms, storage, conflicts, replication, other);
    }

    /// Returns whether the design enables dynamic processor compatibility mode, which needs a cluster on Windows
    /// Server 2025. A mode that is on already counts as the minimum feature set.
    public boolean enablesDynamicCompatibility() {
        return values.isProposed(ScenarioField.COMPATIBILITY_MODE)
                && topology.clustered()
                && hosts.stream()
                        .filter(DesignHost::runsProduction)
                        .allMatch(host -> host.windows().hasCommonFeatureSet());
    }

    /// Returns the type of the cluster's witness; empty without a cluster or without a witness.
    public Optional<Witness.Kind> witness() {
        return topology.clustered() && get(WITNESS) ? Optional.of(get(WITNESS_KIND)) : Optional.empty();
    }

    /// Returns the votes of the cluster; empty without one.
    public Optional<QuorumPlan> quorum() {
        int voters = hostIndexes(DesignHost::votes).size();
        return voters == 0
                ? Optional.empty()
                : Optional.of(QuorumPlan.of(voters, witness().isPresent(), get(WINDOWS)));
    }

    /// Returns how long the cluster leaves the VMs of an isolated node alone; zero before Windows Server 2016.
    public Duration resiliencyPeriod() {
        return get(WINDOWS).hasComputeResiliency()
                        && values.find(RESILIENCY_PERIOD).isPresent()
                ? get(RESILIENCY_PERIOD)
                : Duration.ZERO;
    }

    /// Returns the design with these values marked as given, where a required change sets exactly them.
    ///
    /// @param have what the user stated about the existing environment
    public InfrastructureDesign withChosen(Holdings target, Holdings have) {
        List<ScenarioField<?>> implied = List.copyOf(Stream.of(ScenarioField.SHARED_STORAGE, ScenarioField.SECOND_SITE)
                .filter(field ->
                        (values.isNo(field) || values.given().told(field) == Told.NO) && have.told(field) != Told.NO)
                .toList());
        List<ScenarioField<?>> chosen = ScenarioField.all().stream()
                .filter(field ->
                        values.isProposed(field) && values.stated().get(field).equals(target.get(field)))
                .toList();
        var marked =
                new DesignValues(values.given(), values.stated(), values.assumed(), values.read(), chosen, implied);
        return new InfrastructureDesign(
                scenario, architecture, marked, topology, hosts, groups, vms, storage, conflicts, replication, limits);
    }

    /// Returns whether the design counts on a SAN or file server that the scenario does not state.
    public boolean assumesArray() {
        StorageLayout.Kind kind = storage.kind();
        return (kind == StorageLayout.Kind.SAN || kind == StorageLayout.Kind.FILE_SHARE)
                && !values.isStated(ScenarioField.SHARED_STORAGE);
    }
}
