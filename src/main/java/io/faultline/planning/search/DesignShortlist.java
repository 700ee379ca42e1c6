package io.faultline.planning.search;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.assessment.check.HostSizes;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.ArchitectureChoice;
import io.faultline.planning.result.ArchitectureChoice.Role;
import io.faultline.planning.result.DesignAim;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.DesignTitle;
import io.faultline.planning.result.hardware.ArchitectureName;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.sizing.HardwareOrder;
import io.faultline.planning.search.sizing.HardwareSearch;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Selects the designs that are assessed in full: the recommendation, another size of it, and the alternatives that are
/// best at something. Designs without open questions and the architectures that the user has added follow them, and
/// displace none, so that links and positions keep their designs.
final class DesignShortlist {
    private static final int MOST_DESIGNS = 3;

    private record Listed(DesignPlan plan, String name, String qualifier, Check reason, List<DesignAim> aims) {}

    private final DesignEvaluator evaluator;
    private final List<InfrastructureDesign> outlines;
    private final List<DesignPlan> plans;
    private final ArchitectureReasons reasons;
    private final List<Listed> listed = new ArrayList<>();

    /// Prepares the selection.
    ///
    /// @param outlines every architecture that was considered, before planning
    /// @param plans in the order of preference
    DesignShortlist(DesignEvaluator evaluator, List<InfrastructureDesign> outlines, List<DesignPlan> plans) {
        this.evaluator = evaluator;
        this.outlines = outlines;
        this.plans = plans;
        reasons = new ArchitectureReasons(evaluator, outlines, plans);
    }

    private void select() {
        DesignPlan first =
                plans.stream().filter(DesignPlan::isNamed).findFirst().orElse(plans.getFirst());
        listRecommendation(first);
        offer(plans.getFirst());
        if (listed.size() < MOST_DESIGNS) {
            findVariant(first).ifPresent(listed::add);
        }
        List<DesignPlan> winners = ordersHosts(first)
                ? List.of()
                : DesignAim.RANKED.stream()
                        .map(this::winner)
                        .filter(other -> reasons.isSensible(other, first))
                        .sorted(Comparator.comparing(other -> !other.changes().isEmpty()))
                        .toList();
        winners.forEach(this::offer);
        if (winners.size() < DesignAim.RANKED.size()) {
            plans.stream()
                    .filter(other ->
                            other.type() != first.type() && reasons.fits(other) && reasons.isSensible(other, first))
                    .findFirst()
                    .filter(other -> !ordersHosts(first)
                            || other.rank().unknown() <= first.rank().unknown())
                    .ifPresent(this::offer);
        }
    }

    /// Lists architectures that meet everything: one beside an Unknown first design, and as many as fill the cards
    /// that Unknown alternatives would otherwise get.
    private void addConfirmed() {
        DesignPlan first = listed.getFirst().plan();
        int open = isUnknown(first) ? 1 : 0;
        boolean openAlternative =
                listed.stream().map(Listed::plan).anyMatch(plan -> plan.type() != first.type() && isUnknown(plan));
        Set<StandardArchitecture> confirmed = listed.stream()
                .map(Listed::plan)
                .filter(DesignShortlist::meetsEverything)
                .map(DesignPlan::type)
                .collect(Collectors.toSet());
        int wanted = openAlternative ? MOST_DESIGNS - open : open;
        bestOfEachArchitecture()
                .filter(plan -> meetsEverything(plan) && !confirmed.contains(plan.type()))
                .limit(Math.max(0, wanted - confirmed.size()))
                .forEach(this::add);
    }

    private static boolean isUnknown(DesignPlan plan) {
        return plan.unmet() == 0 && plan.count(VerdictState.UNKNOWN) > 0;
    }

    static boolean meetsEverything(DesignPlan plan) {
        return plan.unmet() == 0 && plan.count(VerdictState.UNKNOWN) == 0;
    }

    private void addCompared() {
        for (StandardArchitecture type : evaluator.scenario().target().compared()) {
            if (!shownArchitectures().contains(type)) {
                bestOfEachArchitecture().filter(plan -> plan.type() == type).forEach(this::add);
            }
        }
    }

    /// Returns the plans that are offered for assessment, in the order of preference.
    private Stream<DesignPlan> bestOfEachArchitecture() {
        Set<StandardArchitecture> seen = EnumSet.noneOf(StandardArchitecture.class);
        return plans.stream().filter(plan -> seen.add(plan.type()) && reasons.fits(plan));
    }

    private Set<StandardArchitecture> shownArchitectures() {
        return listed.stream()
                .map(Listed::plan)
                .filter(plan -> plan.isNamed() || !plan.design().technologies().isEmpty())
                .map(plan -> plan.isNamed()
                        ? plan.type()
                        : ArchitectureName.of(plan.design()).type())
                .collect(Collectors.toSet());
    }

