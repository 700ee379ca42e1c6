package io.faultline.ui.lab.time;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Decides which VMs are certain to find memory in a failover, wherever the VMs before them are placed.
final class FailoverMemory {
    private final FabricState state;
    private final Map<ClusterId, List<Long>> freeBytes = new HashMap<>();
    private final Map<ClusterId, Long> reservedBytes = new HashMap<>();
    private final Map<VmId, Boolean> results = new HashMap<>();

    FailoverMemory(FabricState state) {
        this.state = state;
    }

    /// Reserves memory for a clustered VM, once, and returns whether it is certain to fit. Call it in failover order.
    boolean reserve(Vm vm) {
        return results.computeIfAbsent(vm.id(), _ -> {
            ClusterId cluster = state.clusterOf(vm.owner()).id();
            // The least that other VMs must take to leave every node too little.
            long blockingBytes = freeBytes.computeIfAbsent(cluster, this::freeByNode).stream()
                    .mapToLong(free -> Math.max(0, free - vm.needs() + 1))
                    .sum();
            long earlierBytes = reservedBytes.getOrDefault(cluster, 0L);
            reservedBytes.put(cluster, earlierBytes + vm.needs());
            return earlierBytes < blockingBytes;
        });
    }

    private List<Long> freeByNode(ClusterId cluster) {
        return state.cluster(cluster).nodes().stream()
                .filter(node -> state.takesRoles(node) && state.host(node).isRunning())
                .map(state::memoryFree)
                .toList();
    }
}
