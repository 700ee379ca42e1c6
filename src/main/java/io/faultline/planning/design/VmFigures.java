package io.faultline.planning.design;

import io.faultline.advisor.VmSettings;
import java.util.List;

/// The number and the sizes of the VMs in each group.
sealed interface VmFigures permits VmPopulation, ActualVms {

    /// A VM that is not yet placed.
    ///
    /// @param name      empty unless it is from an inventory
    /// @param host      where it runs today, as an index into the inventory's hosts; -1 if unknown
    /// @param diskBytes 0 unless it is from an inventory
    record SizedVm(
            String name,
            int group,
            int host,
            long memoryBytes,
            long diskBytes,
            long writeBytesPerSecond,
            VmSettings settings) {}

    int count(int group);

    /// Returns whether the number of VMs in a group is known and not assumed.
    boolean isCountStated(int group);

    GroupFigure memory(int group);

    GroupFigure writes(int group);

    List<SizedVm> vms(int group);
}
