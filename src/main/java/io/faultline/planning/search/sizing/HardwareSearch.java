package io.faultline.planning.search.sizing;

import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.CAPACITY_MEDIA;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.HOST_SOCKETS;
import static io.faultline.advisor.ScenarioField.NEW_HOSTS;
import static io.faultline.advisor.ScenarioField.RESILIENCY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_CORES;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_STORAGE;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Piece;
import io.faultline.advisor.ProcessorName;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.planning.assessment.architecture.HostReplacement;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.NewSiteHosts;
import io.faultline.planning.assessment.check.Remedies;
import io.faultline.planning.design.InputBounds;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.Topology;
import io.faultline.planning.design.VmGroup;
import io.faultline.spaces.Resiliency;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the fewest hosts that pass the design rules, and the smallest parts for them. It starts at the calculated
/// lower
/// bound, and searches only if the rules ask for more.
public final class HardwareSearch {
    /// With more VMs, a new cluster gets a third host, because two would leave half of the hardware idle.
    private static final int MOST_VMS_ON_TWO_HOSTS = 40;

    private static final SizeOptions<Long> REPLICA_STORAGE = SizeOptions.secondSiteStorage();

    private final HardwareTrial trial;
    private final Holdings have;
    private final Holdings fixed;
    private final Holdings present;
    private final boolean keeps;
    private final CheckContext context;

    public HardwareSearch(HardwareTrial trial) {
        this.trial = trial;
        context = trial.context;
        have = trial.baseline.owned().have();
        present = HardwareOrder.presentModel(trial.baseline.owned());
        keeps = trial.baseline.target().is(Strategy.KEEP);
        Holdings stated = trial.baseline.target().values();
        fixed = keeps || stated.has(HOSTS)
                ? stated.with(HOSTS, (int) Math.max(
                        InputBounds.of(stated, HOSTS).least(),
                        InputBounds.of(have, HOSTS).least()))
                : stated;
    }

    /// Returns whether the target leaves neither the number of hosts nor their size open.
    public boolean isFixed() {
        return fixed.has(HOSTS)
                && parts(0, true).stream().allMatch(part -> part.field().equals(STORAGE_NETWORK));
    }

    /// Returns the smallest hardware that suffices, or the most hosts if none does.
    ///
    /// @param bounds exact host counts, and upper limits for the sizes of parts
    public HardwareOrder size(Holdings bounds) {
        Holdings hardware = sizeSite(bounds.overriddenBy(fixed), true);
        if (trial.ordersDrives() && fixed.get(HOSTS).equals(Optional.of(2)) && !trial.suffices(hardware, true)) {
            // Drives that are too small for nested resiliency may still hold two copies.
            Holdings plain =
                    sizeSite(bounds.with(RESILIENCY, Resiliency.TWO_WAY_MIRROR).overriddenBy(fixed), true);
            hardware = trial.suffices(plain, true) ? plain : hardware;
        }
        if (trial.ordersSecondSite() && !trial.mirrorsSites()) {
            Holdings model = present.overriddenBy(hardware);
            Holdings likePrimary = Holdings.UNKNOWN
                    .with(SECOND_SITE_HOST_MEMORY, model.answer(HOST_MEMORY))
                    .with(SECOND_SITE_HOST_CORES, model.answer(HOST_CORES));
            hardware = sizeSite(fixed.has(SECOND_SITE_HOSTS) ? hardware : likePrimary.overriddenBy(hardware), false);
        }
        return trial.order(hardware);
    }

    /// Returns the bounds for hosts like the existing ones.
    public Holdings presentModel() {
        return present;
    }

    /// Returns more hosts of a smaller size for a cluster, but at most twice as many.
    public Optional<HardwareOrder> withSmallerHosts(HardwareOrder order) {
        return smallerThan(order).stream()
                .filter(_ -> order.clustered())
                .map(this::size)
                .filter(other -> other.hosts() > order.hosts() && other.hosts() <= 2 * order.hosts())
                .filter(HardwareOrder::suffices)
                .findFirst();
    }

    /// Returns whether the number of hosts is the smallest sensible one, although the rules might accept fewer.
    public boolean hasHostsByConvention(HardwareOrder order) {
        return trial.replaces() && order.hosts() == fewestHosts() && (order.hosts() > 2 || trial.mirrorsSites());
    }

