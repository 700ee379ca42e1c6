package io.faultline.planning.assessment.check;

import static io.faultline.advisor.ScenarioField.BETWEEN_SITES;
import static io.faultline.advisor.ScenarioField.REPLICATION_FREQUENCY;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;
import static io.faultline.advisor.ScenarioField.TO_AZURE;

import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.Piece;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.fabric.WindowsVersion;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.design.GroupFigure;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.Topology;
import io.faultline.planning.design.VendorUnits;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.design.replication.ReplicationLoad;
import io.faultline.planning.design.replication.ReplicationTraffic;
import io.faultline.planning.result.verdict.Change;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The link that replicated writes cross, and the load on it.
///
/// @param field    the scenario field that holds its speed
/// @param stated   false when the speed is assumed
/// @param writes   bytes per second that cross it
/// @param minimum  bits per second that the technology needs whatever the load
/// @param forPeak  bits per second for the known peak with headroom, and at least the minimum
/// @param averaged the load, if the link needs to carry only its average because a peak may build a backlog
public record ReplicationLink(
        ScenarioField<Long> field,
        String name,
        long bitsPerSecond,
        boolean stated,
        GroupFigure.Total writes,
        long minimum,
        long forPeak,
        Optional<ReplicationLoad> averaged) {

    private static final long SLOWEST_LINK = 1_000_000;

    /// Returns the link of a design to a target, if any VM is replicated there.
    public static Optional<ReplicationLink> to(
            ReplicaTarget target, InfrastructureDesign design, ProductLimits limits) {
        DesignValues values = design.values();
        Topology topology = design.topology();
        Predicate<VmGroup> crossing = ReplicationTraffic.crossing(target, topology);
        if (target == ReplicaTarget.NONE || design.groups().stream().noneMatch(crossing)) {
            return Optional.empty();
        }
        ScenarioField<Long> field = target == ReplicaTarget.SECONDARY_SITE
                ? BETWEEN_SITES
                : target == ReplicaTarget.AZURE_REGION ? TO_AZURE : STORAGE_NETWORK;
        String name = target == ReplicaTarget.SECONDARY_SITE
                ? "WAN link"
                : target == ReplicaTarget.AZURE_REGION ? "link to Azure" : "host network";
        long minimum = SLOWEST_LINK;
        if (target == ReplicaTarget.SECONDARY_SITE && topology.campus()) {
            minimum = limits.get(ProductLimit.S2D_MINIMUM_NETWORK);
        } else if (target == ReplicaTarget.SECONDARY_SITE
                && (topology.stretched() || design.technologies().contains(Technology.STORAGE_REPLICA))) {
            minimum = limits.get(ProductLimit.STORAGE_REPLICA_MINIMUM_LINK);
        }
        Predicate<VmGroup> sent = ReplicationTraffic.senders(target, design);
        GroupFigure.Total writes = design.totals().writes(sent);
        return Optional.of(new ReplicationLink(
                field,
                name,
                values.get(field),
                values.isStated(field) || (target == ReplicaTarget.AZURE_REGION && values.isStated(BETWEEN_SITES)),
                writes,
                minimum,
                Math.max(minimum, LinkSizing.withHeadroom(design.totals().leastWrites(sent), limits)),
                design.replication().load(target).filter(load -> load.traffic().toleratesBacklog())));
    }

    /// Returns the bits per second below which the link is too slow, whatever the RPO.
    public long least() {
        return averaged.map(load -> Math.max(minimum, load.sustainedBitsPerSecond()))
                .orElse(forPeak);
    }

    /// Returns the bits per second that replication needs: for the peak, or else for the average and every RPO.
    public long required() {
        return averaged.map(load -> Math.max(minimum, load.requiredBitsPerSecond()))
                .orElse(forPeak);
    }

    /// Returns the highest write rate that a link supports with headroom, rounded down.
    public static long supportedWrites(long bitsPerSecond, ProductLimits limits) {
        long bytes = bitsPerSecond / Byte.SIZE * 100 / (100 + limits.get(ProductLimit.LINK_HEADROOM_PERCENT));
        long step = bytes >= 1 << 20 ? (1 << 20) / 10 : 1 << 10;
        return bytes / step * step;
    }

    /// Returns whether the links of a design, stated or assumed, carry what the VMs of another design write.
    public static boolean carryWritesOf(InfrastructureDesign other, InfrastructureDesign design, ProductLimits limits) {
        for (ReplicaTarget target : ReplicaTarget.values()) {
            long load = other.groups().stream()
                    .filter(ReplicationTraffic.crossing(target, other.topology()))
                    .mapToLong(group -> group.writes().amount())
                    .sum();
            Optional<ReplicationLink> link = to(target, design, limits);
            if (link.isPresent()
                    && !(link.get().stated
                            && link.get().averaged.isPresent()
                            && link.get().writes.complete())
                    && link.get().bitsPerSecond < LinkSizing.withHeadroom(load, limits)) {
                return false;
            }
        }
        return true;
    }

    /// Returns whether the speed is stated, and the peak or the average writes.
    public boolean isKnown() {
        return stated && (writes.complete() || averaged.isPresent());
    }

    /// Returns whether the link is fast enough.
    public Told carries() {
        if (stated && bitsPerSecond < required()) {
            return Told.NO;
        }
        return stated && writes.complete() ? Told.YES : Told.UNKNOWN;
    }

    /// Returns the bits per second that are required if the writes grow like the VMs. A backlog is calculated at the
    /// shortest frequency unless one is stated, since a setting costs less than bandwidth.
    public long requiredAfterGrowth(CheckContext context) {
        return averaged.map(load -> load.requiredAfterGrowth(context.values.stated(), sizingFrequency(context)))
                .orElseGet(() -> LinkSizing.withHeadroom(context.grown(writes.amount()), context.limits));
    }

    /// Returns the bits per second that are required after growth if the design keeps its frequencies.
    public long requiredAfterGrowthAsConfigured(CheckContext context) {
        return averaged.map(load -> load.requiredAfterGrowth(context.values.stated()))
                .orElseGet(() -> requiredAfterGrowth(context));
    }

    /// Returns the frequency that [#requiredAfterGrowth] assumes: the stated one, unless it misses an RPO on any link.
    /// Windows Server 2012 has only the default one.
    public static Duration sizingFrequency(CheckContext context) {
        ProductLimit<Duration> shortest = context.values.get(ScenarioField.WINDOWS) == WindowsVersion.WS2012
                ? ProductLimit.REPLICA_DEFAULT_FREQUENCY
                : ProductLimit.REPLICA_SHORTEST_FREQUENCY;
        return context.values
                .given()
                .get(REPLICATION_FREQUENCY)
                .filter(stated -> context.design.replication().loads().values().stream()
                        .allMatch(load -> load.canMeetTargetsAt(stated)))
                .orElseGet(() -> context.limit(shortest));
    }

    /// Returns whether the link is fast enough after growth at the [#sizingFrequency], but not as configured.
    public boolean needsSizingFrequency(CheckContext context) {
        return requiredAfterGrowthAsConfigured(context) > bitsPerSecond
                && requiredAfterGrowth(context) <= bitsPerSecond;
    }

    /// Returns the changes that make the link at least this fast. A WAN link gets growth and a speed that is sold.
    public List<Change> upgrade(long speed, CheckContext context) {
        if (field.equals(STORAGE_NETWORK)) {
            return Remedies.hostNetwork(speed);
        }
        Piece piece = field.equals(BETWEEN_SITES) && context.isSecondSiteProposed() ? Piece.SECOND_SITE : Piece.LINE;
        long sold = VendorUnits.linkSpeed(Math.max(speed, requiredAfterGrowth(context)));
        boolean shortPeaks = !context.values.isStated(ScenarioField.PEAK_DURATION)
                && averaged.filter(load -> !load.isMeasured()
                                && load.traffic().peakKnown()
                                && load.traffic().peak() * Byte.SIZE > sold)
                        .isPresent();
        String text = "Provide a " + name + " of " + LinkSizing.format(sold)
                + (shortPeaks
                        ? " if write peaks are short, and otherwise "
                                + LinkSizing.format(VendorUnits.linkSpeed(forPeak))
                        : "");
        return List.of(Change.of(piece, text, field, sold));
    }
}
