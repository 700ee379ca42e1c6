package io.faultline.planning.search;

import static io.faultline.advisor.ScenarioField.BALANCED_VOTES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CONCURRENT_VM_STARTS;
import static io.faultline.advisor.ScenarioField.DECISION;
import static io.faultline.advisor.ScenarioField.GUEST_BOOT;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.RESILIENCY;
import static io.faultline.advisor.ScenarioField.RESILIENCY_PERIOD;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_CAPACITY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_CORES;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SHARED_VOLUMES;
import static io.faultline.advisor.ScenarioField.SPARE_MEMORY_FOR_ONE_HOST;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.facts.CapacityCase;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.NewSiteHosts;
import io.faultline.planning.assessment.check.Remedies;
import io.faultline.planning.assessment.purchase.PurchaseOrder;
import io.faultline.planning.assessment.purchase.Purchases;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.InputBounds;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.Check;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Finds the cheapest combination of hosts and upgrades at one site.
///
/// With a fixed number of hosts, the memory, cores, drives and network each have a least sufficient size, which the
/// planner finds. So only that number is searched, upward until the hosts alone cost as much as the best plan.
final class HostCountSearch {

    /// How far the number of hosts may differ from that of the first plan.
    private static final int RANGE = 8;

    /// The values that are sized for a number of hosts, at each site.
    private static final List<ScenarioField<?>> PRIMARY_SIZES =
            List.of(HOSTS, HOST_MEMORY, HOST_CORES, CAPACITY_DRIVES, RESILIENCY, SHARED_VOLUMES, STORAGE_NETWORK);

    private static final List<ScenarioField<?>> SECONDARY_SIZES =
            List.of(SECOND_SITE_HOSTS, SECOND_SITE_HOST_MEMORY, SECOND_SITE_HOST_CORES);
    private static final List<ScenarioField<?>> DEPENDENT_SETTINGS =
            List.of(BALANCED_VOTES, CONCURRENT_VM_STARTS, GUEST_BOOT, DECISION, RESILIENCY_PERIOD);

    /// What makes the search at one site the same for two plans of a scenario.
    ///
    /// @param use how each workload uses the site
    record Site(
            boolean primary,
            StorageLayout.Kind storage,
            boolean stretched,
            List<?> use,
            List<Holdings> firstPurchases) {}

    private final DesignPlanner planner;
    private final DesignPlan first;
    private final DesignValues values;
    private final boolean primary;
    private final boolean stretched;
    private final ScenarioField<Integer> count;
    private final List<Change> kept;
    private final List<Change> resized;

    HostCountSearch(DesignPlanner planner, DesignPlan first, boolean primary) {

        this.planner = planner;
        this.first = first;
        this.primary = primary;
        values = first.design().values();
        stretched = first.design().topology().stretched();
        count = primary ? HOSTS : SECOND_SITE_HOSTS;
        kept = first.changes().stream()
                .filter(change -> !dependsOnCount(change))
                .toList();
        resized = first.changes().stream()
                .filter(change -> dependsOnCount(change) && !change.piece().isFree())
                .toList();
    }

    private boolean dependsOnCount(Change change) {
        Predicate<ScenarioField<?>> isTopic = field -> field.key().equals(change.topic());
        return DEPENDENT_SETTINGS.stream().anyMatch(isTopic)
                // The figures count a second application instance only until this change is made.
                || !change.replicatedWorkloads().isEmpty()
                || (primary && change.kind() == ChangeKind.STANDBY_HOST)
                || ((primary || stretched) && PRIMARY_SIZES.stream().anyMatch(isTopic))
                || ((!primary || stretched) && SECONDARY_SIZES.stream().anyMatch(isTopic));
    }

