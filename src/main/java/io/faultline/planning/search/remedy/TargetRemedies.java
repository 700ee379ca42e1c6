package io.faultline.planning.search.remedy;

import static io.faultline.advisor.ScenarioField.CONCURRENT_VM_STARTS;
import static io.faultline.advisor.ScenarioField.DECISION;
import static io.faultline.advisor.ScenarioField.GUEST_BOOT;
import static io.faultline.advisor.ScenarioField.REPLICATION_FREQUENCY;
import static io.faultline.advisor.ScenarioField.RESILIENCY_PERIOD;
import static io.faultline.advisor.ScenarioField.RESTORE_TIME;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;

import io.faultline.advisor.Piece;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Times;
import io.faultline.fabric.WindowsVersion;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.RecoveryEstimator;
import io.faultline.planning.assessment.check.Remedies;
import io.faultline.planning.assessment.check.ReplicationLink;
import io.faultline.planning.assessment.check.Requirement;
import io.faultline.planning.assessment.check.SiteLink;
import io.faultline.planning.design.replication.ReplicationLoad;
import io.faultline.planning.design.replication.TargetMargin;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.RecoveryEstimate;
import io.faultline.planning.result.verdict.RecoveryEstimate.Part;
import io.faultline.planning.result.verdict.RecoveryEstimate.Phase;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the setting or the link that closes the gap to an RPO or RTO.
final class TargetRemedies {

    private final RecoveryEstimator estimator;
    private final List<Duration> frequencies;

    private final RemedyRequest request;
    private final CheckContext context;

    TargetRemedies(RemedyRequest request) {
        this.request = request;
        context = request.context();
        estimator = request.estimator();
        frequencies = ProtectionRemedies.frequencies(context);
    }

    List<Change> lessDataLoss() {
        return request.affected().stream()
                .limit(1)
                .flatMap(requirement -> requirement.demand().rpo().optional().stream()
                        .flatMap(target -> forRpo(requirement, target).stream()))
                .toList();
    }

    private List<Change> forRpo(Requirement requirement, Duration target) {
        if (requirement.uses(Technology.BACKUP)) {
            return Stream.of(TargetMargin.aimFor(target), target)
                    .flatMap(limit -> ProtectionRemedies.backupIntervals(target, context)
                            .map(ProtectionRemedies::backUpEvery)
                            .filter(change -> new RecoveryEstimator(context.after(change))
                                            .estimate(requirement)
                                            .rpo()
                                            .compareTo(limit)
                                    <= 0))
                    .limit(1)
                    .toList();
        }
        if (!requirement.replicatesVms()) {
            return SiteLink.carries(requirement) ? new SiteLink(context).changesFor(target) : List.of();
        }
        Duration frequency = context.values.get(REPLICATION_FREQUENCY);
        List<Duration> shorter = frequencies.stream()
                .filter(other -> other.compareTo(frequency) < 0)
                .toList();
        if (!shorter.isEmpty()) {
            return List.of(Remedies.frequency(shorter.stream()
                    .filter(other ->
                            estimator.dataLossIfAll(requirement, other, true).compareTo(TargetMargin.aimFor(target))
                                    <= 0)
                    .findFirst()
                    .orElse(shorter.getLast())));
        }
        List<Change> changes = new ArrayList<>(linkForBacklog(requirement, frequency, target));
        if (frequency.compareTo(context.limit(ProductLimit.REPLICA_SHORTEST_FREQUENCY)) > 0) {
            changes.add(Remedies.upgrade(WindowsVersion.WS2025));
        }
        return changes.isEmpty() ? fasterLink(requirement, target.minus(frequency)) : changes;
    }

    /// Returns the slowest link that meets the RPO, if the present one falls behind in a peak.
    private List<Change> linkForBacklog(Requirement requirement, Duration frequency, Duration target) {
        return estimator.load(requirement).filter(ReplicationLoad::hasBacklog).stream()
                .flatMapToLong(load -> load.smallestLink(frequency, target).stream())
                .boxed()
                .flatMap(speed -> estimator.link(requirement).upgrade(speed, context).stream())
                .limit(1)
                .toList();
    }

