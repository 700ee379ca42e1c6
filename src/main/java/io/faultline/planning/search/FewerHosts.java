package io.faultline.planning.search;

import io.faultline.advisor.ActualEnvironment.ActualHost;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.planning.assessment.purchase.SurplusHosts;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.bill.PurchaseNote;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.ChangeSite;
import io.faultline.planning.result.verdict.ChangeSubject;
import io.faultline.planning.search.remedy.Bisection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/// Tries a plan on only some of the hosts that it reuses, because each of them needs licenses.
final class FewerHosts {
    private static final List<Boolean> PRIMARY_SITE = List.of(true);

    private FewerHosts() {}

    /// Returns a cluster of at most half of the ESXi hosts, if every check ends as well as on all of them.
    static Optional<DesignPlan> find(DesignPlan plan) {
        InfrastructureDesign design = plan.design();
        if (plan.order().isPresent()
                || plan.unmet() > 0
                || !design.layout().esxi()
                || !design.topology().clustered()
                || design.topology().stretched()
                || plan.context().isPooled()
                || design.technologies().contains(Technology.APPLICATION_AVAILABILITY)
                || !design.scenario().actual().hasHostsAt(true)
                || design.values().isProposed(ScenarioField.HOST_MEMORY)) {
            return Optional.empty();
        }
        return surplus(plan).sufficientAt(true).stream()
                .filter(count -> 2 * count <= design.topology().primaryHosts())
                .mapToObj(count -> reduce(plan, PRIMARY_SITE, count))
                .filter(other -> other.isAsGoodAs(plan))
                .findFirst();
    }

    /// Returns what a plan would save with only the hosts that it needs. A stretch cluster keeps equal sites, and a
    /// second site keeps hosts that run VMs of their own.
    static List<PurchaseNote> savings(DesignPlan plan) {
        InfrastructureDesign design = plan.design();
        if (design.isCurrent() || design.technologies().isEmpty()) {
            return List.of();
        }
        Stream<List<Boolean>> sites = design.topology().stretched()
                ? Stream.of(
                        design.values().isStated(ScenarioField.SECOND_SITE_HOSTS) ? List.of(true, false) : PRIMARY_SITE)
                : design.layout().hasResidents() ? Stream.of(PRIMARY_SITE) : Stream.of(PRIMARY_SITE, List.of(false));
        return sites.flatMap(some ->
                        fewest(plan, some).flatMap(fewer -> surplus(plan).savingOn(surplus(fewer), some)).stream())
                .toList();
    }

    /// Starts at the estimate, which mostly suffices. The rules may ask for more hosts, such as for a pool's drives.
    private static Optional<DesignPlan> fewest(DesignPlan plan, List<Boolean> sites) {
        OptionalInt sufficient = surplus(plan).sufficientAt(sites.getFirst());
        if (sufficient.isEmpty() || hasUnconfirmedPool(plan)) {
            return Optional.empty();
        }
        int estimate = sufficient.getAsInt();
        int present =
                sites.stream().mapToInt(primary -> hostsAt(plan, primary)).min().orElseThrow();
        Map<Long, DesignPlan> tried = new HashMap<>();
        LongFunction<DesignPlan> trial =
                step -> tried.computeIfAbsent(step, _ -> reduce(plan, sites, estimate - 1 + (int) step));
        return Bisection.upTo(present - estimate, 1, step -> trial.apply(step).isAsGoodAs(plan)).stream()
                .mapToObj(trial)
                .findFirst();
    }

    /// A shortage or an open question would stay one on fewer hosts, and hide that they have too few drives.
    private static boolean hasUnconfirmedPool(DesignPlan plan) {
        return plan.context().isPooled()
                && plan.checks().stream()
                        .anyMatch(check -> check.isUnresolved() && check.topic() == DesignTopic.STORAGE);
    }

    private static SurplusHosts surplus(DesignPlan plan) {
        return new SurplusHosts(plan.context(), plan.changes());
    }

    private static int hostsAt(DesignPlan plan, boolean primary) {
        return primary
                ? plan.context().topology.primaryHosts()
                : plan.context().topology.secondaryHosts();
    }

    /// Returns the plan on the hosts with the most memory at some sites. A smaller pool must keep its headroom.
    private static DesignPlan reduce(DesignPlan plan, List<Boolean> sites, int count) {
        Scenario built = plan.design().scenario();
        List<ActualHost> kept = new ArrayList<>(built.actual().hosts());
        Holdings counts = Holdings.UNKNOWN;
        for (boolean primary : sites) {
            built.actual().hosts().stream()
                    .filter(host -> host.primarySite() == primary)
                    .sorted(Comparator.comparingLong(
                                    (ActualHost host) -> host.memoryBytes().or(0L))
                            .reversed())
                    .skip(count)
                    .forEach(kept::remove);
            counts = counts.with(primary ? ScenarioField.HOSTS : ScenarioField.SECOND_SITE_HOSTS, count);
        }
        if (plan.context().isPooled()) {
            built = built.withPolicy(built.policy().withHeadroom(built.policy().newHardwareHeadroomPercent()));
        }
        var change = new Change(
                Piece.SETTING,
                "Use and license only " + count + " of the " + hostsAt(plan, sites.getFirst()) + " hosts",
                List.of(),
                new ChangeSubject(ChangeKind.HOST_MODEL, ChangeSite.PRIMARY, ScenarioField.HOSTS.key()),
                counts,
                List.of());
        return plan.with(change, built.withActual(built.actual().withHosts(kept)));
    }
}
