package io.faultline.planning.search;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.ROUND_TRIP;

import io.faultline.advisor.ActualEnvironment.ClusterStorage;
import io.faultline.advisor.Advice;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Line;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.design.ExistingPool;
import io.faultline.planning.design.GroupOutline;
import io.faultline.planning.design.PlanningValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lists the combinations of technologies that are worth sizing for a scenario. Only a technology that the rules name
/// as an answer to a need is tried for it.
final class ArchitectureCandidates {

    private static final List<Technology> SITE_TECHNOLOGIES = List.of(
            Technology.HYPER_V_REPLICA,
            Technology.AZURE_SITE_RECOVERY,
            Technology.STRETCHED_CLUSTER,
            Technology.CAMPUS_CLUSTER,
            Technology.STORAGE_REPLICA,
            Technology.APPLICATION_AVAILABILITY,
            Technology.BACKUP);

    private final Advice advice;
    private final Holdings have;
    private final ProductLimits limits;
    private final List<GroupOutline> groups;
    private final List<Need> wanted;

    ArchitectureCandidates(Advice advice, ProductLimits limits) {
        this.advice = advice;
        this.limits = limits;
        have = advice.scenario().have();
        groups = GroupOutline.of(advice.scenario());
        wanted = advice.scenario().together().wanted();
    }

    List<Architecture> list() {
        List<Map<Need, Technology>> ways = List.of(Map.of());
        for (Need need : wanted) {
            ways = ways.stream().flatMap(way -> extend(way, need)).toList();
        }
        List<Architecture> all = new ArrayList<>();
        Map<Architecture.WorkloadNeed, Technology> byBackup = backupExceptions();
        for (Map<Need, Technology> way : ways) {
            for (boolean pooled : storageOptions(way)) {
                Architecture architecture = new Architecture(way, pooled);
                all.add(architecture);
                if (suitsPlannedFailover(way)) {
                    Map<Need, Technology> withOutage = new EnumMap<>(way);
                    withOutage.put(Need.PLANNED_HOST_MAINTENANCE, Technology.HYPER_V_REPLICA);
                    all.add(new Architecture(withOutage, pooled));
                }
                if (way.containsKey(Need.NO_EXTERNAL_SAN)
                        && needsSharedVolumes(way)
                        && have.sharedStorage() != Told.NO) {
                    // If no pool is possible, the existing storage may still serve the other requirements.
                    all.add(new Architecture(way, false).without(Need.NO_EXTERNAL_SAN));
                }
                if (!byBackup.isEmpty() && way.get(Need.SITE_DISASTER) != Technology.BACKUP) {
                    all.add(architecture.withExceptions(byBackup));
                }
            }
        }
        return all;
    }

    /// Returns Site Recovery alone. With one host, a failed host is recovered in the same way as a failed site.
    Optional<Architecture> azureForBothFailures() {
        Technology azure = Technology.AZURE_SITE_RECOVERY;
        return Optional.of(
                        new Architecture(Map.of(Need.UNPLANNED_HOST_FAILURE, azure, Need.SITE_DISASTER, azure), false))
                .filter(_ -> wanted.equals(List.of(Need.UNPLANNED_HOST_FAILURE, Need.SITE_DISASTER))
                        && have.azure() != Told.NO
                        && answers(azure, Need.SITE_DISASTER));
    }

    /// Returns the combinations for an architecture that the user named, whether or not a rule suggests them.
    Stream<Architecture> named(StandardArchitecture type) {
        Technology siteFailure = switch (type) {
            case STANDALONE, SHARED_STORAGE_CLUSTER, S2D_CLUSTER -> Technology.BACKUP;
            case REPLICA_PAIR, CLUSTER_WITH_REPLICA -> Technology.HYPER_V_REPLICA;
            case SITE_RECOVERY -> Technology.AZURE_SITE_RECOVERY;
            case APPLICATION_REPLICATION -> Technology.APPLICATION_AVAILABILITY;
            case CAMPUS_CLUSTER -> Technology.CAMPUS_CLUSTER;
            case STORAGE_REPLICA -> Technology.STORAGE_REPLICA;
            case STRETCH_CLUSTER -> Technology.STRETCHED_CLUSTER;
        };
        if (siteFailure == Technology.APPLICATION_AVAILABILITY) {
            return Stream.empty(); // listed already if the applications can replicate themselves
        }
        boolean standalone = type == StandardArchitecture.STANDALONE || type == StandardArchitecture.REPLICA_PAIR;
        Map<Need, Technology> way = new EnumMap<>(Need.class);
        for (Need need : wanted) {
            way.put(
                    need,
                    need == Need.SITE_DISASTER || (standalone && need == Need.UNPLANNED_HOST_FAILURE)
                            ? siteFailure
                            : technologies(need, way).getFirst());
        }
        if (standalone || type == StandardArchitecture.SHARED_STORAGE_CLUSTER) {
            return Stream.of(new Architecture(way, false).without(Need.NO_EXTERNAL_SAN));
        }
        return (type == StandardArchitecture.S2D_CLUSTER ? List.of(true) : storageOptions(way))
                .stream().map(pooled -> new Architecture(way, pooled));
    }

