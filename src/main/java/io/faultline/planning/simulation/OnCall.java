package io.faultline.planning.simulation;

import static io.faultline.console.ScriptArguments.quote;

import io.faultline.console.ScriptArguments;
import io.faultline.fabric.HostId;
import io.faultline.fabric.NodeState;
import io.faultline.fabric.VmId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.RoleState;
import io.faultline.fabric.vm.Vm;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Gatherers;

/// What people type when VMs do not answer and nothing brings them back: they force a stopped cluster whose nodes are
/// there, let patched nodes take VMs again, and else fail over to replicas.
final class OnCall {
    private static final int NAMES_PER_LINE = 200;

    private OnCall() {}

    /// @param away VMs that do not answer
    /// @return nothing when there is nothing that they could do, or when it is better to wait
    static List<String> lines(FabricState state, List<VmId> away) {
        List<String> lines = forceQuorum(state);
        state.hosts().stream()
                .filter(host ->
                        host.isRunning() && host.node() != null && host.node().state() == NodeState.PAUSED)
                .forEach(host ->
                        lines.add("Resume-ClusterNode -Name " + quote(host.id().name())));
        return lines.isEmpty() ? failedOver(state, away) : lines;
    }

    /// Returns the commands after the loss of a site: the replicas are started first, without forcing quorum.
    static List<String> afterSiteFailure(FabricState state, List<VmId> away) {
        List<String> failovers = failedOver(state, away);
        return failovers.isEmpty() ? lines(state, away) : failovers;
    }

    /// Returns the commands that start each stopped cluster on its remaining nodes.
    static List<String> forceQuorum(FabricState state) {
        List<String> lines = new ArrayList<>();
        for (Cluster cluster : state.clusters()) {
            List<HostId> left = cluster.nodes().stream()
                    .filter(node -> state.host(node).isRunning())
                    .toList();
            if (!cluster.up() && !left.isEmpty()) {
                lines.add("Start-ClusterNode -Name " + names(left) + " -FixQuorum");
            }
        }
        return lines;
    }

    /// Its cluster is at it, or waits for its host.
    private static boolean isBroughtBack(FabricState state, Vm vm) {
        return vm.isClustered()
                && state.clusters().stream()
                        .anyMatch(one -> one.id().equals(vm.spec().cluster()) && one.up())
                && (vm.isRunning()
                        || vm.role() == RoleState.UNMONITORED
                        || vm.role() == RoleState.PENDING
                        || isUndetectedFailure(state, vm));
    }

    /// The VM's host is down, and the other nodes have not yet missed enough heartbeats.
    private static boolean isUndetectedFailure(FabricState state, Vm vm) {
        return !state.host(vm.owner()).isRunning()
                && state.isMember(vm.owner())
                && state.members(state.clusterOf(vm.owner())).stream()
                        .anyMatch(node -> state.host(node).isRunning());
    }

    static List<String> failedOver(FabricState state, List<VmId> away) {
        List<String> lines = new ArrayList<>();
        SequencedMap<HostId, List<String>> replicas = new LinkedHashMap<>();
        for (VmId vm : away) {
            Replication one = state.replicas().from(vm).orElse(null);
            if (one == null || one.isOver() || one.failover() != null || isBroughtBack(state, state.vm(vm))) {
                continue;
            }
            HostId there = state.vm(one.replica()).owner();
            if (state.host(there).isRunning()) {
                if (state.vm(vm).holdsMemory()
                        && state.host(state.vm(vm).owner()).isRunning()) {
                    lines.add("Stop-VM -Name " + quote(vm.title()) + " -TurnOff -ComputerName "
                            + quote(state.vm(vm).owner().name()));
                }
                replicas.computeIfAbsent(there, _ -> new ArrayList<>()).add(vm.title());
            }
        }
        replicas.forEach((there, all) -> nameLists(all).forEach(names -> {
            lines.add("Start-VMFailover -VMName " + names + " -ComputerName " + quote(there.name()));
            lines.add("Start-VM -Name " + names + " -ComputerName " + quote(there.name()));
        }));
        return lines;
    }

    /// Returns comma-separated lists of quoted VM names, each short enough for one command line.
    static List<String> nameLists(List<String> names) {
        return names.stream()
                .map(ScriptArguments::quote)
                .gather(Gatherers.windowFixed(NAMES_PER_LINE))
                .map(some -> String.join(",", some))
                .toList();
    }

    private static String names(List<HostId> hosts) {
        return String.join(",", hosts.stream().map(host -> quote(host.name())).toList());
    }
}