    /// Returns the link on which the writes of one cycle arrive within the given time.
    private List<Change> fasterLink(Requirement requirement, Duration transfer) {
        Duration frequency = context.values.get(REPLICATION_FREQUENCY);
        ReplicationLink link = estimator.link(requirement);
        long writes = link.averaged()
                .map(load -> load.traffic().peak())
                .orElse(link.writes().amount());
        long speed = BigDecimal.valueOf(writes * Byte.SIZE)
                .multiply(BigDecimal.valueOf(frequency.toSeconds()))
                .divide(BigDecimal.valueOf(Math.max(1, transfer.toSeconds())), new MathContext(2, RoundingMode.CEILING))
                .min(BigDecimal.valueOf(Long.MAX_VALUE / 1_000))
                .longValue();
        return (speed > link.bitsPerSecond()
                        ? link.upgrade(speed, context)
                        : Remedies.hostNetwork(Math.max(speed, context.values.get(STORAGE_NETWORK))))
                .stream().limit(1).toList();
    }

    List<Change> lessDowntime() {
        return request.affected().stream()
                .limit(1)
                .flatMap(requirement ->
                        requirement.demand().rto().optional().flatMap(target -> forRto(requirement, target)).stream())
                .toList();
    }

    private Optional<Change> forRto(Requirement requirement, Duration target) {
        RecoveryEstimate estimate = estimator.estimate(requirement);
        Duration floor = shortestRto(requirement, estimate);
        if (floor.compareTo(target) > 0) {
            return estimate.phases().stream()
                    .flatMap(part -> purchase(requirement, part, floor.minus(target)).stream())
                    .findFirst();
        }
        // A rule may demand a wider margin. The planner then repeats the smallest step.
        Duration excess = Duration.ofMillis(
                Math.max(1, estimate.rto().minus(TargetMargin.aimFor(target)).toMillis()));
        return estimate.phases().stream()
                .filter(part -> shortest(requirement, part).compareTo(part.length()) < 0)
                .min(Comparator.comparing(part ->
                        part.phase() == Phase.VM_BOOT && !context.values.given().has(CONCURRENT_VM_STARTS)))
                .map(part -> part.phase() == Phase.VM_START_QUEUE
                        ? moreStarts(requirement, part.length().minus(excess))
                        : shorten(
                                part,
                                part.phase() == Phase.VM_BOOT
                                        ? excess.dividedBy(estimator.startBatches(requirement))
                                        : largestExcess(part.phase(), excess),
                                shortest(requirement, part)));
    }

    /// One setting serves every requirement that has its phase and can be met.
    private Duration largestExcess(Phase phase, Duration own) {
        Duration largest = own;
        for (Requirement other : context.requirements) {
            RecoveryEstimate estimate = estimator.estimate(other);
            Duration excess = other.demand()
                    .rto()
                    .optional()
                    .filter(target -> estimate.phases().stream().anyMatch(part -> part.phase() == phase)
                            && shortestRto(other, estimate).compareTo(target) <= 0)
                    .map(target -> estimate.rto().minus(TargetMargin.aimFor(target)))
                    .orElse(Duration.ZERO);
            largest = excess.compareTo(largest) > 0 ? excess : largest;
        }
        return largest;
    }

    private Duration shortestRto(Requirement requirement, RecoveryEstimate estimate) {
        return estimate.phases().stream()
                .map(part -> shortest(requirement, part))
                .reduce(Duration.ZERO, Duration::plus);
    }

    /// Settings can be shortened, and so can times that the scenario leaves open. A given boot or decision time cannot.
    private Duration shortest(Requirement requirement, Part part) {
        Duration possible = switch (part.phase()) {
            case RESILIENCY_WAIT -> Duration.ZERO;
            case FAILOVER_DECISION ->
                context.values.given().has(DECISION)
                        ? part.length()
                        : context.limit(ProductLimit.FASTEST_FAILOVER_DECISION);
            case VM_BOOT ->
                context.values.given().has(GUEST_BOOT) ? part.length() : context.limit(ProductLimit.FASTEST_GUEST_BOOT);
            case VM_START_QUEUE ->
                !context.values.given().has(CONCURRENT_VM_STARTS)
                        ? Duration.ZERO
                        : context.values.given().has(GUEST_BOOT)
                                ? part.length()
                                : context.limit(ProductLimit.FASTEST_GUEST_BOOT)
                                        .multipliedBy(estimator.startBatches(requirement) - 1L);
            case FINAL_REPLICATION ->
                estimator
                        .dataLossIfAll(requirement, frequencies.getLast(), false)
                        .minus(frequencies.getLast());
            case HEARTBEAT_TIMEOUT,
                    REPLICA_FAILOVER,
                    GUEST_SHUTDOWN,
                    AZURE_PROVISIONING,
                    BACKUP_RESTORE,
                    APPLICATION_FAILOVER -> part.length();
        };
        return possible.compareTo(part.length()) < 0 ? possible : part.length();
    }