    /// A VM cannot live-migrate to the host of its replica, so two hosts that replicate to each other are patched
    /// with a planned failover. A design rule judges whether its outage is acceptable.
    private boolean suitsPlannedFailover(Map<Need, Technology> way) {
        return way.containsKey(Need.PLANNED_HOST_MAINTENANCE)
                && way.get(Need.UNPLANNED_HOST_FAILURE) == Technology.HYPER_V_REPLICA
                && way.getOrDefault(Need.SITE_DISASTER, Technology.BACKUP) == Technology.BACKUP
                && !way.containsKey(Need.PLANNED_SITE_MOVE)
                && !way.containsKey(Need.NO_EXTERNAL_SAN)
                && (have.hosts().holds(hosts -> hosts == 2) == Told.YES
                        || (!have.has(HOSTS) && advice.scenario().target().is(Strategy.REPLACE)))
                && groups.stream()
                        .allMatch(group ->
                                group.demand(Need.UNPLANNED_HOST_FAILURE).isPresent());
    }

    private Stream<Map<Need, Technology>> extend(Map<Need, Technology> way, Need need) {
        List<Technology> options = technologies(need, way).stream()
                .filter(technology -> isOffered(technology, need))
                .toList();
        if (options.isEmpty()) {
            return Stream.of(way);
        }
        return options.stream().map(technology -> {
            Map<Need, Technology> longer = new EnumMap<>(Need.class);
            longer.putAll(way);
            longer.put(need, technology);
            return longer;
        });
    }

    private List<Technology> technologies(Need need, Map<Need, Technology> chosen) {
        return switch (need) {
            case PLANNED_HOST_MAINTENANCE -> List.of(Technology.LIVE_MIGRATION);
            case NO_EXTERNAL_SAN -> List.of(Technology.STORAGE_SPACES_DIRECT);
            case STORAGE_MOVE_WITHOUT_DOWNTIME -> List.of(Technology.STORAGE_LIVE_MIGRATION);
            case UNPLANNED_HOST_FAILURE ->
                List.of(
                        Technology.FAILOVER_CLUSTERING,
                        Technology.HYPER_V_REPLICA,
                        Technology.APPLICATION_AVAILABILITY,
                        Technology.BACKUP);
            case SITE_DISASTER -> SITE_TECHNOLOGIES;
            case PLANNED_SITE_MOVE -> siteMoveTechnologies(chosen.get(Need.SITE_DISASTER));
        };
    }

    /// A planned move uses the replication that the design has for a site failure, if it has any.
    private List<Technology> siteMoveTechnologies(@Nullable Technology siteFailure) {
        if (siteFailure == Technology.STRETCHED_CLUSTER || siteFailure == Technology.CAMPUS_CLUSTER) {
            return List.of(Technology.LIVE_MIGRATION);
        }
        if (siteFailure == Technology.HYPER_V_REPLICA || siteFailure == Technology.STORAGE_REPLICA) {
            return List.of(siteFailure);
        }
        return have.stretched() == Told.YES
                ? List.of(Technology.LIVE_MIGRATION)
                : List.of(Technology.HYPER_V_REPLICA, Technology.STORAGE_REPLICA);
    }

