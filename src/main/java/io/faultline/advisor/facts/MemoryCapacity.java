package io.faultline.advisor.facts;

import io.faultline.advisor.Told;

/// The memory that remains for VMs in one situation, and the demand on it including growth.
///
/// Present for each case that applies.
public record MemoryCapacity(
        @Figure("Case") CapacityCase situation,
        @Figure(value = "Situation", traced = false) String description,
        @Figure(value = "Hosts", traced = false) String hostSizes,
        @Figure(value = "VM memory", traced = false) String vmSizes,
        @Figure("Reserved per host") long reserveBytes,
        @Figure("Memory available") long availableBytes,
        @Figure(value = "Memory required", optional = true) long requiredBytes,
        @Figure("Memory free") double freePercent,
        @Figure("VMs that fit on no host") long unplacedVms,
        @Figure("Host sizes specified") boolean hostsSized,
        @Figure("VM memory specified") boolean vmsSized,
        @Figure("Inventory lacks sizes") boolean incompleteInventory,
        @Figure("Stated to be sufficient") Told statedSufficient)
        implements DesignFact {}
