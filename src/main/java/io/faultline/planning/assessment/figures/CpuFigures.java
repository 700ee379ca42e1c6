package io.faultline.planning.assessment.figures;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_CORE_RESERVE;
import static io.faultline.advisor.ScenarioField.PEAK_CPU_CORES;
import static io.faultline.advisor.ScenarioField.ROUND_TRIP;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_CORES;
import static io.faultline.advisor.ScenarioField.VCPUS;

import io.faultline.advisor.ActualEnvironment.ActualVm;
import io.faultline.advisor.ActualLayout.HostRole;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.CapacityCase;
import io.faultline.advisor.facts.CpuCapacity;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.Requirement;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.GroupFigure;
import io.faultline.planning.design.LogicalProcessors;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.design.workload.GroupWorkload;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Calculates the physical cores that remain after a failure, and the vCPUs and the load on them.
final class CpuFigures {

    private final CheckContext context;

    private CpuFigures(CheckContext context) {
        this.context = context;
    }

    static void addTo(DesignFigures figures) {
        new CpuFigures(figures.context).calculate(figures);
    }

    static CpuCapacity withAllHostsUp(CheckContext context) {
        return new CpuFigures(context).capacity(RemainingHosts.allUp(context));
    }

    static CpuCapacity withOneHostDown(CheckContext context) {
        return new CpuFigures(context).capacity(RemainingHosts.oneDown(context));
    }

    private void calculate(DesignFigures figures) {
        RemainingHosts.of(context).forEach(remaining -> figures.add(capacity(remaining), remaining.scope()));
        List<DesignHost> hosts = RemainingHosts.allUp(context).hosts();
        if (context.spareHosts() == 0 && hosts.size() > 1 && context.any(Requirement::failsOverToLocalInstance)) {
            var others = new RemainingHosts(
                    CapacityCase.APPLICATION_FAILOVER,
                    "With one host down",
                    hosts,
                    1,
                    group -> group.technologies().get(Need.UNPLANNED_HOST_FAILURE)
                            == Technology.APPLICATION_AVAILABILITY,
                    Requirement::failsOverToLocalInstance);
            figures.add(capacity(others), others.scope());
        }
        boolean asynchronous = context.values.find(ROUND_TRIP).stream()
                .anyMatch(time -> time.compareTo(context.limit(ProductLimit.SYNCHRONOUS_ROUND_TRIP)) >= 0);
        if (context.topology.stretched() && asynchronous && context.any(Requirement::needsSpareHost)) {
            addWithinSite(figures, true);
            addWithinSite(figures, false);
        }
    }

    /// With asynchronous replication, the VMs of a host can only move within its site. Without an inventory, each node
    /// runs an equal share.
    private void addWithinSite(DesignFigures figures, boolean primary) {
        RemainingHosts site = RemainingHosts.withinSite(context, primary);
        double share = context.design.hasActualVms()
                ? placedVcpus(host -> host.primarySite() == primary) / Math.max(1, placedVcpus(_ -> true))
                : (double) site.hosts().size() / context.topology.nodes();
        CpuCapacity capacity = capacity(site, share);
        if (share > 0 && capacity.cores() > 0) {
            figures.add(capacity, Requirement::needsSpareHost);
        }
    }

    private double placedVcpus(Predicate<DesignHost> hosts) {
        return context.design.vms().stream()
                .filter(vm -> hosts.test(context.design.hosts().get(vm.host())))
                .mapToDouble(vm -> Math.max(1, vm.settings().vcpus()))
                .sum();
    }

    private CpuCapacity capacity(RemainingHosts remaining) {
        return capacity(remaining, 1);
    }

