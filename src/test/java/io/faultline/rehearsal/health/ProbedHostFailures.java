package io.faultline.rehearsal.health;

import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Snapshot;
import io.faultline.lab.health.HealthFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// What the health check's probes find, for comparing other implementations with them.
///
/// @param notReturning the clustered VMs that do not return within 30 minutes when their host fails
@NullMarked
public record ProbedHostFailures(Set<String> notReturning, boolean losesQuorum) {
    public static ProbedHostFailures of(Snapshot<FabricState> snapshot, Cluster cluster) {
        var budget = new ForkBudget(Long.MAX_VALUE / 2);
        List<HealthReading> readings = new ArrayList<>();
        List<VmFamily> vms = snapshot.state().vms().stream()
                .map(vm -> new VmFamily(vm.id(), vm, List.of(vm), Optional.empty()))
                .toList();
        new FailureProbes(budget.fork(snapshot), budget, readings).test(cluster, vms);
        return new ProbedHostFailures(
                readings.stream()
                        .filter(reading -> reading.fact() == HealthFact.VM_FAILOVER && reading.level() == 0)
                        .map(HealthReading::name)
                        .collect(Collectors.toSet()),
                readings.stream()
                        .anyMatch(reading -> reading.fact() == HealthFact.QUORUM
                                && reading.key().aspect().equals("node")
                                && reading.level() < 1));
    }
}
