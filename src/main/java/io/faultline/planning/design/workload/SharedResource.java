package io.faultline.planning.design.workload;

import io.faultline.planning.design.GroupFigure;
import java.util.stream.Stream;

/// A resource whose stated total several groups may divide.
public enum SharedResource {
    MEMORY,
    VCPUS,
    CPU_LOAD,
    DISKS,
    WRITES;

    /// Returns whether a group has only a share of it.
    public boolean isSharedBy(GroupWorkload group) {
        Stream<GroupFigure> figures = switch (this) {
            case MEMORY -> Stream.of(group.memory());
            case VCPUS -> Stream.of(group.vcpus());
            case CPU_LOAD -> Stream.of(group.busyCores());
            case DISKS -> Stream.of(group.disks());
            case WRITES -> Stream.of(group.peakWrites(), group.averageWrites());
        };
        return figures.anyMatch(GroupFigure::isShare);
    }
}