    /// Returns the bounds that each make one part a size smaller, memory first; none if the count is fixed.
    private List<Holdings> smallerThan(HardwareOrder order) {
        return parts(0, true).stream()
                .filter(part -> !fixed.has(HOSTS)
                        && List.of(HOST_MEMORY, HOST_CORES, CAPACITY_DRIVE_SIZE).contains(part.field()))
                .flatMap(part -> part.next(order.hardware(), -1).stream()
                        .map(
                                order.hardware()
                                        .only(field -> part.field().equals(CAPACITY_DRIVE_SIZE)
                                                && field.equals(CAPACITY_DRIVES))::overriddenBy))
                .toList();
    }

    /// Raises the open host counts as little as a test needs, such as an RTO that depends on the VMs per host.
    public Optional<HardwareOrder> withMoreHosts(HardwareOrder order, Predicate<HardwareOrder> accepted) {
        List<SizeOptions<Integer>> counts = Stream.of(HOSTS, SECOND_SITE_HOSTS)
                .filter(field -> !fixed.has(field)
                        && order.hardware().has(field)
                        && (field.equals(HOSTS) || !trial.mirrorsSites()))
                .map(field -> new SizeOptions<>(
                        field,
                        IntStream.rangeClosed(order.hardware().get(field).orElseThrow(), mostHosts())
                                .boxed()
                                .toList(),
                        mostHosts()))
                .toList();
        Holdings bounds = fill(Holdings.UNKNOWN, counts, true);
        if (counts.isEmpty() || !accepted.test(size(bounds))) {
            return Optional.empty();
        }
        for (SizeOptions<Integer> count : counts) {
            bounds = count.shrink(bounds, fewer -> accepted.test(size(fewer)));
        }
        // More hosts can be smaller ones, and a second site of that model may then need more for its headroom.
        HardwareOrder bounded = size(bounds);
        return Optional.of(size(bounds.without(SECOND_SITE_HOSTS)))
                .filter(open -> secondSiteHosts(open) > secondSiteHosts(bounded))
                .filter(accepted)
                .or(() -> Optional.of(bounded));
    }

    private static long secondSiteHosts(HardwareOrder order) {
        return InputBounds.of(order.hardware(), SECOND_SITE_HOSTS).least();
    }

    /// A site whose hosts are all new gets headroom, unless no number of hosts leaves it.
    private Holdings sizeSite(Holdings start, boolean primary) {
        ScenarioField<Integer> count = primary ? HOSTS : SECOND_SITE_HOSTS;
        boolean counted = start.has(count);
        int least =
                counted ? start.get(count).orElseThrow() : primary ? fewestHosts() : new NewSiteHosts(context).fewest();
        int most = counted ? least : mostHosts();
        boolean isNew = !primary || trial.replaces();
        for (boolean withHeadroom : isNew && !counted ? List.of(true, false) : List.of(isNew)) {
            var site = new SiteDemand(trial, primary, withHeadroom);
            for (boolean usual : List.of(true, false)) {
                Holdings model = fill(start, parts(0, primary), usual);
                // Not a bisection: some resiliency types allow only a few servers.
                for (int hosts = least; hosts <= most; hosts++) {
                    Holdings largest = model.with(count, hosts);
                    if (site.mayFit(largest)) {
                        Holdings smallest = lowerBound(largest, site);
                        if (trial.exceedsOneCluster()
                                || site.shortages(smallest).isEmpty()) {
                            return smallest;
                        }
                        if (site.shortages(largest).isEmpty()) {
                            return shrink(largest, site);
                        }
                    }
                }
            }
        }
        var site = new SiteDemand(trial, primary, isNew);
        Holdings largest = fill(keeps ? start : present.overriddenBy(start), parts(0, primary), false)
                .with(count, most);
        return counted || site.mayFit(largest) ? shrink(largest, site) : lowerBound(largest, site);
    }

    private Holdings lowerBound(Holdings largest, SiteDemand site) {
        Holdings hardware = largest;
        for (SizeOptions<?> part : parts(trial.poolServers(largest), site.primary)) {
            hardware = site.lowerBound(hardware, part);
        }
        return hardware;
    }

