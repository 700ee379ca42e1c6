package io.faultline.planning.search.remedy;

import static io.faultline.advisor.ScenarioField.BACKUP_INTERVAL;
import static io.faultline.advisor.ScenarioField.BACKUP_LINK;
import static io.faultline.advisor.ScenarioField.BETWEEN_SITES;
import static io.faultline.advisor.ScenarioField.DECISION;
import static io.faultline.advisor.ScenarioField.RECOVERY_POINTS;
import static io.faultline.advisor.ScenarioField.RESTORE_HOSTS;
import static io.faultline.advisor.ScenarioField.RESTORE_TIME;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.WINDOWS;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.Piece;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Workload;
import io.faultline.advisor.facts.BackupTransfer;
import io.faultline.advisor.facts.MigrationLoad;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.fabric.WindowsVersion;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.ReplicationLink;
import io.faultline.planning.assessment.check.Requirement;
import io.faultline.planning.design.GroupFigure;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.VendorUnits;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.ChangeSite;
import io.faultline.planning.result.verdict.ChangeSubject;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.RestoreTest;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Sizes links, and the settings of replication and backup.
final class ProtectionRemedies {

    private static final List<Duration> BACKUP_INTERVALS =
            Stream.of(24, 12, 8, 4, 2, 1).map(Duration::ofHours).toList();

    private final RemedyRequest request;
    private final CheckContext context;

    ProtectionRemedies(RemedyRequest request) {
        this.request = request;
        context = request.context();
    }

    /// Starts at the calculated bandwidth and goes up through the speeds that are sold.
    List<Change> fasterLink() {
        RuleResult result = request.result();
        Optional<BackupTransfer> backup = result.matched(BackupTransfer.class);
        if (backup.isPresent()) {
            ScenarioField<Long> field = context.values.isStated(BACKUP_LINK) || !context.values.isStated(BETWEEN_SITES)
                    ? BACKUP_LINK
                    : BETWEEN_SITES;
            return leastSpeed(
                    context.grown(backup.get().requiredBitsPerSecond()),
                    speed -> Change.of(
                            Piece.LINE,
                            "Provide a " + backup.get().name() + " of " + LinkSizing.format(speed),
                            field,
                            speed));
        }
        ReplicaTarget target = request.affected().stream()
                .filter(Requirement::replicatesVms)
                .map(requirement -> requirement.group().replicaTarget())
                .findFirst()
                .orElse(ReplicaTarget.SECONDARY_SITE);
        ReplicationLink link =
                ReplicationLink.to(target, context.design, context.limits).orElse(null);
        if (link == null) {
            return List.of();
        }
        long required = Math.max(
                link.least(),
                result.matched(MigrationLoad.class)
                        .map(MigrationLoad::requiredBitsPerSecond)
                        .orElse(0L));
        return target == ReplicaTarget.LOCAL_HOST
                ? request.firstOf(link.upgrade(required, context))
                : leastSpeed(required, speed -> link.upgrade(speed, context).getFirst());
    }

    private List<Change> leastSpeed(long required, LongFunction<Change> change) {
        long step = 100_000;
        while (step <= required / 100) {
            step *= 10;
        }
        return request
                .least(
                        (Math.max(1, required) - 1) / step * step,
                        step,
                        Long.MAX_VALUE / 1_000,
                        speed -> change.apply(VendorUnits.linkSpeed(speed)))
                .stream()
                .toList();
    }

    /// Returns the replication frequencies that the design can use, the longest first.
    static List<Duration> frequencies(CheckContext context) {
        Duration usual = context.limit(ProductLimit.REPLICA_DEFAULT_FREQUENCY);
        Duration shortest = context.limit(ProductLimit.REPLICA_SHORTEST_FREQUENCY);
        if (context.values.get(WINDOWS) == WindowsVersion.WS2012) {
            return List.of(usual);
        }
        return context.design.replicatesTo(ReplicaTarget.AZURE_REGION)
                ? List.of(usual, shortest)
                : List.of(context.limit(ProductLimit.REPLICA_LONGEST_FREQUENCY), usual, shortest);
    }

    Change fewerRecoveryPoints() {
        int most = context.limit(
                context.values.get(WINDOWS) == WindowsVersion.WS2012
                        ? ProductLimit.REPLICA_RECOVERY_POINTS_2012
                        : ProductLimit.REPLICA_RECOVERY_POINTS);
        return Change.of(
                Piece.SETTING,
                "Keep " + most + " recovery points, and use backup for older ones",
                RECOVERY_POINTS,
                most);
    }

