package io.faultline.planning.result.verdict;

import io.faultline.advisor.Processor;

/// How a VM that was started on one processor can move to another. The directions of a design form a matrix without
/// its diagonal.
public record ProcessorDirection(Processor from, Processor to, Migration migration) {

    /// What the processors permit, whether or not the design enables processor compatibility mode.
    public enum Migration {
        LIVE,
        /// Live only if the VM was started with the mode, which can be enabled only while it is shut down.
        NEEDS_COMPATIBILITY_MODE,
        /// Only while the VM is shut down, because the vendors differ.
        SHUT_DOWN,
        /// The vendor is the same, but a generation is not known.
        UNKNOWN
    }
}
