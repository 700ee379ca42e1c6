package io.faultline.planning.design;

import io.faultline.advisor.Technology;
import io.faultline.advisor.VmSettings;
import io.faultline.advisor.coverage.VmLimitation;
import java.util.List;
import java.util.Optional;

/// One VM of a design.
///
/// @param group       index into [InfrastructureDesign#groups()]
/// @param host        index into [InfrastructureDesign#hosts()]
/// @param volume      index into [StorageLayout#volumeBytes()]; -1 on local disks
/// @param memoryBytes what is assigned while it runs
/// @param running     false if the current state has no memory for it
/// @param limitations what keeps some technologies from protecting it
public record DesignVm(
        String name,
        int group,
        int host,
        int volume,
        long memoryBytes,
        long diskBytes,
        long writeBytesPerSecond,
        boolean running,
        VmSettings settings,
        List<VmLimitation> limitations) {

    public DesignVm(
            String name, int group, int host, int volume, long memoryBytes, long diskBytes, long writeBytesPerSecond) {
        this(name, group, host, volume, memoryBytes, diskBytes, writeBytesPerSecond, true, VmSettings.NONE, List.of());
    }

    /// Returns why a technology cannot protect this VM; empty if it can.
    public Optional<VmLimitation> limitationFor(Technology technology) {
        return limitations.stream()
                .filter(limitation -> limitation.prevents(technology))
                .findFirst();
    }

    /// Returns the memory that a failover needs: with Dynamic Memory, at least the startup memory.
    public long restartBytes() {
        return settings.restartBytes(memoryBytes);
    }

    DesignVm on(int other) {
        return new DesignVm(
                name,
                group,
                other,
                volume,
                memoryBytes,
                diskBytes,
                writeBytesPerSecond,
                running,
                settings,
                limitations);
    }
}
