package io.faultline.planning.environment;

import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.current.PlacedVm;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Says where the simulated current state has to differ from the inventory.
final class CurrentStateRemarks {

    private CurrentStateRemarks() {}

    /// Returns a warning if the VMs name more hosts than the cluster has. Other names alone prove nothing,
    /// because an anonymized export can name one host differently in each table.
    static Optional<String> missingHosts(List<PlacedVm> vms, int listed) {
        long named = vms.stream()
                .map(vm -> ClusterMembers.withoutDomain(vm.source().host()).toLowerCase(Locale.ROOT))
                .filter(host -> !host.isEmpty())
                .distinct()
                .count();
        return named > listed
                ? Optional.of("The VMs name " + named + " hosts, but the host table lists " + listed
                        + "; today's capacity may be understated.")
                : Optional.empty();
    }

    static void add(InfrastructureDesign current, ImportRemarks remarks) {
        List<String> balanced = new ArrayList<>();
        List<String> moved = new ArrayList<>();
        List<String> stopped = new ArrayList<>();
        for (int index = 0; index < current.vms().size(); index++) {
            DesignVm vm = current.vms().get(index);
            int listed = current.scenario().actual().vms().get(index).host();
            if (!vm.running()) {
                stopped.add(vm.name());
                if (vm.restartBytes() > current.hosts().get(vm.host()).memoryBytes()) {
                    remarks.warn(
                            "A VM that is larger than every host is left out of the blueprint of the current state.");
                }
            } else if (listed != vm.host()) {
                (listed < 0 ? balanced : moved).add(vm.name());
            }
        }
        if (!balanced.isEmpty()) {
            remarks.assume("The inventory names no known host for " + Plural.grouped(balanced.size(), "VM")
                    + ". The simulation places each on the host with the most free memory.");
        }
        if (!moved.isEmpty()) {
            remarks.warn("Some hosts have less memory than their VMs, and Hyper-V does not overcommit memory. The "
                    + "simulation places " + ImportRemarks.some(moved, "VM") + " on other hosts.");
        }
        if (!stopped.isEmpty()) {
            remarks.warn("The hosts do not have enough memory for " + ImportRemarks.some(stopped, "VM")
                    + ". These VMs are off in the simulation of the current state; proposed designs include them.");
        }
    }
}
