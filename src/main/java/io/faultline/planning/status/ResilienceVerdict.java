package io.faultline.planning.status;

/// The verdict of a [ResilienceRow], from the best to the worst.
public enum ResilienceVerdict {
    NOT_APPLICABLE,
    COVERED,
    /// Covered for the VMs that it is required of. The others are exempt.
    PARTLY_COVERED,
    UNKNOWN,
    /// No VM is known to stay off, but a rule reports a problem, or some VMs are offline already.
    AT_RISK,
    NOT_COVERED
}
