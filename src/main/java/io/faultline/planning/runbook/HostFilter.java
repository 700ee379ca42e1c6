package io.faultline.planning.runbook;

import io.faultline.fabric.HostId;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.runbook.RunbookContext.VmBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Selects VMs by the host that the operator has entered, so that one script serves every host.
///
/// @param candidates the VMs of all hosts
/// @param own        whether those of the entered host are selected, or those of the other hosts
public record HostFilter(List<Vm> candidates, boolean own) {
    static final String COLUMN = "Host";

    /// Returns the batches of the entered host's VMs. Every host has the same batches, so some can be empty.
    static List<VmBatch> ownBatches(RunbookContext context, List<Vm> candidates, HostId host) {
        List<List<Vm>> parts = new ArrayList<>();
        for (HostId owner : candidates.stream().map(Vm::owner).distinct().toList()) {
            List<VmBatch> batches = context.batches(new HostFilter(candidates, true).select(owner));
            for (int part = 0; part < batches.size(); part++) {
                if (part == parts.size()) {
                    parts.add(new ArrayList<>());
                }
                parts.get(part).addAll(batches.get(part).vms());
            }
        }
        return IntStream.range(0, parts.size())
                .mapToObj(part -> new HostFilter(parts.get(part), true)
                        .batch("the VMs" + RunbookContext.partSuffix(part, parts.size()), host))
                .toList();
    }

    /// Returns the batches of the VMs of all other hosts.
    static List<VmBatch> otherBatches(RunbookContext context, List<Vm> candidates, HostId host) {
        return context.batches(candidates).stream()
                .map(batch -> new HostFilter(batch.vms(), false).batch(batch.title() + " of the other hosts", host))
                .toList();
    }

    VmBatch batch(String title, HostId host) {
        return new VmBatch(title, select(host), Optional.of(this));
    }

    private List<Vm> select(HostId host) {
        return candidates.stream().filter(vm -> vm.owner().equals(host) == own).toList();
    }

    /// Returns the PowerShell condition for a row of the VM list.
    String condition() {
        return "$_." + COLUMN + (own ? " -eq " : " -ne ") + ProcedureParameter.HOST;
    }
}