    private Role role(Listed entry) {
        DesignPlan plan = entry.plan();
        Listed first = listed.getFirst();
        if (entry.equals(first)) {
            return plan.isNamed() ? Role.OTHER : Role.RECOMMENDED;
        }
        if (plan.type() == first.plan().type() || !entry.qualifier().isEmpty()) {
            return Role.OTHER;
        }
        if (plan.equals(plans.getFirst()) && reasons.fits(plan)) {
            return Role.RECOMMENDED;
        }
        return evaluator.scenario().target().compared().contains(plan.type()) && reasons.fits(plan)
                ? Role.ADDED
                : Role.OTHER;
    }

    private void listRecommendation(DesignPlan first) {
        Optional<DesignPlan> fewer = FewerHosts.find(first);
        listed.add(new Listed(fewer.orElse(first), name(first), "", reasons.ofRecommendation(first), aims(first)));
        if (fewer.isPresent()) {
            listed.add(
                    variant(first, "all hosts", "It also works with all hosts, but each needs licenses.", List.of()));
        }
    }

    /// Returns the most useful other size of a plan. Only prices can decide between the two.
    private Optional<Listed> findVariant(DesignPlan original) {
        if (original.order().isEmpty()) {
            return otherPurchase(original);
        }
        HardwareOrder order = original.order().get();
        var search = new HardwareSearch(order.trial());
        if (original.unmet() > 0 || !original.design().conflicts().isEmpty()) {
            return Optional.empty();
        }
        Optional<HardwareOrder> matching = Optional.of(search.presentModel())
                .filter(_ -> order.baseline().target().is(Strategy.EXTEND))
                .map(search::size);
        return onOtherHardware(original, matching, "matching hosts", "", DesignAim.MATCHING_HOSTS)
                .or(() -> onOtherHardware(
                        original,
                        order.trial().withDatacenterAtSimilarCost(order),
                        "Datacenter edition",
                        " Datacenter costs about as much for this many VMs, and covers further ones."))
                .or(() -> onOtherHardware(
                        original, search.withSmallerHosts(order), "smaller hosts", "", DesignAim.SMALLER_HOSTS));
    }

    private Optional<Listed> onOtherHardware(
            DesignPlan original, Optional<HardwareOrder> order, String difference, String remark, DesignAim... aims) {
        HardwareOrder first = original.order().orElseThrow();
        return order.filter(other -> !other.hardware().equals(first.hardware()))
                .map(new HardwareSizer(evaluator, first.trial(), List.of())::judge)
                .filter(other -> other.unmet() == 0)
                .map(other -> variant(
                        other.from(original.outline()),
                        difference,
                        "It also works with " + hosts(other.design())
                                + (other.design().topology().stretched()
                                                && first.baseline().newSecondSite()
                                        ? " per site"
                                        : "")
                                + smallerPart(original.design(), other.design(), List.of(aims)) + "." + remark,
                        List.of(aims)));
    }

    /// Adds hosts instead of memory, or memory instead of hosts.
    private Optional<Listed> otherPurchase(DesignPlan original) {
        boolean addsMemory = sets(original, HOST_MEMORY);
        if (!addsMemory && !sets(original, HOSTS)) {
            return Optional.empty();
        }
        DesignPlanner planner = DesignPlanner.withinBudget(evaluator, evaluator.scenario());
        Architecture architecture = original.design().architecture();
        Predicate<Change> accepted = change -> !change.values().has(addsMemory ? HOST_MEMORY : HOSTS);
        DesignPlan other = planner.resolve(architecture, List.of(), Map.of(), accepted);
        List<Change> hosts = other.changes().stream()
                .filter(change -> change.values().has(HOSTS))
                .toList();
        if (!hosts.isEmpty()) {
            // Cores and drives may have been sized before the last host was added.
            other = planner.resolve(architecture, hosts, other.needsByTopic(), accepted);
        }
        if (!sets(other, addsMemory ? HOSTS : HOST_MEMORY) || !other.isAsGoodAs(original)) {
            return Optional.empty();
        }
        DesignPlan plan = PlanCompletion.withHeadroom(
                planner.withoutUnnecessaryChanges(other).inPlaceOf(original));
        String where = plan.design().topology().secondaryHosts() > 0 ? " at the primary site" : "";
        return Optional.of(variant(
                plan,
                addsMemory ? "more hosts" : "more memory",
                addsMemory
                        ? "It also works with " + plan.design().get(HOSTS) + " hosts and no memory upgrade" + where
                                + ", but hosts need licenses and switch ports."
                        : "It also works with " + Phrases.size(plan.design().get(HOST_MEMORY))
                                + " of memory per host and no further host" + where + ", if the slots allow it.",
                List.of()));
    }

    private static boolean sets(DesignPlan plan, ScenarioField<?> field) {
        return plan.changes().stream().anyMatch(change -> change.values().has(field));
    }

    private static String hosts(InfrastructureDesign design) {
        return design.values().isStated(HOST_MEMORY)
                ? new HostSizes(design, true).describe()
                : Plural.of(design.get(HOSTS), "host");
    }

