package io.faultline.planning.assessment.figures;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.LARGEST_VM;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_CAPACITY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.VM_MEMORY;

import io.faultline.advisor.ActualEnvironment.ActualVm;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.Sizes;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.CapacityCase;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.HostSizes;
import io.faultline.planning.assessment.check.Requirement;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.GroupFigure;
import io.faultline.planning.design.HostMemoryReserve;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.PlanningValues;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.VmPlacement;
import java.util.List;
import java.util.stream.Stream;

/// Calculates the memory that remains after a failure, and places the VMs on it.
final class MemoryFigures {

    private final CheckContext context;

    private final InfrastructureDesign grown;

    private MemoryFigures(CheckContext context) {
        this.context = context;
        grown = VmPlacement.withGrowth(context.design);
    }

    static void addTo(DesignFigures figures) {
        new MemoryFigures(figures.context).calculate(figures);
    }

    static MemoryCapacity withAllHostsUp(CheckContext context) {
        return new MemoryFigures(context)
                .capacity(RemainingHosts.allUp(context), context.design.totals().memory(_ -> true));
    }

    static MemoryCapacity withOneHostDown(CheckContext context) {
        return new MemoryFigures(context)
                .capacity(
                        RemainingHosts.oneDown(context), context.design.totals().memory(_ -> true));
    }

    private void calculate(DesignFigures figures) {
        List<RemainingHosts> cases = RemainingHosts.of(context);
        RemainingHosts all = RemainingHosts.allUp(context);
        if (cases.getFirst().down() > 0 && unplaced(all) > 0) {
            cases.addFirst(all);
        }
        if (context.design.replicatesTo(ReplicaTarget.LOCAL_HOST)
                && context.design.technologies().contains(Technology.LIVE_MIGRATION)) {
            cases.add(new RemainingHosts(
                    CapacityCase.BESIDE_REPLICAS, "With one host drained", all.hosts(), 1, _ -> true, _ -> true));
        }
        cases.forEach(remaining -> figures.add(
                capacity(remaining, context.design.totals().memory(remaining.groups())), remaining.scope()));
        if (context.topology.stretched() && context.any(Requirement::needsSpareHost)) {
            Stream.of(true, false).forEach(primary -> figures.add(withinSite(primary), Requirement::needsSpareHost));
            if (!context.design.hasActualVms()) {
                var primary = new RemainingHosts(
                        CapacityCase.ALL_AT_PRIMARY_SITE,
                        "With all VMs at the primary site and one host down",
                        RemainingHosts.at(context, true),
                        1,
                        _ -> true,
                        Requirement::needsSpareHost);
                figures.add(capacity(primary, context.design.totals().memory(_ -> true)), primary.scope());
            }
        }
    }

    /// Without an inventory, each node runs an equal share. A site with one node has no memory left, whatever the sizes
    /// are.
    private MemoryCapacity withinSite(boolean primary) {
        List<DesignHost> hosts = RemainingHosts.at(context, primary);
        boolean complete = context.design.totals().memory(_ -> true).complete();
        long all =
                context.design.vms().stream().mapToLong(DesignVm::memoryBytes).sum();
        long used = !context.design.hasActualVms()
                ? all / context.topology.nodes() * hosts.size()
                : context.design.vms().stream()
                        .filter(vm -> context.design.hosts().get(vm.host()).primarySite() == primary)
                        .mapToLong(DesignVm::memoryBytes)
                        .sum();
        return capacity(
                RemainingHosts.withinSite(context, primary),
                new GroupFigure.Total(complete || hosts.size() == 1 ? used : 0, complete));
    }

    private MemoryCapacity capacity(RemainingHosts remaining, GroupFigure.Total memory) {
        boolean primary = remaining.hosts().getFirst().primarySite();
        long reserve = reserve(remaining);
        long available = remaining.total(host -> Math.max(
                0,
                host.memoryBytes()
                        - reserve
                        - context.design.layout().host(host.name()).residentBytes()));
        long residents = remaining.residents(context).stream()
                .mapToLong(ActualVm::memoryBytes)
                .sum();
        long secondInstances =
                context.design.totals().memory(remaining.duplicated(context)).amount();
        long required = context.grown(memory.amount() + secondInstances);
        long perHost = memory.complete() && !isSized(remaining) ? requiredPerHost(remaining, required) : 0;
        double margin = !memory.complete() && isSized(remaining) && !context.design.hasActualVms()
                ? PlanningValues.ratio(
                        available, context.grown(context.planning.memoryBytes(remaining.groups()) + secondInstances))
                : PlanningValues.ratio(context.planning.get(HOST_MEMORY, ProductLimit.HOST_MEMORY), perHost);
        return new MemoryCapacity(
                remaining.situation(),
                remaining.description(),
                new HostSizes(context.design, primary).describe()
                        + (residents > 0
                                ? ", less " + Sizes.precise(residents) + " for the second site's own VMs,"
                                : "")
                        + (primary && context.design.scenario().keepsHostFree() ? " with one kept free" : ""),
                vmSizes(required, memory, secondInstances),
                reserve,
                available,
                required,
                DesignFigures.freePercent(available, required),
                unplaced(remaining),
                (isSized(remaining)
                                && (residents == 0
                                        || context.design
                                                .layout()
                                                .second()
                                                .values()
                                                .has(VM_MEMORY)))
                        || remaining.hosts().size() == remaining.down(),
                memory.complete(),
                context.design.hasActualVms()
                        && !context.design.totals().memory(_ -> true).complete(),
                primary ? context.values.stated().spareMemoryForOneHost() : secondSiteSuffices(reserve),
                perHost,
                margin,
                isSized(true));
    }

