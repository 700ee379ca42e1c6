package io.faultline.planning.assessment.check;

import static io.faultline.advisor.ScenarioField.SECOND_SITE;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Need;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.design.GroupFigure;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.PlanningValues;
import io.faultline.planning.design.StorageDemand;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.Topology;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.design.workload.GroupWorkload;
import io.faultline.planning.result.verdict.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The design under review, with its requirements and the limits that it is calculated with.
public final class CheckContext {

    public final InfrastructureDesign design;
    public final DesignValues values;
    public final Topology topology;
    public final ProductLimits limits;
    public final PlanningValues planning;
    public final List<Requirement> requirements = new ArrayList<>();
    private final OrganizationPolicy policy;

    public CheckContext(InfrastructureDesign design, ProductLimits limits) {
        this.design = design;
        this.values = design.values();
        this.topology = design.topology();
        this.limits = limits;
        policy = design.scenario().enforcedPolicy();
        planning = new PlanningValues(design, limits);
        for (VmGroup group : design.groups()) {
            for (Demand demand : group.demands()) {
                Technology technology = group.technologies().get(demand.need());
                if (technology != null) {
                    requirements.add(new Requirement(group, demand, technology));
                }
            }
        }
    }

    public boolean any(Predicate<Requirement> scope) {
        return requirements.stream().anyMatch(scope);
    }

    public <T> T limit(ProductLimit<T> limit) {
        return limits.get(limit);
    }

    /// Returns whether the second site is itself a required change, so that its size is proposed and not asked for.
    public boolean isSecondSiteProposed() {
        return values.isProposed(SECOND_SITE);
    }

    /// Returns the same architecture built with one other value.
    public <T> InfrastructureDesign rebuild(ScenarioField<T> field, T value) {
        return rebuild(design.scenario().withChanges(Holdings.UNKNOWN.with(field, value)));
    }

    /// Returns the same architecture after one more change.
    public CheckContext after(Change change) {
        return new CheckContext(rebuild(Change.applyAll(design.scenario(), List.of(change))), limits);
    }

    private InfrastructureDesign rebuild(Scenario changed) {
        return InfrastructureDesign.build(values.given(), changed, design.architecture(), limits);
    }

    public OrganizationPolicy policy() {
        return policy;
    }

    /// Returns the most vCPUs per core: as the policy says, or else the planning ratio.
    public double vcpusPerCore() {
        return vcpusPerCore(policy(), limits);
    }

    public static double vcpusPerCore(OrganizationPolicy policy, ProductLimits limits) {
        return policy.vcpusPerCore()
                .orElse(limits.get(ProductLimit.VCPUS_PER_CORE).doubleValue());
    }

    public boolean isPooled() {
        return topology.storage() == StorageLayout.Kind.POOL;
    }

    /// Returns the most nodes that the cluster can have.
    public int mostNodes() {
        return limit(isPooled() ? ProductLimit.S2D_MAXIMUM_NODES : ProductLimit.CLUSTER_NODES);
    }

    /// Returns a stated size or rate; 0 if it is not stated.
    public long stated(ScenarioField<Long> field) {
        return values.bounds(field).figure();
    }

    /// Returns how many hosts may be down at once: as the policy says, or one if a requirement needs a spare host.
    public int spareHosts() {
        return policySpareHosts().orElse(any(Requirement::needsSpareHost) ? 1 : 0);
    }

    /// Returns the spare hosts that the policy demands; empty if it only repeats what the requirements demand, whether
    /// or not the design meets them.
    public Optional<Integer> policySpareHosts() {
        return policy().spareHosts()
                .filter(count -> count != 1 || !(any(Requirement::needsSpareHost) || leavesHostsUncovered()));
    }

    private boolean leavesHostsUncovered() {
        return design.groups().stream()
                .anyMatch(group -> group.demands().stream()
                        .map(Demand::need)
                        .filter(need -> need == Need.PLANNED_HOST_MAINTENANCE || need == Need.UNPLANNED_HOST_FAILURE)
                        .anyMatch(need -> !group.technologies().containsKey(need)));
    }

    /// Returns an amount after the stated growth, rounded up.
    public long grown(long amount) {
        return values.stated().grown(amount);
    }

    /// Returns the size of the disks of some groups; 0 if it is not known.
    public long diskBytes(Predicate<VmGroup> selected) {
        return new StorageDemand(design).diskBytes(selected);
    }

    /// Returns the sustained write rate of some groups.
    public GroupFigure.Total sustainedWrites(Predicate<VmGroup> selected) {
        return new StorageDemand(design).sustainedWrites(selected);
    }

    /// Returns the number of VMs in some groups as far as it is known.
    public int statedVms(Predicate<VmGroup> selected) {
        return (int) design.totals().total(GroupWorkload::count, selected).amount();
    }

    /// Returns the vCPUs of some groups after growth; 0 if they are not known.
    public long grownVcpus(Predicate<VmGroup> selected) {
        return grown(design.totals().total(GroupWorkload::vcpus, selected).figure());
    }

    /// Returns the physical cores that some groups keep busy after growth; 0 if they are not known.
    public double grownBusyCores(Predicate<VmGroup> selected) {
        return (double) grown(design.totals()
                        .total(GroupWorkload::busyCores, selected)
                        .figure())
                / 100;
    }
}
