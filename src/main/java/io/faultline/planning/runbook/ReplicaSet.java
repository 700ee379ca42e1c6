package io.faultline.planning.runbook;

import io.faultline.fabric.HostId;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.design.ReplicaTarget;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// VMs that Hyper-V Replica fails over together: those of the primary site, or those of one host.
///
/// @param local whether the replicas are at the same site
public record ReplicaSet(List<Vm> vms, List<HostId> primaryHosts, List<HostId> replicaHosts, boolean local) {

    public static List<ReplicaSet> of(RunbookContext context) {
        List<ReplicaSet> sets = new ArrayList<>();
        context.replicatedTo(ReplicaTarget.LOCAL_HOST).stream()
                .collect(
                        Collectors.groupingBy(vm -> context.peers(vm.owner()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(vms -> sets.add(of(context, vms, true)));
        List<Vm> remote = context.replicatedTo(ReplicaTarget.SECONDARY_SITE);
        if (!remote.isEmpty()) {
            sets.add(of(context, remote, false));
        }
        return sets;
    }

    /// Joins the sets of one site, which the setup handles together, unless their hosts run different versions.
    public static List<ReplicaSet> joinLocal(RunbookContext context, List<ReplicaSet> sets) {
        return sets.stream()
                .collect(Collectors.groupingBy(
                        set -> List.of(
                                set.local(),
                                context.target()
                                        .host(set.primaryHosts().getFirst())
                                        .windows()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .map(same -> of(
                        context,
                        same.stream().flatMap(set -> set.vms().stream()).toList(),
                        same.getFirst().local()))
                .toList();
    }

    /// Returns the words that name the host in a title, if the set has the VMs of only one.
    public String titleSuffix() {
        return local && primaryHosts.size() == 1 ? " of " + primaryHosts.getFirst() : "";
    }

    private static ReplicaSet of(RunbookContext context, List<Vm> vms, boolean local) {
        return new ReplicaSet(
                vms,
                withPeers(context, vms.stream().map(Vm::owner)),
                withPeers(
                        context,
                        vms.stream()
                                .map(vm -> context.target()
                                        .vm(context.replication(vm).replica())
                                        .owner())),
                local);
    }

    private static List<HostId> withPeers(RunbookContext context, Stream<HostId> hosts) {
        return hosts.flatMap(host -> context.peers(host).stream())
                .distinct()
                .sorted(Comparator.comparingInt(HostId::index))
                .toList();
    }
}
