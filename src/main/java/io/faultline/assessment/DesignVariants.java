package io.faultline.assessment;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;

import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.assessment.check.HostSizes;
import io.faultline.assessment.sizing.HardwareOrder;
import io.faultline.assessment.sizing.HardwareSearch;
import io.faultline.design.InfrastructureDesign;
import io.faultline.result.DesignAim;
import io.faultline.result.verdict.Phrases;
import io.faultline.units.Plural;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds other sizes of a plan between which only prices can decide.
record DesignVariants(DesignEvaluator evaluator, DesignPlan original) {
    /// Another design of the same architecture.
    ///
    /// @param difference a few words for its label
    record Variant(DesignPlan plan, String difference, String reason, List<DesignAim> aims) {}

    /// Returns the most useful variant.
    Optional<Variant> find() {
        if (original.order().isEmpty()) {
            return otherPurchase();
        }
        HardwareOrder order = original.order().get();
        var search = new HardwareSearch(order.trial());
        if (original.unmet() > 0 || !original.design().conflicts().isEmpty()) {
            return Optional.empty();
        }
        Optional<HardwareOrder> matching = Optional.of(search.presentModel())
                .filter(_ -> order.baseline().target().is(Strategy.EXTEND))
                .map(search::size);
        return judge(matching, "matching hosts", "", DesignAim.MATCHING_HOSTS)
                .or(() -> judge(
                        order.trial().withDatacenterAtSimilarCost(order),
                        "Datacenter edition",
                        " Datacenter costs about as much for this many VMs, and covers further ones."))
                .or(() -> judge(search.withSmallerHosts(order), "smaller hosts", "", DesignAim.SMALLER_HOSTS));
    }

    private Optional<Variant> judge(
            Optional<HardwareOrder> order, String difference, String remark, DesignAim... aims) {
        HardwareOrder first = original.order().orElseThrow();
        return order.filter(other -> !other.hardware().equals(first.hardware()))
                .map(new HardwareSizer(evaluator, first.trial(), List.of())::judge)
                .filter(other -> other.unmet() == 0)
                .map(other -> new Variant(
                        other.from(original.outline()),
                        difference,
                        "It also works with " + hosts(other.design())
                                + (other.design().topology().stretched()
                                                && first.baseline().newSecondSite()
                                        ? " per site"
                                        : "")
                                + smallerPart(other.design(), List.of(aims)) + "." + remark,
                        List.of(aims)));
    }

    /// Adds hosts instead of memory, or memory instead of hosts.
    private Optional<Variant> otherPurchase() {
        boolean addsMemory = sets(original, HOST_MEMORY);
        if (!addsMemory && !sets(original, HOSTS)) {
            return Optional.empty();
        }
        DesignPlanner planner = DesignPlanner.withinBudget(evaluator, evaluator.scenario());
        DesignPlan other = planner.resolve(
                original.design().architecture(),
                List.of(),
                Map.of(),
                change -> !change.values().has(addsMemory ? HOST_MEMORY : HOSTS));
        if (!sets(other, addsMemory ? HOSTS : HOST_MEMORY) || !other.isAsGoodAs(original)) {
            return Optional.empty();
        }
        DesignPlan plan = planner.withoutUnnecessaryChanges(other).inPlaceOf(original);
        return Optional.of(new Variant(
                plan,
                addsMemory ? "more hosts" : "more memory",
                addsMemory
                        ? "It also works with " + plan.design().get(HOSTS)
                                + " hosts and no memory upgrade, but hosts need licenses and switch ports."
                        : "It also works with " + Phrases.size(plan.design().get(HOST_MEMORY))
                                + " of memory per host and no further host, if the slots allow it.",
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
    private String smallerPart(InfrastructureDesign other, List<DesignAim> aims) {
        InfrastructureDesign first = original.design();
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
}