    /// Returns what to buy so that one phase saves the time that no setting can.
    private Optional<Change> purchase(Requirement requirement, Part part, Duration excess) {
        Duration length = shortest(requirement, part);
        Duration permitted = length.minus(excess);
        if (part.phase() == Phase.BACKUP_RESTORE && part.assumed()) {
            return new ProtectionRemedies(request)
                    .testRestore().stream()
                            .filter(test -> test.values()
                                            .get(RESTORE_TIME)
                                            .orElseThrow()
                                            .compareTo(permitted)
                                    <= 0)
                            .findFirst();
        }
        if (part.phase() == Phase.VM_START_QUEUE && !permitted.isNegative()) {
            return moreHosts(
                    requirement, 1 + permitted.dividedBy(length.dividedBy(estimator.startBatches(requirement) - 1L)));
        }
        if (part.phase() == Phase.FINAL_REPLICATION
                && permitted.isPositive()
                && estimator.link(requirement).isKnown()) {
            return length.equals(part.length())
                    ? fasterLink(requirement, permitted).stream().findFirst()
                    : Optional.of(Remedies.frequency(frequencies.getLast()));
        }
        return Optional.empty();
    }

    /// Returns the fewest hosts that start the VMs in the given number of batches.
    private Optional<Change> moreHosts(Requirement requirement, long batches) {
        boolean primary = !requirement.usesSecondSite()
                || (context.topology.stretched()
                        && context.topology.primaryHosts() < context.topology.secondaryHosts());
        return RemedyRequest.least(
                primary ? context.topology.primaryHosts() : context.topology.secondaryHosts(),
                1,
                context.limit(ProductLimit.CLUSTER_NODES),
                total -> Remedies.hosts(context, primary, (int) total),
                change -> new RecoveryEstimator(context.after(change)).startBatches(requirement) <= batches);
    }

    private Change moreStarts(Requirement requirement, Duration permittedWait) {
        int batches = 1 + (int) Math.max(0, permittedWait.dividedBy(context.values.get(GUEST_BOOT)));
        int starts = Math.min(
                context.limit(ProductLimit.HOST_VMS), Math.ceilDiv(estimator.vmsPerHost(requirement), batches));
        return Change.of(
                Piece.SETTING,
                "Verify in a test failover that each host boots " + starts + " VMs at the same time",
                CONCURRENT_VM_STARTS,
                starts);
    }

    private Change shorten(Part part, Duration excess, Duration shortest) {
        long step = part.phase() == Phase.FAILOVER_DECISION ? 60 : part.phase() == Phase.VM_BOOT ? 5 : 10;
        long seconds = Math.floorDiv(part.length().minus(excess).toSeconds(), step) * step;
        Duration value = seconds < shortest.toSeconds() ? shortest : Duration.ofSeconds(seconds);
        if (part.phase() == Phase.RESILIENCY_WAIT) {
            return Change.of(
                    Piece.SETTING,
                    "Set ResiliencyDefaultPeriod to " + value.toSeconds() + " s",
                    RESILIENCY_PERIOD,
                    value);
        }
        if (part.phase() == Phase.FAILOVER_DECISION) {
            return Change.of(
                    Piece.SETTING,
                    "Detect the failure and start the failover manually within " + Times.words(value),
                    DECISION,
                    value);
        }
        return part.phase() == Phase.VM_BOOT
                ? Change.of(Piece.SETTING, "Verify that every VM boots within " + Times.words(value), GUEST_BOOT, value)
                : Remedies.frequency(frequencies.getLast());
    }
}
