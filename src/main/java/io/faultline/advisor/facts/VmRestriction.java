package io.faultline.advisor.facts;

/// VMs of an inventory that a cluster cannot run on every node.
///
/// Present for each restriction in use.
public record VmRestriction(
        @Figure("Restriction") String restriction,
        @Figure("VMs affected") int count,
        @Figure("Names") String names) implements DesignFact {}