    /// Makes each open part as small as it can be without causing a further shortage.
    private Holdings shrink(Holdings largest, SiteDemand site) {
        Holdings hardware = largest;
        Set<Piece> unavoidable = site.shortages(largest);
        for (SizeOptions<?> part : parts(trial.poolServers(largest), site.primary)) {
            if (!unavoidable.contains(Remedies.purchaseFor(part.field()))) {
                hardware = part.shrink(
                        hardware,
                        site.lowerBound(hardware, part),
                        smaller -> unavoidable.containsAll(site.shortages(smaller)));
            }
        }
        return hardware;
    }

    /// Returns the parts that are neither fixed nor owned, and for which the demand is known.
    private List<SizeOptions<?>> parts(int hosts, boolean primary) {
        List<SizeOptions<?>> parts = new ArrayList<>();
        boolean memoryKnown = trial.outline.totals().memory(_ -> true).complete();
        boolean isNew = !primary || trial.replaces();
        Holdings least = isNew ? Holdings.UNKNOWN : present;
        if (isNew ? memoryKnown : !keeps && present.has(HOST_MEMORY)) {
            parts.add(SizeOptions.memory(primary ? HOST_MEMORY : SECOND_SITE_HOST_MEMORY)
                    .from(least));
        }
        if (isNew || (!keeps && present.has(HOST_CORES))) {
            parts.add(cores(primary ? HOST_CORES : SECOND_SITE_HOST_CORES, least));
        }
        if (primary && trial.ordersDrives() && HostReplacement.hasStorageDemand(have)) {
            parts.add(SizeOptions.driveSizes(trial.order(fixed.with(HOSTS, fewestHosts()))
                    .hardware()
                    .get(CAPACITY_MEDIA)
                    .orElseThrow()));
            parts.add(SizeOptions.driveCounts(context.limit(ProductLimit.S2D_MINIMUM_CAPACITY_DRIVES)));
        }
        if (primary && isNew) {
            parts.add(SizeOptions.network(context.isPooled() ? hosts : 0));
        }
        if (!primary
                && context.diskBytes(VmGroup::usesSecondSite) > 0
                && !have.has(SECOND_SITE_STORAGE)
                && !context.topology.stretched()) {
            parts.add(REPLICA_STORAGE);
        }
        parts.removeIf(part -> fixed.has(part.field()));
        return parts;
    }

    /// A processor whose name states its cores leaves only the number of sockets open, and only in a standalone host.
    private SizeOptions<Integer> cores(ScenarioField<Integer> field, Holdings least) {
        boolean clustered = context.topology.clustered();
        Optional<ProcessorName> named = fixed.get(NEW_HOSTS);
        int possible = named.map(ProcessorName::mostSockets).orElse(2);
        int most = fixed.has(HOST_SOCKETS) ? fixed.get(HOST_SOCKETS).orElseThrow() : possible;
        boolean filled = clustered || fixed.has(HOST_SOCKETS) || most == 1;
        return named.flatMap(ProcessorName::cores)
                .map(each -> SizeOptions.namedCores(field, each, filled ? most : 1, most))
                .orElseGet(() ->
                        (filled ? SizeOptions.cores(field, most) : SizeOptions.standaloneCores(field)).from(least));
    }

    private static Holdings fill(Holdings start, List<? extends SizeOptions<?>> parts, boolean usual) {
        Holdings hardware = start;
        for (SizeOptions<?> part : parts) {
            hardware = part.fill(hardware, usual);
        }
        return hardware;
    }

    private int fewestHosts() {
        Topology topology = context.topology;
        boolean local = topology.clustered() && !topology.stretched();
        if (!trial.replaces()) {
            return Math.max(have.get(HOSTS).orElseThrow(), local ? 2 : 1);
        }
        boolean onlyTwo = fixed.get(RESILIENCY).filter(Resiliency::isNested).isPresent()
                || (!context.policy().resiliencyTypes().isEmpty()
                        && context.policy().resiliencyTypes().stream().allMatch(Resiliency::isNested));
        if (local && !onlyTwo && context.statedVms(_ -> true) > MOST_VMS_ON_TWO_HOSTS) {
            return 3;
        }
        return (topology.clustered() && !(topology.campus() && onlyTwo))
                        || trial.outline.replicatesTo(ReplicaTarget.LOCAL_HOST)
                ? 2
                : 1;
    }

    private int mostHosts() {

        return Math.max(fewestHosts(), context.topology.stretched() ? context.mostNodes() / 2 : context.mostNodes());
    }
}
