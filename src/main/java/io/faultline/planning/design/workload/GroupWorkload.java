package io.faultline.planning.design.workload;

import io.faultline.planning.design.GroupFigure;
import io.faultline.planning.design.GroupFigure.Basis;
import java.util.List;
import java.util.function.UnaryOperator;

/// What one group of VMs needs today. Rules, sizing, the bill and the what-if pages read these figures and no others.
///
/// @param memory        bytes
/// @param busyCores     hundredths of the physical cores that are busy at peak
/// @param disks         bytes
/// @param peakWrites    bytes per second
/// @param averageWrites bytes per second
public record GroupWorkload(
        GroupFigure count,
        GroupFigure memory,
        GroupFigure vcpus,
        GroupFigure busyCores,
        GroupFigure disks,
        GroupFigure peakWrites,
        GroupFigure averageWrites) {

    /// Returns the workload in which every share of a total has another basis.
    public GroupWorkload withSharesAs(Basis basis) {
        UnaryOperator<GroupFigure> changed = figure -> figure.withShareAs(basis);
        return new GroupWorkload(
                changed.apply(count),
                changed.apply(memory),
                changed.apply(vcpus),
                changed.apply(busyCores),
                changed.apply(disks),
                changed.apply(peakWrites),
                changed.apply(averageWrites));
    }

    /// Returns the workload in which the group may have all of some resources that it shares with other groups.
    public GroupWorkload withWholeSharesOf(List<SharedResource> resources) {
        GroupWorkload whole = withSharesAs(Basis.WHOLE_SHARE);
        return new GroupWorkload(
                count,
                resources.contains(SharedResource.MEMORY) ? whole.memory : memory,
                resources.contains(SharedResource.VCPUS) ? whole.vcpus : vcpus,
                resources.contains(SharedResource.CPU_LOAD) ? whole.busyCores : busyCores,
                resources.contains(SharedResource.DISKS) ? whole.disks : disks,
                resources.contains(SharedResource.WRITES) ? whole.peakWrites : peakWrites,
                resources.contains(SharedResource.WRITES) ? whole.averageWrites : averageWrites);
    }
}
