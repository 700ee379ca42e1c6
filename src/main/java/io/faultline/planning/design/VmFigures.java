package io.faultline.planning.design;

import io.faultline.advisor.VmSettings;
import io.faultline.planning.design.workload.GroupWorkload;
import java.util.List;

/// Resolves the workload of each group, and divides it among the VMs.
sealed interface VmFigures permits VmPopulation, ActualVms {

    /// A VM that is not yet placed.
    ///
    /// @param name      empty unless it is from an inventory
    /// @param host      where it runs today, as an index into the inventory's hosts; -1 if unknown
    /// @param diskBytes 0 if it is not known
    record SizedVm(
            String name,
            int group,
            int host,
            long memoryBytes,
            long diskBytes,
            long writeBytesPerSecond,
            VmSettings settings) {}

    GroupWorkload workload(int group);

    List<SizedVm> vms(int group);
}