    /// Returns one change for all workloads that rely on a second instance.
    Change secondInstance() {
        Predicate<Requirement> scope = requirement -> requirement.uses(Technology.APPLICATION_AVAILABILITY)
                && !requirement.group().applicationReplicated();
        List<VmGroup> groups = context.requirements.stream()
                .filter(scope)
                .map(Requirement::group)
                .distinct()
                .toList();
        String names = Phrases.shortList(
                groups.stream().map(group -> group.name() + means(group.kind())).toList());
        boolean remote = context.any(scope.and(Requirement::usesSecondSite));
        String where = remote ? "at the second site" : "on another host";
        return new Change(
                Piece.SETTING,
                "Run a second instance " + where + " for " + names,
                List.of(),
                new ChangeSubject(
                        ChangeKind.SECOND_INSTANCE,
                        remote ? ChangeSite.SECOND : ChangeSite.PRIMARY,
                        "applicationReplication"),
                Holdings.UNKNOWN,
                groups.stream().map(VmGroup::index).toList());
    }

    private static String means(Workload.Kind kind) {
        return switch (kind) {
            case SQL_SERVER -> " (Always On availability group)";
            case EXCHANGE -> " (database availability group)";
            case DOMAIN_CONTROLLER -> " (additional domain controller)";
            case GUEST_CLUSTER -> " (guest cluster node with replicated storage)";
            case WEB -> " (load-balanced)";
            case FILE_SERVER, DESKTOPS, OTHER -> "";
        };
    }

    Change restoreHosts() {
        GroupFigure.Total memory = context.design.totals().memory(VmGroup::usesBackup);
        String vms =
                memory.complete() ? Phrases.size(context.grown(memory.amount())) + " of VM memory" : "the restored VMs";
        return Change.of(
                Piece.SETTING,
                "Arrange hosts at another location for " + vms + ", available within the restore time",
                RESTORE_HOSTS,
                true);
    }

    Change backupSchedule() {
        return backUpEvery(shortestTarget(Demand::rpo)
                .flatMap(rpo -> backupIntervals(rpo, context).findFirst())
                .orElse(BACKUP_INTERVALS.getFirst()));
    }

    List<Change> testRestore() {
        return context.values.find(RESTORE_TIME).stream()
                .map(usual -> shortestTarget(Demand::rto)
                        .map(rto -> Duration.ofHours(
                                rto.minus(context.values.get(DECISION)).toHours()))
                        .filter(left -> left.compareTo(usual) > 0 || includesDecision(usual, left))
                        .orElse(usual))
                .map(available -> Change.of(
                        Piece.SETTING,
                        "Run a test restore to verify that the VMs can be restored within "
                                + new RestoreTest(available, context.diskBytes(VmGroup::usesBackup)).limit()
                                + (context.values.isYes(SECOND_SITE) ? "" : ", including the time to obtain hardware"),
                        RESTORE_TIME,
                        available))
                .toList();
    }

    /// The day that is planned for obtaining hardware is a round figure, which can include the hour of the decision.
    private boolean includesDecision(Duration usual, Duration left) {
        return usual.equals(context.limit(ProductLimit.RESTORE_TO_NEW_HARDWARE))
                && left.plusHours(1).compareTo(usual) >= 0;
    }

    private Optional<Duration> shortestTarget(Function<Demand, Answer<Duration>> target) {
        return request.affected().stream()
                .flatMap(requirement -> target.apply(requirement.demand()).optional().stream())
                .min(Comparator.naturalOrder());
    }

    /// Returns the usual backup intervals within an RPO, the longest first.
    static Stream<Duration> backupIntervals(Duration rpo, CheckContext context) {
        return BACKUP_INTERVALS.stream()
                .filter(interval -> interval.compareTo(rpo) <= 0
                        && interval.compareTo(context.limit(ProductLimit.SHORTEST_BACKUP_INTERVAL)) >= 0);
    }

    static Change backUpEvery(Duration interval) {
        return Change.of(
                Piece.SETTING,
                "Back up the VMs to another location every " + Phrases.hours(interval),
                BACKUP_INTERVAL,
                interval);
    }
}