    /// Says what is smaller about hosts that have as much memory as the original ones.
    private static String smallerPart(InfrastructureDesign first, InfrastructureDesign other, List<DesignAim> aims) {
        if (!aims.contains(DesignAim.SMALLER_HOSTS) || other.get(HOST_MEMORY) < first.get(HOST_MEMORY)) {
            return "";
        }
        int cores = other.hosts().getFirst().cores();
        int before = first.hosts().getFirst().cores();
        if (cores < before) {
            return ", each with " + cores + " cores instead of " + before;
        }
        var drive = other.values().find(ScenarioField.CAPACITY_DRIVE_SIZE);
        var driveBefore = first.values().find(ScenarioField.CAPACITY_DRIVE_SIZE);
        return drive.isPresent() && driveBefore.isPresent() && drive.get() < driveBefore.get()
                ? ", each with smaller drives"
                : "";
    }

    /// Lists another design of the same architecture, with a few words on the difference.
    private Listed variant(DesignPlan plan, String difference, String reason, List<DesignAim> aims) {
        return new Listed(
                plan, name(plan), ", " + difference, ArchitectureReasons.statement(CheckOutcome.PASSED, reason), aims);
    }

    private void offer(DesignPlan other) {
        if (listed.size() < MOST_DESIGNS) {
            add(other);
        }
    }

    private void add(DesignPlan other) {
        if (listed.stream().noneMatch(entry -> isSame(entry.plan(), other))) {
            List<DesignAim> aims = aims(other);
            boolean repeated = listed.stream()
                    .anyMatch(
                            entry -> entry.qualifier().isEmpty() && entry.name().equals(name(other)));
            listed.add(new Listed(
                    other,
                    name(other),
                    repeated && !aims.isEmpty() ? ", " + aims.getFirst().title().toLowerCase(Locale.ROOT) : "",
                    reasons.ofAlternative(other),
                    aims));
        }
    }

    private static boolean isSame(DesignPlan first, DesignPlan second) {
        return first.design().groups().equals(second.design().groups())
                && first.design().topology().equals(second.design().topology())
                && first.design()
                        .values()
                        .stated()
                        .equals(second.design().values().stated());
    }

    private String name(DesignPlan plan) {
        ArchitectureName built = ArchitectureName.of(plan.design());
        if (plan.isNamed() && built.type() != plan.type()) {
            return plan.type().title() + " (not possible)";
        }
        return plan.design().technologies().isEmpty() ? DesignTitle.of(plan.design()) : built.text();
    }

    private DesignPlan winner(DesignAim aim) {
        return Collections.min(plans, PlanRank.orderFor(aim));
    }

    private static boolean ordersHosts(DesignPlan plan) {
        return plan.order()
                .filter(order -> !order.baseline().target().is(Strategy.KEEP))
                .isPresent();
    }

    private List<DesignAim> aims(DesignPlan plan) {
        if (!ordersHosts(plan)) {
            return DesignAim.RANKED.stream()
                    .filter(aim -> isSame(winner(aim), plan))
                    .toList();
        }
        HardwareOrder order = plan.order().orElseThrow();
        var search = new HardwareSearch(order.trial());
        if (!listed.isEmpty()) {
            DesignPlan first = listed.getFirst().plan();
            if (plan.design().technologies().equals(first.design().technologies())) {
                return List.of(DesignAim.OTHER_STORAGE);
            }
            return isSame(winner(DesignAim.BEST_RECOVERY), plan) ? List.of(DesignAim.BEST_RECOVERY) : List.of();
        }
        if (search.isFixed() || !order.suffices()) {
            return List.of(DesignAim.AS_SPECIFIED);
        }
        if (evaluator.scenario().target().values().has(HOSTS)) {
            return List.of(DesignAim.SMALLEST_HOSTS);
        }
        boolean fewest = !search.hasHostsByConvention(order)
                && plans.stream()
                        .filter(reasons::fits)
                        .allMatch(other -> other.design().hosts().size()
                                >= plan.design().hosts().size());
        return fewest ? List.of(DesignAim.FEWEST_HOSTS) : List.of();
    }

    /// Returns the designs with their verdicts, the recommendation first.
    List<DesignResult> assess(AssessedOptions options) {
        select();
        addConfirmed();
        addCompared();
        List<Architecture> architectures =
                outlines.stream().map(InfrastructureDesign::architecture).toList();
        List<DesignPlan> tried = plans.stream()
                .sorted(Comparator.comparingInt(
                        plan -> architectures.indexOf(plan.outline().architecture())))
                .toList();
        List<DesignResult> designs = new ArrayList<>();
        for (Listed entry : listed) {
            DesignPlan plan = entry.plan();
            Scenario given = plan.order().map(HardwareOrder::scenario).orElse(evaluator.scenario());
            var choice = new ArchitectureChoice(
                    entry.name(),
                    entry.qualifier(),
                    entry.reason(),
                    plan.rating().checks(),
                    designs.isEmpty() ? reasons.others(shownArchitectures()) : List.of(),
                    role(entry));
            designs.add(new VerdictBuilder(options, evaluator, given, plan.isNamed() ? List.of(plan) : tried)
                    .build(PlanCompletion.complete(plan), false, entry.aims(), Optional.of(choice)));
        }
        return List.copyOf(designs);
    }
}