    private boolean isOffered(Technology technology, Need need) {
        List<GroupOutline> affected =
                groups.stream().filter(group -> group.demand(need).isPresent()).toList();
        if (technology == Technology.LIVE_MIGRATION && need == Need.PLANNED_SITE_MOVE) {
            return true;
        }
        if (technology == Technology.STRETCHED_CLUSTER) {
            return answers(technology, need) || answers(Technology.FAILOVER_CLUSTERING, need);
        }
        if (technology == Technology.HYPER_V_REPLICA && need == Need.UNPLANNED_HOST_FAILURE) {
            // It stands in for a cluster only where the rules doubt that one can be built. The host that it adds to
            // a single-node cluster would join the pool.
            return answers(technology, need)
                    && have.stretched() != Told.YES
                    && ExistingPool.poolNodes(advice.scenario()) == 0
                    && (have.sharedStorage() == Told.NO
                            || !advice.option(Technology.FAILOVER_CLUSTERING).meets(need));
        }
        return answers(technology, need)
                && (technology != Technology.APPLICATION_AVAILABILITY
                        || affected.stream()
                                .allMatch(group -> group.workload().kind().copiesItself()))
                && (technology != Technology.BACKUP || affected.stream().allMatch(group -> hasBothTargets(group, need)))
                && (technology != Technology.CAMPUS_CLUSTER || isCampus());
    }

    private boolean answers(Technology technology, Need need) {
        return Stream.concat(advice.options().stream(), advice.further().stream())
                .filter(option -> option.technology() == technology)
                .flatMap(option -> option.cell(need).stream())
                .anyMatch(line -> line.kind() == Line.Kind.ANSWERS || line.kind() == Line.Kind.STANDS_IN);
    }

    private boolean isCampus() {
        return have.has(ROUND_TRIP)
                && advice.option(Technology.CAMPUS_CLUSTER).blockedBy().isEmpty();
    }

    /// Backup alone is proposed only to someone who has said how much may be lost and for how long.
    private static boolean hasBothTargets(GroupOutline group, Need need) {
        return group.demand(need)
                .filter(demand -> demand.rpo().isKnown() && demand.rto().isKnown())
                .isPresent();
    }

    /// Returns the workloads whose targets backup can meet, unless that is none or all of them.
    private Map<Architecture.WorkloadNeed, Technology> backupExceptions() {
        Need need = Need.SITE_DISASTER;
        Duration restore = PlanningValues.recoveryFromBackup(have, limits);
        Duration interval = limits.get(ProductLimit.SHORTEST_BACKUP_INTERVAL);
        Map<Architecture.WorkloadNeed, Technology> exceptions = new LinkedHashMap<>();
        int affected = 0;
        for (GroupOutline group : groups) {
            Optional<Demand> demand = group.demand(need);
            affected += demand.isPresent() ? 1 : 0;
            demand.filter(one -> one.rpo().or(Duration.ZERO).compareTo(interval) >= 0
                            && one.rto().or(Duration.ZERO).compareTo(restore) >= 0)
                    .ifPresent(
                            _ -> exceptions.put(new Architecture.WorkloadNeed(group.index(), need), Technology.BACKUP));
        }
        return exceptions.size() < affected && answers(Technology.BACKUP, need) ? exceptions : Map.of();
    }

    /// Returns whether to try the cluster on shared storage (false), on a pool (true), or both.
    private List<Boolean> storageOptions(Map<Need, Technology> way) {
        if (way.containsKey(Need.NO_EXTERNAL_SAN) || way.containsValue(Technology.CAMPUS_CLUSTER)) {
            return List.of(true);
        }
        if (advice.scenario().actual().clusterStorage() == ClusterStorage.POOL && needsSharedVolumes(way)) {
            return List.of(true, false);
        }
        boolean poolIsPlausible = have.sharedStorage() == Told.NO
                || ExistingPool.isStatedAtAnySite(advice.scenario())
                || advice.scenario()
                        .policy()
                        .forbiddenArchitectures()
                        .contains(StandardArchitecture.SHARED_STORAGE_CLUSTER)
                || (have.sharedStorage() == Told.UNKNOWN && have.localDrives() == Told.YES);
        return needsSharedVolumes(way) && poolIsPlausible ? List.of(false, true) : List.of(false);
    }

    private static boolean needsSharedVolumes(Map<Need, Technology> way) {
        return way.containsValue(Technology.FAILOVER_CLUSTERING)
                || way.containsValue(Technology.STRETCHED_CLUSTER)
                || way.get(Need.PLANNED_SITE_MOVE) == Technology.LIVE_MIGRATION;
    }
}
