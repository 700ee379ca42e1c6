package io.faultline.planning.search.remedy;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.LARGEST_VM;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_CAPACITY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_CORES;
import static io.faultline.advisor.ScenarioField.SPARE_MEMORY_FOR_ONE_HOST;
import static io.faultline.advisor.ScenarioField.STANDBY_HOST;

import io.faultline.advisor.Piece;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.HostSizes;
import io.faultline.planning.assessment.check.NewSiteHosts;
import io.faultline.planning.assessment.check.OrderableSizes;
import io.faultline.planning.assessment.check.Remedies;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.result.verdict.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/// Sizes additional hosts, memory and cores.
final class HostRemedies {

    private static final long TERABYTE = 1L << 40;
    private static final long LARGEST_HOST = 48L << 40;
    private static final long CORE_STEP = 8;
    private static final long MOST_CORES = 256;

    private final RemedyRequest request;
    private final CheckContext context;
    private final boolean primary;
    private final HostSizes site;

    HostRemedies(RemedyRequest request) {
        this.request = request;
        context = request.context();
        primary = request.isAboutPrimarySite();
        site = new HostSizes(context.design, primary);
    }

    Optional<Change> moreHosts() {

        int most = context.topology.clustered() && (primary || context.topology.stretched())
                ? present() + context.mostNodes() - context.topology.nodes()
                : context.limit(ProductLimit.CLUSTER_NODES);
        LongSummaryStatistics sizes = site.sizes(
                request.result().matched(MemoryCapacity.class).isPresent()
                        ? DesignHost::memoryBytes
                        : DesignHost::cores);
        // An added host is like the largest one, which is also the one that is down.
        double remaining = (double) sizes.getSum() / (double) sizes.getMax()
                - (primary && !context.topology.stretched() ? context.spareHosts() : 0);
        return request.leastNear(
                present() + (long) Math.ceil(remaining * (request.shortfall() - 1)),
                present(),
                most,
                total -> Remedies.hosts(context, primary, (int) total));
    }

    private boolean acceptsHosts() {
        return request.accepted().test(Remedies.hosts(context, primary, present() + 1));
    }

    private int present() {
        return primary ? context.topology.primaryHosts() : context.topology.secondaryHosts();
    }

    /// The hosts of an inventory and of a new site keep their processors.
    List<Change> moreCores() {

        ScenarioField<Integer> field = primary ? HOST_CORES : SECOND_SITE_HOST_CORES;
        Optional<Change> processors = context.values
                .stated()
                .get(field)
                .filter(_ -> !site.areListed())
                .filter(_ -> primary || !new NewSiteHosts(context).areProvided())
                .flatMap(now -> request.least(
                        now / CORE_STEP * CORE_STEP, CORE_STEP, MOST_CORES, cores -> site.equipWithCores((int) cores)));
        return request.cheapestFirst(
                Stream.concat(acceptsHosts() ? moreHosts().stream() : Stream.empty(), processors.stream())
                        .toList());
    }

    /// Prefers moving VMs to any purchase. Exceeds the orderable sizes only if nothing else
    /// helps.
    List<Change> moreMemory() {

        List<Change> changes = new ArrayList<>();
        NewSiteHosts newHosts = new NewSiteHosts(context);
        boolean restated = !primary && newHosts.areProvided();
        LongFunction<Change> resize = bytes -> restated ? newHosts.provide(present(), bytes) : site.upgrade(bytes);
        List<Long> larger = OrderableSizes.HOST_MEMORY.stream()
                .filter(size -> size > site.smallest() && (!restated || size <= newHosts.mostMemory()))
                .toList();
        List<Change> purchases = new ArrayList<>();
        double estimate = site.sizes(DesignHost::memoryBytes).getAverage() * request.shortfall();
        request.leastNear(
                        larger.stream()
                                .filter(size -> size.doubleValue() < estimate)
                                .count(),
                        -1,
                        larger.size() - 1L,
                        index -> resize.apply(larger.get((int) index)))
                .ifPresent(purchases::add);
        if (purchases.isEmpty() || acceptsHosts()) {
            moreHosts().ifPresent(purchases::add);
        }
        if (purchases.isEmpty()) {
            request.least(site.smallest() / TERABYTE * TERABYTE, TERABYTE, LARGEST_HOST, resize)
                    .ifPresent(purchases::add);
        }
        changes.addAll(request.cheapestFirst(purchases));
        Change standby = site.areListed() ? Change.FREE_HOST : Change.FREE_HOST.and(STANDBY_HOST, true);
        boolean hasLargeVm = context.topology.clustered()
                && !context.topology.stretched()
                && Stream.of(HOSTS, HOST_MEMORY, LARGEST_VM).allMatch(context.values::isStated);
        if (primary
                && (site.areListed() || hasLargeVm)
                && present() > 1
                && !context.values.isNo(STANDBY_HOST)
                && request.shortfall() == 1
                && request.isResolvedBy(standby)) {
            changes.addFirst(standby);
        }
        ScenarioField<Boolean> enough = primary ? SPARE_MEMORY_FOR_ONE_HOST : SECOND_SITE_CAPACITY;
        return context.values.isNo(enough)
                ? changes.stream().map(change -> change.and(enough, true)).toList()
                : changes;
    }

    /// Returns the changes for a shortage that the scenario states without figures.
    List<Change> spareMemory() {
        Change memory = Change.of(
                Piece.MEMORY,
                "Add memory until the VMs of any one host fit on the others",
                SPARE_MEMORY_FOR_ONE_HOST,
                true);
        return context.values.isStated(HOSTS) && context.topology.nodes() < context.mostNodes()
                ? List.of(
                        memory,
                        Remedies.hosts(context, true, context.topology.primaryHosts() + 1)
                                .and(SPARE_MEMORY_FOR_ONE_HOST, true))
                : List.of(memory);
    }

    Change balanceSites() {
        int total = context.topology.campus()
                ? Math.max(context.topology.primaryHosts(), context.topology.secondaryHosts())
                : context.limit(ProductLimit.S2D_MINIMUM_NODES);
        return Remedies.hosts(context, context.topology.primaryHosts() < total, total);
    }

    Change equipSecondSite() {
        Optional<Change> more = context.values.isStated(SECOND_SITE_HOSTS)
                        && request.result().matched(MemoryCapacity.class).isEmpty()
                ? moreHosts()
                : Optional.empty();
        if (more.isPresent()) {
            return more.get();
        }
        Piece piece = context.isSecondSiteProposed() ? Piece.SECOND_SITE : Piece.HOSTS;
        if (context.topology.secondaryHosts() == 0
                || !context.design
                        .totals()
                        .memory(group -> context.topology.stretched() || group.usesSecondSite())
                        .complete()) {
            return Change.of(
                    piece,
                    "Provide hosts at the second site with as much memory as the protected VMs have",
                    SECOND_SITE_CAPACITY,
                    true);
        }
        return new NewSiteHosts(context).smallest();
    }
}
