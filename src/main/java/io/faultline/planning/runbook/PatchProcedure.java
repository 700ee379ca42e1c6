package io.faultline.planning.runbook;

import static io.faultline.planning.runbook.PowerShellText.literal;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.fabric.HostId;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.VmPlacement;
import io.faultline.planning.runbook.ProcedurePlan.Kind;
import io.faultline.planning.runbook.RunbookContext.VmBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Patches the busiest host: a cluster node is drained, and the VMs of a standalone host are moved or shut down.
final class PatchProcedure {

    private final RunbookContext context;
    private final HostId host;
    private final String location;
    private final List<StepPlan> steps = new ArrayList<>();

    private PatchProcedure(RunbookContext context) {
        this.context = context;
        host = context.busiestHost();
        location = context.location(List.of(host));
    }

    static ProcedurePlan of(RunbookContext context) {
        return new PatchProcedure(context).plan();
    }

    private ProcedurePlan plan() {
        Map<Integer, List<Vm>> moves =
                context.cluster().isEmpty() && context.migratesLive() ? destinations() : Map.of();
        Optional<ClusterMoveSteps> offlineMoves = context.cluster()
                .filter(found -> !context.migratesLive()
                        && context.restartsVms()
                        && found.nodes().size() > 1)
                .map(found -> new ClusterMoveSteps(context, found));
        boolean drained = context.cluster().isPresent() && (context.migratesLive() || offlineMoves.isPresent());
        List<Vm> stopped = new ArrayList<>(drained ? List.of() : context.vmsOn(host));
        moves.values().forEach(stopped::removeAll);
        List<VmBatch> batches = context.batches(context.vmsOn(host));
        var outage = new HostOutageSteps(context, host, stopped);
        Optional<ClusterSteps> cluster = context.cluster().map(found -> new ClusterSteps(context, found));

        cluster.ifPresent(node -> steps.add(node.awaitHealthy()));
        moves.forEach((other, vms) -> move(vms, host, context.host(other)));
        offlineMoves.ifPresent(mover -> batches.forEach(batch -> steps.add(mover.moveOff(batch, host))));
        steps.addAll(outage.shutDown());
        cluster.ifPresent(node -> {
            steps.add(node.drain(List.of(host)));
            steps.addAll(node.storageMaintenance(host, true));
        });
        steps.add(StepPlan.manual(
                "Install the updates on " + host,
                location,
                "Install the updates with your usual tool, without restarting. The installation is not simulated.",
                "The host is waiting for a restart."));
        steps.add(signedOut(restart(), !moves.isEmpty()));
        cluster.ifPresent(node -> {
            steps.add(node.awaitRejoin(host));
            steps.addAll(node.storageMaintenance(host, false));
            steps.add(node.resume(List.of(host)));
            steps.add(node.awaitHealthy());
        });
        steps.addAll(outage.start());
        offlineMoves.ifPresent(mover -> batches.forEach(batch -> steps.add(mover.moveBack(batch, host))));
        moves.forEach((other, vms) -> move(vms, context.host(other), host));
        boolean signedIn = !moves.isEmpty();
        for (VmBatch batch : batches) {
            steps.add(signedOut(context.awaitVms(batch, context.peers(host)), signedIn));
            signedIn = false;
        }
        // A migration or a restart can interrupt a replication cycle.
        steps.addAll(ReplicationSteps.repair(context, context.productionHosts(), context.vms()));
        return new ProcedurePlan(
                        Kind.PLANNED,
                        "Patch a host",
                        "These steps patch " + host
                                + ", which has the most VM memory. For another host, change the host and VM names. "
                                + "Finish one host before you begin the next."
                                + (stopped.isEmpty() && offlineMoves.isEmpty()
                                        ? ""
                                        : " The design does not provide live migration for all of its VMs, so plan an outage."),
                        steps)
                .requiring(
                        "No other host is down or in maintenance, and you have a current backup.",
                        "The VM list is current, and has no VM that must stay off.",
                        "The management computer is not a VM that this procedure shuts down.",
                        outage.redundancyWarning())
                .measuring(context.vmsOn(host), Need.PLANNED_HOST_MAINTENANCE, Technology.LIVE_MIGRATION);
    }

    private Map<Integer, List<Vm>> destinations() {
        Map<DesignVm, Integer> placement = VmPlacement.maintenanceHosts(context.design());
        Map<Integer, List<Vm>> moves = new TreeMap<>();
        for (Vm vm : context.vmsOn(host)) {
            Integer other = placement.get(context.designVm(vm));
            if (other != null && !context.host(other).equals(host)) {
                moves.computeIfAbsent(other, _ -> new ArrayList<>()).add(vm);
            }
        }
        return moves;
    }

    private void move(List<Vm> vms, HostId from, HostId to) {
        boolean withStorage = context.design().storage().kind() == StorageLayout.Kind.LOCAL_DISKS;
        for (VmBatch batch : context.batches(vms)) {
            StepPlan step = new StepPlan("Live migrate " + batch.title() + " to " + to, context.location(List.of(from)))
                    .note("Sign in to " + from
                            + ", prepare a session there too, and run this step in it, so that it needs no delegation.")
                    .after("The console signs in to " + from + ".", "mstsc " + literal("/v:" + from))
                    .hosts(List.of(from, to))
                    .set("destination", to);
            if (withStorage) {
                step.note("Check the placeholder in $folder.").set("folder", context.storagePath(to));
            }
            steps.add(step.confirm()
                    .forEach(VmLoop.planned(batch.vms())
                            .group("Via " + (from.equals(host) ? to : from))
                            .findPrimary("$hosts")
                            .run(
                                    "if ($vm.ComputerName -eq $destination) { return }",
                                    "Move-VM -VM $vm -DestinationHost $destination"
                                            + (withStorage
                                                    ? " -IncludeStorage -DestinationStoragePath \"$folder\\$($vm.VMId)\""
                                                    : "")))
                    .expect(
                            "Each VM is running on " + to + ".",
                            "VMs",
                            batch.vms(),
                            (state, vm) -> RunbookContext.hasCopy(state, vm, List.of(to), Vm::isRunning)));
        }
    }

    private static StepPlan signedOut(StepPlan step, boolean signedIn) {
        return signedIn ? step.after("The console returns to the management computer.", "logoff") : step;
    }

    private StepPlan restart() {
        return new StepPlan("Restart " + host, location)
                .set("computer", host)
                .run("$running = @(Get-VM -ComputerName $computer | Where-Object State -eq 'Running')")
                .run(
                        "if ($running.Count -gt 0) { throw \"VMs are still running on the host: $($running.Name -join '; ')\" }")
                .confirm()
                .run("Restart-Computer -ComputerName $computer -Force -Wait -Timeout 3600")
                .expect("The host is running again.", state -> state.host(host).isRunning());
    }
}
