package io.faultline.planning.assessment.architecture;

import static io.faultline.advisor.ScenarioField.BACKUP_INTERVAL;
import static io.faultline.advisor.ScenarioField.BUY;
import static io.faultline.advisor.ScenarioField.COPIED_DISKS;
import static io.faultline.advisor.ScenarioField.DECISION;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.ONE_CLUSTER;
import static io.faultline.advisor.ScenarioField.RESTORE_HOSTS;
import static io.faultline.advisor.ScenarioField.RESTORE_RATE;
import static io.faultline.advisor.ScenarioField.RESTORE_TIME;
import static io.faultline.advisor.ScenarioField.ROUND_TRIP;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SHARED_STORAGE;

import io.faultline.advisor.ActualEnvironment.ClusterStorage;
import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Need;
import io.faultline.advisor.Piece;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.facts.ArchitectureFact.ArchitectureOption;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.Requirement;
import io.faultline.planning.design.ExistingPool;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.hardware.ArchitectureName;
import io.faultline.planning.result.verdict.Phrases;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/// Describes a candidate design for the architecture rules.
///
/// @param given the scenario as the user stated it, with the hardware that the design may replace
public record ArchitectureFigures(Scenario given, CheckContext context) {
    /// Returns the fact.
    ///
    /// @param confirmed whether the design is planned and has no open question
    public ArchitectureOption option(List<BillLine> purchases, boolean confirmed) {
        InfrastructureDesign design = context.design;
        Holdings have = given.have();
        StandardArchitecture type = ArchitectureName.of(design).type();
        List<StandardArchitecture> preferred = given.policy().preferredArchitectures();
        Predicate<Requirement> byReplica =
                requirement -> requirement.need() == Need.UNPLANNED_HOST_FAILURE && requirement.replicatesVms();
        Predicate<Requirement> byBackup = requirement -> requirement.uses(Technology.BACKUP);
        long backupRpo = strictest(byBackup, Demand::rpo);
        long untestedRto = have.has(RESTORE_TIME) || have.has(RESTORE_RATE) ? 0 : strictest(byBackup, Demand::rto);
        boolean paired = hasReplicas() && !HostReplacement.replacesHosts(given);
        return new ArchitectureOption(
                type,
                // An application that fails over by itself is a cluster too.
                context.topology.clustered() || context.any(Requirement::failsOverToLocalInstance),
                design.replicatesVms() || context.any(Requirement::usesSecondSite),
                !preferred.isEmpty() && !preferred.contains(type),
                givesUp(),
                Phrases.list(purchases.stream()
                        .map(BillLine::kind)
                        .sorted()
                        .map(ArchitectureFigures::category)
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .toList()),
                confirmed,
                context.topology.storage() == StorageLayout.Kind.SAN
                        && context.values.isYes(SHARED_STORAGE)
                        && have.sharedStorage() != Told.YES,
                context.any(Requirement::usesSecondSite),
                have.has(SECOND_SITE_HOSTS) && have.secondSite() != Told.NO ? Told.YES : have.secondSite(),
                design.technologies().contains(Technology.AZURE_SITE_RECOVERY),
                have.get(BUY).filter(pieces -> pieces.contains(Piece.AZURE)).isPresent() ? Told.YES : have.azure(),
                context.topology.stretched() && have.stretched() != Told.YES ? context.topology.nodes() : 0,
                have.answer(ROUND_TRIP)
                                .holds(time -> time.compareTo(context.limit(ProductLimit.SYNCHRONOUS_ROUND_TRIP)) >= 0)
                        == Told.YES,
                context.values.isProposed(DECISION) ? design.get(DECISION).toSeconds() : 0,
                paired ? 0 : vms(byReplica),
                design.hosts().size() == 2
                        && context.values.given().has(HOSTS)
                        && !context.values.isProposed(HOSTS)
                        && !context.values.isProposed(SECOND_SITE_HOSTS),
                strictest(byReplica, Demand::rpo),
                strictest(byReplica, Demand::rto),
                context.any(requirement -> requirement.need() == Need.PLANNED_HOST_MAINTENANCE
                        && requirement.demand().rto().holds(Duration::isPositive) != Told.YES),
                have.answer(BACKUP_INTERVAL).holds(interval -> interval.toSeconds() <= backupRpo) == Told.YES
                        ? 0
                        : backupRpo,
                untestedRto,
                untestedRto == 0 ? 0 : context.diskBytes(VmGroup::usesBackup) / untestedRto,
                have.told(RESTORE_HOSTS) == Told.YES
                        ? 0
                        : vms(byBackup.and(requirement -> requirement.need() == Need.UNPLANNED_HOST_FAILURE)));
    }

