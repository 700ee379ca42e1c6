package io.faultline.planning.runbook;

import static io.faultline.planning.runbook.PowerShellText.literal;

import io.faultline.fabric.HostId;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.runbook.RunbookContext.VmBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Live migrates the VMs of a standalone host away and back. Each move runs on its source, to need no delegation.
///
/// @param host         the one that is simulated
/// @param destinations where each VM that can move runs while its own host is patched
record StandaloneMoveSteps(RunbookContext context, HostId host, Map<Vm, HostId> destinations) {
    private static final String ELSEWHERE =
            "if ($vm.ComputerName -ne $env:COMPUTERNAME) { Write-Host \"$name must be moved from $($vm.ComputerName).\"; return }";

    List<StepPlan> away() {
        return batches().stream()
                .map(batch -> step("Live migrate " + batch.title() + " away", "The selected host", host)
                        .note("Each VM moves to the host in its Via column.")
                        .forEach(loop(batch, "Via", "ViaFolder", ""))
                        .expect(
                                "Each VM is running on its Via host.",
                                "VMs",
                                batch.vms(),
                                (state, vm) -> RunbookContext.hasCopy(state, vm, List.of(via(vm)), Vm::isRunning)))
                .toList();
    }

    /// Returns the same step for each host on which the VMs of the simulated host are.
    List<StepPlan> back() {
        List<StepPlan> steps = new ArrayList<>();
        for (VmBatch batch : batches()) {
            List<HostId> sources =
                    batch.vms().stream().map(this::via).distinct().toList();
            for (HostId source : sources.isEmpty() ? List.of(host) : sources) {
                boolean first = sources.indexOf(source) <= 0;
                steps.add(step(
                                "Live migrate " + batch.title() + " back",
                                first ? "A Via host" : "The next Via host",
                                source)
                        .note("Repeat this on each Via host of the selected host's VMs.")
                        .forEach(loop(batch, HostFilter.COLUMN, "Folder", ELSEWHERE))
                        .expect(
                                "Each VM that was here is running on the selected host.",
                                "VMs",
                                batch.vms().stream()
                                        .filter(vm -> via(vm).equals(source))
                                        .toList(),
                                (state, vm) -> RunbookContext.hasCopy(state, vm, List.of(host), Vm::isRunning)));
            }
        }
        return steps;
    }

    private List<VmBatch> batches() {
        return HostFilter.ownBatches(context, List.copyOf(destinations.keySet()), host);
    }

    private HostId via(Vm vm) {
        return Objects.requireNonNull(destinations.get(vm));
    }

    private boolean movesStorage() {
        return context.design().storage().kind() == StorageLayout.Kind.LOCAL_DISKS;
    }

    private StepPlan step(String title, String location, HostId source) {
        return new StepPlan(title, location)
                .note(
                        "Sign in there, repeat the first two steps, and run this step in that session, so that it needs no delegation.")
                .note(movesStorage() ? "Check the placeholders in Folder and ViaFolder." : "")
                .after("The console signs in to " + source + ".", "mstsc " + literal("/v:" + source))
                .confirm();
    }

    private VmLoop loop(VmBatch batch, String hostColumn, String folderColumn, String skip) {
        VmLoop loop = VmLoop.planned(batch)
                .group("Migrated")
                .column("Via", vm -> via(vm).name())
                .findPrimary("@($row.Host, $row.Via)");
        if (movesStorage()) {
            loop.column("Folder", vm -> context.storagePath(vm.owner()))
                    .column("ViaFolder", vm -> context.storagePath(via(vm)));
        }
        return loop.run(
                "if ($vm.ComputerName -eq $row." + hostColumn + ") { return }",
                skip,
                "Move-VM -VM $vm -DestinationHost $row." + hostColumn
                        + (movesStorage()
                                ? " -IncludeStorage -DestinationStoragePath \"$($row." + folderColumn
                                        + ")\\$($vm.VMId)\""
                                : ""));
    }
}
