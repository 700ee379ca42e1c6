package io.faultline.planning.design;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Told;
import io.faultline.advisor.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A group of VMs with its requirements, before it is sized.
public record GroupOutline(int index, Workload workload, List<Demand> demands) {

    static final String REMAINDER = "Other VMs";

    /// Returns one group for each workload, and one for the remaining VMs if the scenario's totals leave any.
    public static List<GroupOutline> of(Scenario scenario) {
        List<Workload> workloads = new ArrayList<>(scenario.workloads());
        if (workloads.isEmpty() || scenario.hasOtherVms()) {
            workloads.add(new Workload(
                    workloads.isEmpty() ? "" : REMAINDER,
                    Workload.Kind.OTHER,
                    Map.of(),
                    Answer.unknown(),
                    Answer.unknown()));
        }
        OrganizationPolicy policy = scenario.enforcedPolicy();
        List<GroupOutline> groups = new ArrayList<>();
        for (Workload workload : workloads) {
            List<Demand> demands = workload.demands().values().stream()
                    .filter(own -> !workload.isExemptFrom(own.need()))
                    .map(own -> scenario.demand(own.need()).stricter(own))
                    .filter(demand -> demand.wanted() == Told.YES)
                    .map(policy::tighten)
                    .toList();
            groups.add(new GroupOutline(groups.size(), workload, demands));
        }
        return groups;
    }

    public Optional<Demand> demand(Need need) {
        return demands.stream().filter(demand -> demand.need() == need).findFirst();
    }
}
