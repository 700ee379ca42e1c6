package io.faultline.planning.simulation;

import io.faultline.planning.design.InfrastructureDesign;

/// The memory that a host keeps for itself. The simulator gives all memory of a host to VMs, so a blueprint
/// that is to agree with the N+1 calculation declares less. It must also turn off VM load balancing, which
/// would take the smaller hosts to be fuller than they are.
public final class HostReserve {

    private static final long SMALLEST_HOST = 1L << 30;

    private HostReserve() {}

    /// Returns the memory to declare for a host, which is never too little for the VMs that it already has.
    public static long usable(InfrastructureDesign design, long memoryBytes, long usedBytes) {
        return Math.min(
                memoryBytes,
                Math.max(
                        memoryBytes - design.values().stated().hostReserveBytes(design.limits()),
                        Math.max(usedBytes, SMALLEST_HOST)));
    }
}
