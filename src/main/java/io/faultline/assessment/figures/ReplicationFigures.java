package io.faultline.assessment.figures;

import static io.faultline.advisor.ScenarioField.COPIED_DISKS;
import static io.faultline.advisor.ScenarioField.INITIAL_REPLICATION_WINDOW;
import static io.faultline.advisor.ScenarioField.RECOVERY_POINTS;
import static io.faultline.advisor.ScenarioField.REPLICAS_SEEDED;
import static io.faultline.advisor.ScenarioField.REPLICATION_FREQUENCY;
import static io.faultline.advisor.ScenarioField.SHARED_VOLUMES;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;
import static io.faultline.advisor.ScenarioField.USABLE_CAPACITY;
import static io.faultline.advisor.ScenarioField.VM_STORAGE;

import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.AzureChurn;
import io.faultline.advisor.facts.InitialReplication;
import io.faultline.advisor.facts.LinkLoad;
import io.faultline.advisor.facts.ReplicationSetup;
import io.faultline.advisor.facts.VolumeReplication;
import io.faultline.assessment.check.CheckContext;
import io.faultline.assessment.check.ReplicationLink;
import io.faultline.assessment.check.Requirement;
import io.faultline.design.GroupFigure;
import io.faultline.design.ReplicaTarget;
import io.faultline.design.VmGroup;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.function.Predicate;

/// Calculates the load on each replication link, the initial copy and the replication log.
final class ReplicationFigures {

    private final CheckContext context;

    private ReplicationFigures(CheckContext context) {
        this.context = context;
    }

    static void addTo(DesignFigures figures) {
        new ReplicationFigures(figures.context).calculate(figures);
    }

    private void calculate(DesignFigures figures) {
        Predicate<Requirement> volumes = requirement -> requirement.uses(Technology.STORAGE_REPLICA)
                || (requirement.spansSites() && context.topology.stretched() && !context.topology.campus());
        boolean newVolumes = context.any(volumes) && context.values.given().told(COPIED_DISKS) != Told.YES;
        if (newVolumes) {
            figures.add(
                    new VolumeReplication(
                            context.values.stated().told(COPIED_DISKS),
                            context.values.stated().get(SHARED_VOLUMES).orElse(1),
                            context.values.stated().get(USABLE_CAPACITY).orElse(context.stated(VM_STORAGE))),
                    volumes);
        }
        for (ReplicaTarget target : ReplicaTarget.values()) {
            boolean wan = target == ReplicaTarget.SECONDARY_SITE;
            ReplicationLink.to(target, context.design, context.limits).ifPresent(link -> {
                // A stretch cluster may restart the VMs of a failed node at the other site.
                figures.add(
                        load(link, wan),
                        requirement -> wan
                                ? requirement.usesSecondSite()
                                        || (context.topology.stretched()
                                                && requirement.uses(Technology.FAILOVER_CLUSTERING))
                                : requirement.replicatesTo(target));
                figures.add(
                        initialCopy(link, target),
                        requirement ->
                                requirement.replicatesTo(target) || (wan && newVolumes && volumes.test(requirement)));
            });
        }
        if (context.design.replicatesVms()) {
            figures.add(setup(), Requirement::replicatesVms);
        }
        if (context.design.replicatesTo(ReplicaTarget.AZURE_REGION)) {
            addChurn(figures);
        }
    }

    private LinkLoad load(ReplicationLink link, boolean wan) {
        long speed = link.stated() ? Math.max(1, link.bitsPerSecond()) : 0;
        return new LinkLoad(
                link.name(),
                speed,
                link.writes().amount(),
                link.writes().amount() * Byte.SIZE,
                link.writes().complete(),
                link.minimum(),
                link.required(),
                supportedWrites(speed),
                wan && context.isSecondSiteProposed());
    }

    /// Returns the highest write rate that a link supports with headroom, rounded down.
    private long supportedWrites(long bitsPerSecond) {
        long usableBits = BigDecimal.valueOf(bitsPerSecond)
                .round(new MathContext(2, RoundingMode.FLOOR))
                .longValue();
        long bytes = usableBits / Byte.SIZE * 100 / (100 + context.limit(ProductLimit.LINK_HEADROOM_PERCENT));
        long step = bytes >= 1 << 20 ? (1 << 20) / 10 : 1 << 10;
        return bytes / step * step;
    }

    private InitialReplication initialCopy(ReplicationLink link, ReplicaTarget target) {
        Predicate<VmGroup> crossing = ReplicationLink.crossing(target, context.topology);
        long bytes = context.diskBytes(crossing);
        GroupFigure.Total writes = context.sustainedWrites(crossing);
        long spare = link.bitsPerSecond() / Byte.SIZE - writes.amount();
        long minutes = link.stated() && spare > 0 ? Math.ceilDiv(bytes, spare * 60) : 0;
        return new InitialReplication(
                link.name(),
                bytes,
                Math.min(Integer.MAX_VALUE, minutes * 60),
                minutes > 0 && writes.complete(),
                context.values
                        .stated()
                        .get(INITIAL_REPLICATION_WINDOW)
                        .orElse(context.limit(ProductLimit.INITIAL_REPLICATION_WINDOW))
                        .toSeconds(),
                context.values.isYes(REPLICAS_SEEDED),
                target == ReplicaTarget.AZURE_REGION);
    }

    private ReplicationSetup setup() {
        Duration frequency = context.values.get(REPLICATION_FREQUENCY);
        double longestWait =
                (double) LinkSizing.dataLoss(frequency, 0, 0, context.limits).toSeconds();
        double logPercent = context.design.vms().stream()
                .filter(vm -> context.design.group(vm).replicaTarget() != ReplicaTarget.NONE)
                .mapToDouble(vm ->
                        (double) vm.writeBytesPerSecond() * longestWait * 100 / (double) Math.max(1, vm.diskBytes()))
                .max()
                .orElse(0);
        long writes = context.design
                .writes(group -> group.replicaTarget() != ReplicaTarget.NONE)
                .amount();
        return new ReplicationSetup(
                frequency.toSeconds(),
                context.values.get(RECOVERY_POINTS),
                context.design.replicatesTo(ReplicaTarget.AZURE_REGION),
                logPercent,
                LinkSizing.requiredBitsPerSecond(writes, context.limits),
                context.values.get(STORAGE_NETWORK));
    }

    /// Premium storage has the higher limit, but not the shortest frequency.
    private void addChurn(DesignFigures figures) {
        boolean frequent = context.values
                        .get(REPLICATION_FREQUENCY)
                        .compareTo(context.limit(ProductLimit.REPLICA_DEFAULT_FREQUENCY))
                < 0;
        long limit = context.limit(frequent ? ProductLimit.AZURE_STANDARD_CHURN : ProductLimit.AZURE_PREMIUM_CHURN);
        long[] busiest = new long[context.design.groups().size()];
        context.design
                .vms()
                .forEach(vm -> busiest[vm.group()] = Math.max(busiest[vm.group()], vm.writeBytesPerSecond()));
        for (int index = 0; index < context.requirements.size(); index++) {
            VmGroup group = context.requirements.get(index).group();
            if (context.requirements.get(index).uses(Technology.AZURE_SITE_RECOVERY)) {
                figures.addFor(
                        index,
                        new AzureChurn(
                                context.design.hasActualVms()
                                        ? busiest[group.index()]
                                        : group.writes().amount() / group.vmCount(),
                                group.countStated() && group.writes().basis() == GroupFigure.Basis.STATED,
                                limit));
            }
        }
    }
}
