package io.faultline.advisor.facts;

import io.faultline.advisor.figure.Figure;
import io.faultline.units.Plural;

/// The VMs of one requirement whose existing Hyper-V Replica protection is missing or in doubt.
///
/// Present if an inventory has such VMs.
public record ReplicaStatus(
        @Figure("VMs without a replica") int missing,
        @Figure("Replicas suspended, critical or stale") int broken,
        @Figure("Replicas of unknown health") int unknown,
        @Figure("Names in the first of these groups") String names)
        implements DesignFact {

    /// Returns the number of broken replicas as text, such as `2 VMs`.
    public String brokenVms() {
        return Plural.grouped(broken, "VM");
    }
}
