package io.faultline.planning.design.workload;

import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.GroupFigure;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.Shares;
import io.faultline.planning.design.VmGroup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;

/// Turns the memory that the VMs of a design do not have yet into further VMs, of at most their group's average size.
public final class Growth {
    private static final long MB = 1L << 20;

    /// With more new VMs than this in a group, they are made larger, up to the group's largest.
    private static final int MOST_VMS = 2_000;

    private Growth() {}

    /// Returns the new VMs, largest first. They have no host yet, and no disks or writes of their own.
    public static List<DesignVm> newVms(InfrastructureDesign design) {
        LongSummaryStatistics[] sizes =
                new LongSummaryStatistics[design.groups().size()];
        Arrays.setAll(sizes, _ -> new LongSummaryStatistics());
        design.vms().forEach(vm -> sizes[vm.group()].accept(vm.memoryBytes()));
        List<DesignVm> added = new ArrayList<>();
        for (VmGroup group : design.groups()) {
            LongSummaryStatistics today = sizes[group.index()];
            long bytes = design.values().stated().grown(group.memory().amount()) - today.getSum();
            if (bytes >= MB && today.getSum() > 0 && group.memory().basis() != GroupFigure.Basis.ASSUMED) {
                int count = (int) Math.min(MOST_VMS, Math.ceil((double) (bytes / MB * MB) / today.getAverage() - 1e-6));
                for (long size : Shares.equal(Math.min(bytes, count * today.getMax()), Math.max(1, count), 1)) {
                    added.add(new DesignVm("+" + added.size(), group.index(), -1, -1, size, 0, 0));
                }
            }
        }
        added.sort(Comparator.comparingLong(DesignVm::memoryBytes).reversed());
        return added;
    }
}
