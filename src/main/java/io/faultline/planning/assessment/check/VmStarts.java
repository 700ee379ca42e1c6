package io.faultline.planning.assessment.check;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;

import io.faultline.advisor.Technology;
import io.faultline.planning.design.Topology;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.design.VmPlacement;
import java.util.Arrays;

/// How many VMs each remaining host starts after a failure; 0 where the number of VMs or hosts is not stated.
record VmStarts(int afterHostFailure, int afterSiteFailure) {

    static VmStarts of(CheckContext context) {
        Topology topology = context.topology;
        int hosts = Math.max(topology.nodes(), topology.primaryHosts());
        int vms = context.values.isStated(HOSTS) ? context.statedVms(_ -> true) : 0;
        int fullest = Math.ceilDiv(vms, hosts);
        if (vms > 0 && context.design.hasActualVms()) {
            int[] counts = new int[context.design.hosts().size()];
            context.design.vms().forEach(vm -> counts[vm.host()]++);
            fullest = Arrays.stream(counts).max().orElse(0);
        }
        int afterSite = 0;
        if (topology.secondaryHosts() > 0 && context.values.isStated(SECOND_SITE_HOSTS)) {
            int smaller = Math.min(topology.primaryHosts(), topology.secondaryHosts());
            afterSite = topology.stretched()
                    ? Math.ceilDiv(Math.ceilDiv(vms * (hosts - smaller), hosts), smaller)
                    : Math.ceilDiv(context.statedVms(VmGroup::usesSecondSite), topology.secondaryHosts());
            if (afterSite > 0) {
                afterSite = Math.max(afterSite, VmPlacement.mostPlacedByStorage(context.design));
            }
        }
        return new VmStarts(Math.ceilDiv(fullest, Math.max(1, hosts - 1)), afterSite);
    }

    int vmsPerHost(Requirement requirement) {
        if (requirement.uses(Technology.AZURE_SITE_RECOVERY)) {
            return 0;
        }
        return requirement.usesSecondSite() ? afterSiteFailure : afterHostFailure;
    }
}
