package io.faultline.planning.search;

import io.faultline.advisor.ScenarioField;
import io.faultline.planning.assessment.check.NewSiteHosts;
import io.faultline.planning.assessment.check.OrderableSizes;

/// Sizes the memory of a new site again, because each host needs less if a later change raised their number.
final class NewSiteMemory {
    private NewSiteMemory() {}

    static DesignPlan reduce(DesignPlan plan) {
        var newHosts = new NewSiteHosts(plan.context());
        if (!newHosts.areProvided()) {
            return plan;
        }
        int hosts = plan.design().get(ScenarioField.SECOND_SITE_HOSTS);
        long least = newHosts.memoryOfEach(hosts);
        long ordered = plan.design().get(ScenarioField.SECOND_SITE_HOST_MEMORY);
        return plan.changes().stream()
                .filter(order -> order.topic().equals(ScenarioField.SECOND_SITE_HOSTS.key()))
                .flatMap(order -> OrderableSizes.HOST_MEMORY.stream()
                        .filter(size -> size >= least && size < ordered)
                        .map(size ->
                                plan.withReplaced(newHosts.provide(hosts, size).replacing(order))))
                .filter(smaller -> smaller.isAsGoodAs(plan)
                        && smaller.shortagesAsNewHardware().size()
                                <= plan.shortagesAsNewHardware().size())
                .findFirst()
                .orElse(plan);
    }
}
