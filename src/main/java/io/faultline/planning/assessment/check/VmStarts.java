package io.faultline.planning.assessment.check;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;

import io.faultline.advisor.Technology;
import io.faultline.planning.design.Topology;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.design.VmPlacement;
import io.faultline.planning.design.workload.GroupWorkload;
import java.util.function.Predicate;

/// How many VMs each remaining host starts after a failure; 0 where the number of VMs or hosts is not stated.
record VmStarts(int afterHostFailure, int afterSiteFailure) {

    /// Reads the placement of the design. If only some VMs are counted, those are spread evenly.
    static VmStarts of(CheckContext context) {
        Topology topology = context.topology;
        Predicate<VmGroup> recovered = group -> topology.stretched() || group.usesSecondSite();
        int afterHost = 0;
        if (context.values.isStated(HOSTS) && context.any(requirement -> !requirement.usesSecondSite())) {
            int hosts = Math.max(topology.nodes(), topology.primaryHosts());
            afterHost = isCounted(context, _ -> true)
                    ? VmPlacement.mostStartsAfterHostLoss(context.design)
                    : Math.ceilDiv(context.statedVms(_ -> true), hosts * Math.max(1, hosts - 1));
        }
        int afterSite = 0;
        if (topology.secondaryHosts() > 0
                && context.values.isStated(SECOND_SITE_HOSTS)
                && (!topology.stretched() || context.values.isStated(HOSTS))) {
            afterSite = isCounted(context, recovered)
                    ? VmPlacement.mostStartsAfterSiteLoss(context.design)
                    : Math.ceilDiv(
                            context.statedVms(recovered),
                            topology.stretched() ? topology.nodes() : topology.secondaryHosts());
        }
        return new VmStarts(afterHost, afterSite);
    }

    private static boolean isCounted(CheckContext context, Predicate<VmGroup> groups) {
        return context.design.totals().total(GroupWorkload::count, groups).complete();
    }

    int vmsPerHost(Requirement requirement) {
        if (requirement.uses(Technology.AZURE_SITE_RECOVERY)) {
            return 0;
        }
        return requirement.usesSecondSite() ? afterSiteFailure : afterHostFailure;
    }
}
