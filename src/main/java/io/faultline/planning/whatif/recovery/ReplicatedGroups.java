package io.faultline.planning.whatif.recovery;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.design.GroupFigure;
import io.faultline.planning.design.GroupOutline;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.design.workload.GroupWorkload;
import io.faultline.planning.result.verdict.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The groups of a scenario that the RPO and RTO question is about: those that Hyper-V Replica would protect.
record ReplicatedGroups(Scenario scenario, List<GroupOutline> groups) {

    private static final Architecture REPLICA = new Architecture(
            Map.of(Need.SITE_DISASTER, Technology.HYPER_V_REPLICA, Need.PLANNED_SITE_MOVE, Technology.HYPER_V_REPLICA),
            false);

    static ReplicatedGroups of(Scenario scenario) {
        return new ReplicatedGroups(scenario, GroupOutline.of(scenario));
    }

    /// Returns a design with the load of the replicated VMs; empty if the scenario protects all of its VMs, or none.
    Optional<InfrastructureDesign> partialDesign() {
        return unprotected().isEmpty()
                ? Optional.empty()
                : Optional.of(InfrastructureDesign.build(
                        scenario.have(), scenario.withGroupTotals(), REPLICA, ProductLimits.shipped()));
    }

    static Optional<Long> diskBytes(InfrastructureDesign design) {
        return Optional.of(design.totals().total(GroupWorkload::disks, VmGroup::usesSecondSite))
                .filter(GroupFigure.Total::complete)
                .map(GroupFigure.Total::amount);
    }

    /// Returns the strictest targets of the groups that do not replicate themselves.
    Demand strictest(Need need) {
        return groups.stream()
                .filter(group -> !replicatesItself(group))
                .flatMap(group -> group.demand(need).stream())
                .reduce(Demand::stricter)
                .orElse(scenario.demand(need));
    }

    /// Returns a sentence for each kind of group that is left out.
    List<String> omissions() {
        List<String> sentences = new ArrayList<>();
        if (!unprotected().isEmpty()) {
            sentences.add("Left out, because they need no second site: " + names(unprotected()) + ".");
        }
        List<GroupOutline> applications = groups.stream()
                .filter(group -> replicatesItself(group) && isProtected(group))
                .toList();
        if (!applications.isEmpty()) {
            sentences.add("The targets of " + names(applications)
                    + " are left out, because the application replicates itself. Its writes count on the link.");
        }
        return sentences;
    }

    private List<GroupOutline> unprotected() {
        return groups.stream().anyMatch(ReplicatedGroups::isProtected)
                ? groups.stream().filter(group -> !isProtected(group)).toList()
                : List.of();
    }

    private static boolean isProtected(GroupOutline group) {
        return REPLICA.technologies().keySet().stream()
                .anyMatch(need -> group.demand(need).isPresent());
    }

    private static boolean replicatesItself(GroupOutline group) {
        return group.workload().applicationReplication() == Told.YES;
    }

    private static String names(List<GroupOutline> groups) {
        return Phrases.shortList(
                groups.stream().map(group -> group.workload().name()).toList());
    }
}
