package io.faultline.planning.result.current;

import java.util.List;
import java.util.Optional;

/// The hosts with their VMs, and the capacity, with all hosts up or with one down.
///
/// @param hosts empty if their number is unknown
/// @param note what the picture or the bars assume; may be empty
public record CapacitySnapshot(List<HostLoad> hosts, List<CapacityBar> bars, String note) {

    /// Up to this many hosts keep their order. In a larger cluster, the failed host is the last.
    public static final int MOST_IN_ORDER = 5;

    /// What is known about the VMs of a host.
    public enum HostCondition {
        UP,
        /// The host is down, and its VMs are those that stay offline.
        FAILED,
        /// The host is down, and it is unknown whether its VMs return.
        FAILED_OUTCOME_UNKNOWN
    }

    /// One host, with the number of its VMs if that is known.
    public record HostLoad(String name, HostCondition condition, Optional<Integer> vms) {}
}
