package io.faultline.ui.lab.wizards;

import io.faultline.fabric.HostId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.state.SystemVolumes;
import io.faultline.fabric.storage.Volume;
import io.faultline.precondition.DiskPreconditions;
import io.faultline.precondition.StorageMovePreconditions;
import java.util.Comparator;
import java.util.List;

/// The volumes on which a host can store a new VM.
final class VmLocations {
    private VmLocations() {}

    /// Returns the volumes that the host can access, shared ones first, and then by free space.
    ///
    /// The system drive is offered only to a host without another local volume.
    ///
    /// @param state must include the system drives; see [SystemVolumes#addedTo]
    static List<Volume> of(FabricState state, HostId host) {
        boolean hasDataVolume = state.volumes().stream()
                .anyMatch(volume -> volume.cluster() == null
                        && host.equals(volume.coordinator())
                        && !SystemVolumes.isSystem(volume));
        return state.volumes().stream()
                .filter(volume -> !hasDataVolume || !SystemVolumes.isSystem(volume))
                .filter(volume -> StorageMovePreconditions.reaches(state, host, volume))
                .filter(volume -> !DiskPreconditions.isFree(volume))
                .filter(volume ->
                        state.clusters().stream().noneMatch(cluster -> DiskPreconditions.isWitness(cluster, volume)))
                .sorted(Comparator.comparing((Volume volume) -> volume.trouble().full())
                        .thenComparing(volume -> !isShared(volume))
                        .thenComparing(Volume::hasOneOwner)
                        .thenComparingLong(volume -> -StorageMovePreconditions.free(state, volume)))
                .toList();
    }

    /// Returns whether the other nodes of a cluster can take over a VM on this volume.
    static boolean isShared(Volume volume) {
        return volume.cluster() != null || volume.share();
    }
}