    /// Returns the shortest target in seconds; 0 if a selected requirement states none, or none is selected.
    private long strictest(Predicate<Requirement> selected, Function<Demand, Answer<Duration>> target) {
        return context.requirements.stream()
                .filter(selected)
                .mapToLong(requirement ->
                        target.apply(requirement.demand()) instanceof Answer.Known<Duration>(Duration time)
                                ? time.toSeconds()
                                : 0)
                .min()
                .orElse(0);
    }

    private int vms(Predicate<Requirement> selected) {
        return context.requirements.stream()
                .filter(selected)
                .mapToInt(requirement -> requirement.group().vmCount())
                .sum();
    }

    private boolean hasReplicas() {
        return given.actual().vms().stream()
                .anyMatch(vm -> vm.settings().replica().isPresent());
    }

    /// Returns the part of the existing architecture that the design no longer uses; empty if there is none.
    private String givesUp() {
        Holdings have = given.have();
        Set<Technology> used = context.design.technologies();
        boolean keepsHosts = !HostReplacement.replacesHosts(given);
        boolean protectsSite = context.any(requirement -> requirement.need() == Need.SITE_DISASTER);
        boolean hasPool =
                ExistingPool.isStatedAtAnySite(given) || given.actual().clusterStorage() == ClusterStorage.POOL;
        boolean clusterProtectsSite =
                context.any(requirement -> requirement.need() == Need.SITE_DISASTER && requirement.spansSites());
        if (have.stretched() == Told.YES && (!context.topology.stretched() || (protectsSite && !clusterProtectsSite))) {
            return "stretch cluster";
        }
        if (keepsHosts
                && have.told(ONE_CLUSTER) == Told.YES
                && !context.topology.clustered()
                && have.hosts().holds(hosts -> hosts == 1) != Told.YES) {
            return "cluster";
        }
        if (keepsHosts && hasPool && !context.isPooled()) {
            return "storage pool";
        }
        if (!hasPool
                && have.sharedStorage() == Told.YES
                && context.isPooled()
                && !used.contains(Technology.STORAGE_SPACES_DIRECT)) {
            return "shared storage";
        }
        if (protectsSite
                && have.told(COPIED_DISKS) == Told.YES
                && !used.contains(Technology.STORAGE_REPLICA)
                && !used.contains(Technology.STRETCHED_CLUSTER)) {
            return "volume replication";
        }
        return protectsSite && !used.contains(Technology.HYPER_V_REPLICA) && hasReplicas() ? "replicas" : "";
    }

    private static String category(PurchaseKind kind) {
        return switch (kind) {
            case SECOND_SITE -> "a second site";
            case AZURE_ADOPTION, AZURE_PROTECTION, AZURE_RESOURCES -> "Azure services";
            case HOST -> "hosts";
            case PROCESSOR -> "processors";
            case MEMORY -> "memory";
            case CAPACITY_DRIVE, CACHE_DRIVE, SHARED_STORAGE, STORAGE -> "storage";
            case NETWORK_ADAPTER, WAN_LINK -> "bandwidth";
            case DATACENTER_LICENSE, STANDARD_LICENSE, APPLICATION_INSTANCE -> "licenses";
            case BACKUP -> "off-site backup";
            case PROJECT -> "project work";
            case WITNESS, BOOT_DRIVE, SWITCH, CONVERSION_STORAGE, OWN -> "";
        };
    }
}
