package io.faultline.planning.runbook.setup;

import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.facts.InitialReplication;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.runbook.ReplicaSet;
import io.faultline.planning.runbook.RunbookContext;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.List;

/// What Hyper-V Replica needs that no setup step provides.
final class ReplicaPreconditions {

    private ReplicaPreconditions() {}

    static List<String> of(RunbookContext context) {
        List<ReplicaSet> sets = ReplicaSet.of(context);
        List<String> conditions = new ArrayList<>();
        if (!sets.isEmpty() && !context.design().values().isNo(ScenarioField.DOMAIN)) {
            conditions.add(
                    "Replication runs over a private link or a VPN. These steps use Kerberos over HTTP, which does not encrypt the VMs' data.");
        }
        var copies = new InitialReplicationSteps(context, sets);
        if (!seededVms(copies).isEmpty()) {
            conditions.add("Encrypted external media with at least " + mediaSize(copies)
                    + " free in total are available for the initial copy. "
                    + "Each host exports the disks of its own VMs.");
        }
        return conditions;
    }

    /// Returns the size that the record states, or that of the simulated disks if it states none.
    static String mediaSize(InitialReplicationSteps copies) {
        long recorded = copies.sets().stream()
                .filter(copies::isSeeded)
                .flatMap(copies::calculated)
                .distinct()
                .mapToLong(InitialReplication::dataBytes)
                .sum();
        return Units.storage(
                recorded > 0
                        ? recorded
                        : seededVms(copies).stream()
                                .mapToLong(vm -> vm.spec().disks().bytes())
                                .sum());
    }

    private static List<Vm> seededVms(InitialReplicationSteps copies) {
        return copies.sets().stream()
                .filter(copies::isSeeded)
                .flatMap(set -> set.vms().stream())
                .toList();
    }
}
