package io.faultline.advisor.facts;

import io.faultline.advisor.Told;
import io.faultline.advisor.figure.Figure;
import io.faultline.units.Plural;

/// The facts about what protects an environment today, whatever its requirements are. Proposed designs lack them.
public sealed interface CurrentStateFact extends DesignFact {

    /// What another host needs to restart the VMs of a failed one.
    ///
    /// Present for the current state.
    record HostFailover(
            @Figure(value = "Hosts", optional = true) int hosts,
            @Figure("Hosts are clustered") Told clustered,
            @Figure("All hosts reach the disks") Told sharedDisks,
            @Figure("Every VM has a replica") boolean replicated)
            implements CurrentStateFact {}

    /// The copies of the VMs on other storage.
    ///
    /// Present for the current state.
    record ReplicaCoverage(
            @Figure("VMs with a replica") int replicated,
            @Figure("VMs without a replica") int unreplicated,
            @Figure("Replicas without normal health") int unconfirmed,
            @Figure("Inventory reports replicas") boolean replicasListed,
            @Figure("Volumes replicated") Told volumesReplicated,
            @Figure("Second site exists") Told secondSite,
            @Figure("Site failure is a requirement") boolean siteRequired)
            implements CurrentStateFact {

        /// Returns the number of VMs without a replica as text, such as `2 VMs`.
        public String unreplicatedVms() {
            return Plural.grouped(unreplicated, "VM");
        }
    }

    /// The guests that Microsoft does not list for the Hyper-V version that they would move to.
    ///
    /// Present for the current state of a VMware inventory.
    record GuestSupport(
            @Figure("Unsupported guests") int unsupported,
            @Figure("Those of them that are off") int poweredOff,
            @Figure("Windows Server version of the target") String targetVersion)
            implements CurrentStateFact {

        /// Returns their number as text, such as `2 unsupported guests`.
        public String guests() {
            return Plural.grouped(unsupported, "unsupported guest");
        }
    }

    /// The shared volumes of an inventory, and the disks on them at their full size.
    ///
    /// Present for the current state if the inventory has these sizes, unless a pool's drives are stated. The
    /// compliance table also has it for the fullest volume, and for a design's volumes on an array.
    ///
    /// @param volume the name of a single volume; empty for all together
    record VolumeSpace(
            @Figure(value = "Volume", sparse = true) String volume,
            @Figure("Size of the shared volumes") long volumeBytes,
            @Figure("Size of the VM disks") long provisionedBytes,
            @Figure("Share that is not provisioned") double freePercent)
            implements CurrentStateFact {

        /// Returns `on {volume} ` for a message about a single volume, and otherwise nothing.
        public String place() {
            return volume.isEmpty() ? "" : "on {volume} ";
        }

        /// Calculates the free share of a positive size.
        public static VolumeSpace of(String volume, long volumeBytes, long provisionedBytes) {
            return new VolumeSpace(
                    volume,
                    volumeBytes,
                    provisionedBytes,
                    100.0 * (double) (volumeBytes - provisionedBytes) / (double) volumeBytes);
        }
    }
}