    /// Returns a host size in whole GB on which any placement succeeds; 0 unless the hosts are counted and alike.
    private long requiredPerHost(RemainingHosts remaining, long requiredBytes) {
        int hosts = remaining.statedCount(context);
        if (hosts == 0 || context.design.hasActualVms()) {
            return 0;
        }
        long share = Math.min(requiredBytes, Math.ceilDiv(requiredBytes, hosts) + context.values.get(LARGEST_VM));
        return Math.ceilDiv(share + reserve(remaining), 1L << 30) << 30;
    }

    private long reserve(RemainingHosts remaining) {
        return HostMemoryReserve.bytes(
                context.values.stated(),
                context.isPooled() && remaining.hosts().getFirst().runsProduction(),
                context.limits);
    }

    /// Assumed sizes are ample for the loss of one host or site, so a shortage there is real. Beyond that they are not.
    private long unplaced(RemainingHosts remaining) {
        long reserve = reserve(remaining);
        if (context.design.isCurrent() && remaining.hosts().getFirst().runsProduction() && !isSized(remaining)) {
            return 0; // The current state assumes a likely size, not an ample one.
        }
        // Assumed hosts are sized for today's VMs.
        InfrastructureDesign placed = isSized(remaining) ? grown : context.design;
        boolean listed = context.design.scenario().actual().hasHostsAt(true);
        return switch (remaining.situation()) {
            case ALL_HOSTS_UP ->
                listed || context.values.isStated(HOST_MEMORY) ? VmPlacement.unplacedAsBuilt(placed, reserve) : 0;
            case SPARE_HOSTS_DOWN -> {
                boolean reliable = remaining.down() == 1
                        ? listed || isSized(true)
                        : isSized(remaining)
                                && context.design.totals().memory(_ -> true).complete();
                boolean allMove = context.topology.clustered()
                        || context.design.technologies().contains(Technology.LIVE_MIGRATION)
                        || context.policySpareHosts().isPresent();
                yield reliable
                        ? VmPlacement.unplacedAfterHostLoss(
                                placed,
                                remaining.down(),
                                vm -> allMove || context.design.group(vm).replicaTarget() == ReplicaTarget.LOCAL_HOST,
                                reserve)
                        : 0;
            }
            case PRIMARY_SITE_DOWN ->
                context.topology.stretched()
                        ? VmPlacement.unplacedAfterSiteLoss(placed, true, reserve)
                        : VmPlacement.unplacedAtSecondSite(
                                context.design,
                                placed.vms()
                                        .subList(
                                                context.design.vms().size(),
                                                placed.vms().size()),
                                reserve);
            case SECOND_SITE_DOWN -> VmPlacement.unplacedAfterSiteLoss(placed, false, reserve);
            case BESIDE_REPLICAS ->
                (long) placed.vms().size()
                        - VmPlacement.maintenanceHosts(placed).size();
            case WITHIN_PRIMARY_SITE, WITHIN_SECOND_SITE, ALL_AT_PRIMARY_SITE, APPLICATION_FAILOVER -> 0;
        };
    }

    private boolean isSized(RemainingHosts remaining) {
        return isSized(remaining.hosts().getFirst().primarySite())
                && isSized(remaining.hosts().getLast().primarySite());
    }

    private boolean isSized(boolean primarySite) {
        if (primarySite) {
            return context.values.isStated(HOSTS) && context.values.isStated(HOST_MEMORY);
        }
        boolean likePrimary = context.values.given().has(HOST_MEMORY)
                && context.topology.hasMatchingNodes(
                        context.values.given(), context.design.scenario().actual());
        return context.values.isStated(SECOND_SITE_HOSTS)
                && (context.values.isStated(SECOND_SITE_HOST_MEMORY) || likePrimary);
    }

    /// Nodes of one cluster usually match, so a new stretch cluster does not take larger ones for granted.
    private Told secondSiteSuffices(long reserve) {
        boolean needsLargerNodes = context.values.isYes(SECOND_SITE_CAPACITY)
                && context.topology.stretched()
                && context.values.isStated(HOST_MEMORY)
                && !isSized(false)
                && !context.design.scenario().actual().hasHostsAt(false)
                && VmPlacement.unplacedAfterSiteLoss(
                                context.rebuild(SECOND_SITE_HOST_MEMORY, context.values.get(HOST_MEMORY)),
                                true,
                                reserve)
                        > 0;
        return needsLargerNodes ? Told.UNKNOWN : context.values.stated().told(SECOND_SITE_CAPACITY);
    }

    private String vmSizes(long required, GroupFigure.Total memory, long secondInstances) {
        String largest = context.values
                .stated()
                .get(LARGEST_VM)
                .map(stated -> context.design.hasActualVms()
                        ? context.design.vms().stream()
                                .mapToLong(DesignVm::memoryBytes)
                                .max()
                                .orElse(stated)
                        : stated)
                .map(bytes ->
                        ", the largest with " + LARGEST_VM.type().formatter().apply(bytes))
                .orElse("");
        if (context.design.vms().stream().anyMatch(vm -> vm.restartBytes() > vm.memoryBytes())) {
            largest += ", some with more startup memory than is assigned now";
        }
        String growth = largest.isEmpty() ? " including growth" : " with growth as new VMs";
        return required == 0
                ? "VMs" + largest
                : (memory.complete() ? memory.estimated() ? "an estimated " : "" : "at least ")
                        + Sizes.precise(required) + " of VMs"
                        + (secondInstances > 0 ? " and second instances" : "")
                        + (required > memory.amount() + secondInstances ? growth : "") + largest;
    }
}