    /// Returns the cheapest plan.
    ///
    /// @param solved the best count for each site that was searched already; architectures often share a site
    DesignPlan cheapest(Map<Site, Integer> solved) {
        boolean newSite = !primary && values.isProposed(SECOND_SITE);
        if (resized.isEmpty()
                || !(newSite
                        ? !stretched && values.isStated(count)
                        : values.given().has(count))) {
            return first;
        }
        int owned = (int) InputBounds.of(values.given(), count).least();
        int planned = values.get(count);
        CheckContext base = new CheckContext(build(kept), first.context().limits);
        DesignPlan best = first;
        var site = new Site(
                primary,
                first.design().topology().storage(),
                stretched,
                first.design().groups().stream()
                        .map(group -> primary
                                ? Optional.ofNullable(group.technologies().get(Need.UNPLANNED_HOST_FAILURE))
                                : group.usesSecondSite())
                        .toList(),
                resized.stream().map(Change::values).toList());
        int fewest = solved.getOrDefault(site, Math.max(Math.max(1, owned), planned - RANGE));
        int limit = primary || stretched ? base.mostNodes() : base.limit(ProductLimit.CLUSTER_NODES);
        int most = solved.getOrDefault(site, Math.min(limit, planned + RANGE));
        for (int total = newSite ? Math.max(fewest, new NewSiteHosts(base).fewest()) : fewest; total <= most; total++) {
            List<Change> start = new ArrayList<>(kept);
            if (total > owned) {
                start.add(hosts(base, total));
            }
            if (!start.stream().allMatch(planner::permits) || !isCheaper(build(start), start, best)) {
                break;
            }
            if (planned > owned || total > owned) {
                DesignPlan trial = complete(start, total);
                if (isCheaper(trial.design(), trial.changes(), best)
                        && trial.isAsGoodAs(first)
                        && (!newSite || keepsHeadroom(trial))) {
                    best = trial.inPlaceOf(first);
                }
            }
        }
        if (best.design().get(count) == planned - RANGE && planned - RANGE > owned && !solved.containsKey(site)) {
            // The best count is the lowest that was tried.
            best = new HostCountSearch(planner, best, primary).cheapest(new HashMap<>());
        }
        solved.put(site, best.design().get(count));
        return best;
    }

    /// The hosts of a new site get headroom even if the policy requires none.
    private boolean keepsHeadroom(DesignPlan plan) {
        int headroom = planner.scenario().policy().newHardwareHeadroomPercent();
        return plan.facts().stream()
                .noneMatch(fact -> fact instanceof MemoryCapacity memory
                        && memory.situation() == CapacityCase.PRIMARY_SITE_DOWN
                        && memory.freePercent() < headroom);
    }

    /// Returns the change to a number of hosts, with the causes of the purchases that it competes with.
    private Change hosts(CheckContext base, int total) {
        Change hosts = Remedies.hosts(base, primary, total);
        ScenarioField<Boolean> enough = primary ? SPARE_MEMORY_FOR_ONE_HOST : SECOND_SITE_CAPACITY;
        // With all figures stated the rules check the memory, and an earlier "no" would only contradict them.
        if (base.values.isNo(enough)
                && values.isYes(enough)
                && base.values.isStated(primary ? HOST_MEMORY : SECOND_SITE_HOST_MEMORY)
                && base.design.totals().memory(_ -> true).complete()) {
            hosts = hosts.and(enough, true);
        }

        return hosts.withCauses(Check.firstOfEachRule(resized.stream().flatMap(change -> change.causes().stream())));
    }

    private DesignPlan complete(List<Change> start, int total) {
        Set<Need> served = EnumSet.noneOf(Need.class);
        resized.forEach(change -> served.addAll(first.needsByTopic().getOrDefault(change.topic(), Set.of())));
        Map<String, Set<Need>> needs = new HashMap<>(first.needsByTopic());
        needs.put(count.key(), served);
        return planner.resolve(
                first.design().architecture(),
                start,
                needs,
                change -> change.values().get(count).stream().allMatch(hosts -> hosts == total));
    }

    private InfrastructureDesign build(List<Change> changes) {
        return InfrastructureDesign.build(
                values.given(),
                Change.applyAll(planner.scenario(), changes),
                first.design().architecture(),
                first.context().limits);
    }

    private static boolean isCheaper(InfrastructureDesign design, List<Change> changes, DesignPlan than) {
        return PurchaseOrder.CHEAPEST_FIRST.compare(Purchases.of(design, changes), than.purchases()) < 0;
    }
}
