package io.faultline.planning.result;

import io.faultline.advisor.Workload;
import io.faultline.planning.design.GroupFigure;
import java.util.List;
import java.util.Optional;

/// The figures of one named group of a design. A figure that is only estimated is empty.
///
/// @param memory bytes
/// @param peakWrites bytes per second
public record WorkloadFigures(
        String name, Workload.Kind kind, Optional<Long> vms, Optional<Long> memory, Optional<Long> peakWrites) {

    /// Returns the workloads and the remaining VMs; nothing if the scenario names no workloads.
    public static List<WorkloadFigures> of(DesignResult result) {
        return result.design().groups().stream()
                .filter(group -> !group.name().isEmpty())
                .map(group -> new WorkloadFigures(
                        group.name(),
                        group.kind(),
                        exact(group.workload().count()),
                        exact(group.memory()),
                        exact(group.writes())))
                .toList();
    }

    private static Optional<Long> exact(GroupFigure figure) {
        return Optional.of(figure.amount()).filter(_ -> figure.isExact());
    }
}
