package io.faultline.console.cmdlet;

import io.faultline.fabric.VmId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import java.util.List;
import java.util.function.Predicate;

/// Resolves the GUID that a primary VM shares with its replicas.
public final class SharedVmIds {
    private SharedVmIds() {}

    /// Returns the VMs with a GUID, preferring the cluster or hosts that the call is aimed at, and then the primary.
    public static List<VmId> find(Call call, String guid) {
        FabricState state = call.state();
        List<Vm> found = state.vms().stream()
                .filter(vm -> VmNames.guid(vm.id()).equalsIgnoreCase(guid))
                .toList();
        if (call.cmdlet().module() == Module.FAILOVER_CLUSTERS) {
            found = prefer(found, vm -> Clusters.cluster(call).nodes().contains(vm.owner()));
        }
        List<String> hosts = call.texts(VmNames.COMPUTER);
        if (hosts.isEmpty()) {
            found = prefer(
                    found, vm -> vm.owner().equals(state.directory().session().here()));
            found = prefer(found, vm -> state.replicas().from(vm.id()).isPresent());
        } else {
            found = prefer(
                    found,
                    vm -> hosts.stream()
                            .anyMatch(host -> Lookup.host(call, host).equals(vm.owner())));
        }
        return found.stream().map(Vm::id).toList();
    }

    private static List<Vm> prefer(List<Vm> candidates, Predicate<Vm> wanted) {
        List<Vm> preferred = candidates.size() < 2
                ? candidates
                : candidates.stream().filter(wanted).toList();
        return preferred.isEmpty() ? candidates : preferred;
    }
}