    /// VMs whose vCPUs are not known have the lower bound of one each.
    ///
    /// @param share the part of the demand that these hosts carry
    private CpuCapacity capacity(RemainingHosts remaining, double share) {
        long cores =
                remaining.hosts().stream().allMatch(host -> cores(host) > 0) ? remaining.total(this::coresForVms) : 0;
        GroupFigure.Total own = context.design.totals().total(GroupWorkload::vcpus, remaining.groups());
        GroupFigure.Total busy = context.design.totals().total(GroupWorkload::busyCores, remaining.groups());
        boolean stated = own.complete();
        List<ActualVm> residents = remaining.residents(context);
        stated &= residents.stream().allMatch(vm -> vm.settings().vcpus() > 0);
        long vcpus = Math.round(share
                        * (double) context.grown(vcpus(remaining.groups()) + vcpus(remaining.duplicated(context))))
                + residents.stream()
                        .mapToLong(vm -> Math.max(1, vm.settings().vcpus()))
                        .sum();
        if (remaining.situation() == CapacityCase.APPLICATION_FAILOVER && cores > 0) {
            // The load moves to the other hosts, but the vCPUs of the failed host do not.
            vcpus = vcpus * cores / RemainingHosts.allUp(context).total(this::coresForVms);
        }
        long busyHundredths = Math.round(share * (double) context.grown(busy.figure()));
        if (busyHundredths > 0 && !residents.isEmpty()) {
            Optional<Integer> local = context.design.layout().second().values().get(PEAK_CPU_CORES);
            busyHundredths = local.isPresent() ? busyHundredths + 100L * local.get() : 0;
        }
        double load = cores == 0 ? 0 : (double) busyHundredths / (double) cores;
        boolean secondSite = remaining.situation() == CapacityCase.PRIMARY_SITE_DOWN
                || remaining.situation() == CapacityCase.WITHIN_SECOND_SITE;
        int unsizedHosts = cores == 0 ? remaining.statedCount(context) : 0;
        int loadLimit = Math.clamp(
                100L - context.policy().headroomPercent().orElse(0), 1, context.limit(ProductLimit.CPU_LOAD_PERCENT));
        long hostCores = cores == 0 ? 0 : remaining.largest(this::cores);
        int largestVm = LogicalProcessors.largestVm(context.design, remaining.groups())
                .map(vm -> vm.settings().vcpus())
                .filter(count -> hostCores > 0 && count > hostCores)
                .orElse(0);
        return new CpuCapacity(
                remaining.situation(),
                remaining.description(),
                cores,
                vcpus,
                stated,
                cores == 0 ? 0 : (double) vcpus / (double) cores,
                (double) busyHundredths / 100,
                load,
                100 - load,
                own.estimated() && cores > 0 ? (double) vcpus / (double) cores : 0,
                busy.estimated() ? load : 0,
                secondSite,
                stated ? 0 : (long) ((double) cores * context.vcpusPerCore()),
                busyHundredths > 0 ? 0 : cores * loadLimit / 100,
                stated ? coresPerHost((double) vcpus / context.vcpusPerCore(), unsizedHosts) : 0,
                coresPerHost((double) busyHundredths / loadLimit, unsizedHosts),
                unsizedHosts == 0 ? 0 : context.planning.hostCores(!secondSite),
                stated || cores == 0 || context.values.isStated(VCPUS)
                        ? 0
                        : context.grown(
                                context.planning.vms(remaining.groups()) * context.limit(ProductLimit.VM_VCPUS)),
                largestVm,
                largestVm == 0 ? 0 : hostCores * LogicalProcessors.PER_CORE);
    }

    private long vcpus(Predicate<VmGroup> groups) {
        GroupFigure.Total known = context.design.totals().total(GroupWorkload::vcpus, groups);
        if (known.complete()) {
            return known.amount();
        }
        Predicate<VmGroup> unknown =
                groups.and(group -> !group.workload().vcpus().isExact());
        long listed = context.design.vms().stream()
                .filter(vm -> vm.settings().vcpus() > 0 && unknown.test(context.design.group(vm)))
                .filter(vm -> !context.design.group(vm).workload().vcpus().isShare())
                .mapToLong(vm -> vm.settings().vcpus() - 1L)
                .sum();
        return known.amount() + context.statedVms(unknown) + listed;
    }

    /// Returns the cores that each host needs, including its reserve; 0 without a demand or without hosts.
    private long coresPerHost(double totalCores, int hosts) {
        return hosts == 0 || totalCores == 0
                ? 0
                : (long) Math.ceil(totalCores / hosts) + context.values.count(HOST_CORE_RESERVE);
    }

    /// Leaves at least one core, because 0 stands for an unknown number.
    private long coresForVms(DesignHost host) {
        return Math.max(1, cores(host) - context.values.count(HOST_CORE_RESERVE));
    }

    /// Returns 0 unless the cores and the number of such hosts are known. Nodes of one cluster match by default.
    private long cores(DesignHost host) {
        if (!context.values.isStated(host.primarySite() ? HOSTS : SECOND_SITE_HOSTS)) {
            return 0;
        }
        if (!host.primarySite()
                && (context.design.layout().hasRecoveryHosts()
                        || context.design.layout().host(host.name()).role() == HostRole.STAND_IN)) {
            return context.values.isStated(SECOND_SITE_HOST_CORES) ? host.cores() : 0;
        }
        boolean listed = context.design.scenario().actual().hasHostsAt(host.primarySite())
                && context.values.isStated(HOST_CORES);
        if (!host.primarySite() && !listed && context.values.isStated(SECOND_SITE_HOST_CORES)) {
            return context.values.get(SECOND_SITE_HOST_CORES);
        }
        return listed || (host.runsProduction() && context.values.isStated(HOST_CORES)) ? host.cores() : 0;
    }
}
