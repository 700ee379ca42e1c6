package io.faultline.planning.design;

import static io.faultline.advisor.ScenarioField.REPLICATION_FREQUENCY;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.advisor.ActualLayout;
import io.faultline.advisor.ActualLayout.HostRole;
import io.faultline.advisor.VmSettings;
import io.faultline.advisor.VmSettings.ExistingReplica;
import java.time.Duration;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/// What becomes of an inventory's Hyper-V Replica relationships in a design.
public final class ExistingReplicas {

    private ExistingReplicas() {}

    static boolean anyAtSecondSite(ActualEnvironment actual, IntPredicate groups) {
        return actual.layout().hasRecoveryHosts()
                && actual.vms().stream()
                        .anyMatch(vm -> isOnRecoveryHost(actual.layout(), vm.settings()) && groups.test(vm.workload()));
    }

    private static boolean isOnRecoveryHost(ActualLayout layout, VmSettings vm) {
        return vm.replica().isPresent()
                && layout.host(vm.replica().get().host()).role() == HostRole.RECOVERY;
    }

    /// Returns whether a VM keeps replicating to the second site although no requirement of the design asks for it.
    public static boolean isKept(InfrastructureDesign design, DesignVm vm) {
        return isOnRecoveryHost(design.layout(), vm.settings())
                && !design.topology().stretched()
                && design.group(vm).replicaTarget() == ReplicaTarget.NONE
                && !design.group(vm).usesSecondSite();
    }

    /// Selects the groups that have a VM for which [#isKept] holds.
    public static Predicate<VmGroup> keptGroups(InfrastructureDesign design) {
        BitSet groups = new BitSet();
        if (design.layout().hasRecoveryHosts()) {
            design.vms().stream().filter(vm -> isKept(design, vm)).forEach(vm -> groups.set(vm.group()));
        }
        return group -> groups.get(group.index());
    }

    /// Returns the host of each existing replica that is on a host of the design at one site.
    static Map<DesignVm, Integer> hosts(InfrastructureDesign design, boolean primarySite) {
        Map<String, Integer> indexes = new HashMap<>();
        design.hostIndexes(host -> host.primarySite() == primarySite)
                .forEach(host -> indexes.put(design.hosts().get(host).name(), host));
        Map<DesignVm, Integer> hosts = new LinkedHashMap<>();
        for (DesignVm vm : design.vms()) {
            vm.settings().replica().map(replica -> indexes.get(replica.host())).ifPresent(host -> hosts.put(vm, host));
        }
        return hosts;
    }

    /// Returns the replication frequency of a VM: its own, unless the scenario or the design sets one for its group.
    public static Optional<Duration> frequency(InfrastructureDesign design, DesignVm vm) {
        return vm.settings()
                .replica()
                .flatMap(ExistingReplica::frequency)
                .filter(_ -> isRead(design) && design.group(vm).replicaTarget() != ReplicaTarget.AZURE_REGION)
                .or(() -> Optional.ofNullable(
                        design.replication().longerFrequencies().get(vm.group())))
                .or(() -> design.values().find(REPLICATION_FREQUENCY));
    }

    /// Returns the longest replication frequency in a replicated group.
    public static Duration frequency(InfrastructureDesign design, VmGroup group) {
        Duration usual =
                design.replication().longerFrequencies().getOrDefault(group.index(), design.get(REPLICATION_FREQUENCY));
        return !isRead(design)
                ? usual
                : design.vms().stream()
                        .filter(vm -> vm.group() == group.index())
                        .flatMap(vm -> frequency(design, vm).stream())
                        .max(Comparator.naturalOrder())
                        .orElse(usual);
    }

    private static boolean isRead(InfrastructureDesign design) {
        return design.values().origin(REPLICATION_FREQUENCY).equals(Optional.of(Origin.READ));
    }
}
