package io.faultline.advisor.facts;

import io.faultline.advisor.figure.Figure;
import io.faultline.units.Plural;

/// VMs of an inventory that a cluster cannot run on every node.
///
/// Present for each restriction in use.
public record VmRestriction(
        @Figure("Restriction") String restriction,
        @Figure("VMs affected") int count,
        @Figure("Names") String names) implements DesignFact {

    /// Returns the count as text, such as `2 VMs`.
    public String vms() {
        return Plural.grouped(count, "VM");
    }
}
