package io.faultline.planning.runbook;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.VmPlacement;
import io.faultline.planning.runbook.ClusterSteps.Nodes;
import io.faultline.planning.runbook.ProcedurePlan.Kind;
import io.faultline.planning.runbook.RunbookContext.VmBatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Patches any host: a cluster node is drained, and the VMs of a standalone host are moved or shut down.
/// The simulation patches the busiest one.
final class PatchProcedure {
    private static final String TITLE = "Patch a host";
    private static final String LOCATION = "The selected host";

    private final RunbookContext context;
    private final HostId host;

    private PatchProcedure(RunbookContext context, HostId host) {
        this.context = context;
        this.host = host;
    }

    static ProcedurePlan of(RunbookContext context) {
        return of(context, context.busiestHost());
    }

    static ProcedurePlan of(RunbookContext context, HostId host) {
        return new PatchProcedure(context, host).plan();
    }

    private ProcedurePlan plan() {
        Map<Vm, HostId> destinations =
                context.cluster().isEmpty() && context.migratesLive() ? destinations() : Map.of();
        var liveMoves = new StandaloneMoveSteps(context, host, destinations);
        Optional<ClusterMoveSteps> offlineMoves = context.cluster()
                .filter(found -> !context.migratesLive()
                        && context.restartsVms()
                        && found.nodes().size() > 1)
                .map(found -> new ClusterMoveSteps(context, found));
        boolean drained = context.cluster().isPresent() && (context.migratesLive() || offlineMoves.isPresent());
        List<Vm> stopped = context.vms().stream()
                .filter(vm -> !drained && !destinations.containsKey(vm))
                .toList();
        List<VmBatch> batches = HostFilter.ownBatches(context, context.vms(), host);
        var outage = new HostOutageSteps(context, host, stopped);
        Optional<ClusterSteps> cluster = context.cluster().map(found -> new ClusterSteps(context, found));
        Nodes selected = Nodes.selected(host);

        List<StepPlan> steps = new ArrayList<>();
        cluster.ifPresent(node -> steps.add(node.awaitHealthy()));
        steps.addAll(liveMoves.away());
        offlineMoves.ifPresent(mover -> batches.forEach(batch -> steps.add(mover.moveOff(batch, selected))));
        steps.addAll(outage.shutDown());
        cluster.ifPresent(node -> {
            steps.add(node.drain(selected));
            steps.addAll(node.storageMaintenance(host, true));
        });
        steps.add(StepPlan.manual(
                "Install the updates",
                LOCATION,
                "Install the updates with your usual tool, without restarting.",
                "The host is waiting for a restart."));
        steps.add(signedOut(restart(), !destinations.isEmpty()));
        cluster.ifPresent(node -> {
            steps.add(node.awaitRejoin(host));
            steps.addAll(node.storageMaintenance(host, false));
            steps.add(node.resume(selected));
            steps.add(node.awaitHealthy());
        });
        steps.addAll(outage.start());
        offlineMoves.ifPresent(mover -> batches.forEach(batch -> steps.add(mover.moveBack(batch, selected))));
        steps.addAll(liveMoves.back());
        List<StepPlan> waits = awaitVms(batches);
        waits.stream().findFirst().ifPresent(first -> signedOut(first, !destinations.isEmpty()));
        steps.addAll(waits);
        // A migration or a restart can interrupt a replication cycle.
        steps.addAll(ReplicationSteps.repair(context, context.productionHosts()));
        boolean live = stopped.isEmpty() && offlineMoves.isEmpty();
        return new ProcedurePlan(Kind.PLANNED, TITLE, purpose(live), steps)
                .requiring(
                        "No other host is down or in maintenance, and you have a current backup.",
                        "The VM list is current, and has no VM that must stay off.",
                        "The management computer is not a VM that this procedure shuts down.",
                        outage.redundancyWarning())
                .measuring(context.vmsOn(host), Need.PLANNED_HOST_MAINTENANCE, Technology.LIVE_MIGRATION)
                .selecting(ProcedureParameter.host(TITLE, "Host", hosts(), host));
    }

    private List<HostId> hosts() {
        return context.cluster()
                .map(Cluster::nodes)
                .orElseGet(() -> context.hosts(_ -> true).stream()
                        .filter(other -> !context.target().isNode(other))
                        .toList());
    }

    private String purpose(boolean live) {
        String updating = context.cluster()
                .map(cluster -> live
                        ? " Cluster-Aware Updating can patch all nodes in turn instead, which is not simulated: Invoke-CauRun -ClusterName "
                                + PowerShellText.literal(cluster.id()) + " -MaxFailedNodes 0 -RequireAllNodesOnline."
                        : " Cluster-Aware Updating drains each node by live migration, so use these steps instead.")
                .orElse(" Cluster-Aware Updating does not apply to standalone hosts.");
        return "These steps patch the host that you enter. Finish one host before you begin the next."
                + (live ? "" : " The design does not provide live migration for all VMs, so plan an outage.")
                + updating
                + (hosts().size() < context.hosts(_ -> true).size()
                        ? " The recovery hosts run no production VMs. Patch them one at a time, and then check the replication."
                        : "");
    }

    private Map<Vm, HostId> destinations() {
        Map<DesignVm, Integer> placement = VmPlacement.maintenanceHosts(context.design());
        Map<Vm, HostId> destinations = new LinkedHashMap<>();
        for (Vm vm : context.vms()) {
            Integer other = placement.get(context.designVm(vm));
            if (other != null && !context.host(other).equals(vm.owner())) {
                destinations.put(vm, context.host(other));
            }
        }
        return destinations;
    }

    /// A cluster may have put any VM on the host, so all of its VMs must respond.
    private List<StepPlan> awaitVms(List<VmBatch> own) {
        if (context.cluster().isPresent()) {
            return context.batches(context.vms()).stream()
                    .map(batch -> context.awaitVms(batch, context.peers(host)))
                    .toList();
        }
        return own.stream()
                .map(batch -> context.awaitVms(
                        new StepPlan("Wait for " + batch.title(), LOCATION).run("$hosts = $hostName"),
                        batch,
                        List.of(host)))
                .toList();
    }

    private static StepPlan signedOut(StepPlan step, boolean signedIn) {
        return signedIn ? step.after("The console returns to the management computer.", "logoff") : step;
    }

    private StepPlan restart() {
        return new StepPlan("Restart the host", LOCATION)
                .run("$running = @(Get-VM -ComputerName $hostName | Where-Object State -eq 'Running')")
                .run(
                        "if ($running.Count -gt 0) { throw \"VMs are still running on the host: $($running.Name -join '; ')\" }")
                .confirm()
                .run("Restart-Computer -ComputerName $hostName -Force -Wait -Timeout 3600")
                .expect("The host is running again.", state -> state.host(host).isRunning());
    }
}
