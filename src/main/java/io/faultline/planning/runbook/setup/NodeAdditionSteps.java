package io.faultline.planning.runbook.setup;

import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.runbook.ClusterMoveSteps;
import io.faultline.planning.runbook.ClusterSteps;
import io.faultline.planning.runbook.RunbookContext;
import io.faultline.planning.runbook.StepPlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Adds new hosts, or those of a second site, to an existing cluster.
record NodeAdditionSteps(RunbookContext context, BlueprintTree start, Cluster cluster) {

    /// Adds the steps, and lets the nodes start as standalone hosts if the simulator can.
    void addTo(SetupSequence sequence) {
        List<HostId> joining = context.hosts(context.today()::joins).stream()
                .filter(cluster.nodes()::contains)
                .toList();
        if (joining.isEmpty()) {
            return;
        }
        var common = new ClusterSteps(context, cluster);
        var faultDomains = new FaultDomainSteps(context, cluster);
        List<StepPlan> steps = new ArrayList<>(faultDomains.beforeValidation());
        boolean stretched = context.design().topology().stretched();
        String second = context.design().layout().second().cluster();
        if (stretched && !second.isEmpty()) {
            steps.add(StepPlan.manual(
                            "Remove the cluster " + second,
                            "Cluster " + second,
                            "A host can be a node of only one cluster. Move its VMs off the cluster's storage, remove its roles and replicas, "
                                    + "and run Remove-Cluster. ",
                            "The hosts of the second site are standalone.")
                    .assumedDone());
        }
        String title =
                "Add " + Phrases.shortList(joining.stream().map(HostId::name).toList()) + " to the cluster";
        if (cluster.id().index() == start.clusters().size() - 1
                && joining.size() < cluster.nodes().size()
                && start.tryEdit(blueprint -> detach(blueprint, joining))) {
            steps.add(common.validate(joining));
            steps.addAll(faultDomains.afterValidation());
            steps.add(common.awaitNodes(common.step(title)
                    .note(
                            common.hasPool()
                                    ? "The pool claims every empty drive of these hosts."
                                    : "Connect the hosts to the shared storage first.")
                    .hosts(joining)
                    .run("$members = (Get-ClusterNode -Cluster $cluster).Name")
                    .confirm()
                    .run(
                            "foreach ($node in $hosts) { if ($members -notcontains $node -and $members -notcontains $node.Split('.')[0]) {"
                                    + " Add-ClusterNode -Cluster $cluster -Name $node -NoStorage } }")));
            steps.add(common.awaitHealthy());
            var moves = new ClusterMoveSteps(context, cluster);
            for (HostId node : joining) {
                for (RunbookContext.VmBatch batch : context.batches(context.vmsOn(node))) {
                    sequence.add(
                            ChangeKind.VM_PLACEMENT,
                            moves.moveTo("Move " + batch.title() + " to " + node, batch, node));
                    sequence.add(ChangeKind.VM_PLACEMENT, context.awaitVms(batch, cluster.nodes()));
                }
            }
        } else {
            steps.add(StepPlan.manual(
                            title,
                            "Cluster " + cluster.id(),
                            "Install the Failover Clustering feature, run Test-Cluster and Add-ClusterNode, and spread the VMs over the nodes.",
                            "Each host is a node of the cluster.")
                    .assumedDone()
                    .applying(new ManualWork.JoinCluster(cluster.id(), joining)));
        }
        if (stretched) {
            sequence.add(ChangeKind.JOIN_SITES, faultDomains.define());
        }
        sequence.add(ChangeKind.CLUSTER, steps);
    }

    /// Puts the VMs of the joining hosts on the present nodes with the most free memory.
    private void detach(BlueprintTree blueprint, List<HostId> joining) {
        blueprint.detachNodes(joining.size());
        Map<HostId, Long> free = new LinkedHashMap<>();
        cluster.nodes().stream()
                .filter(node -> !joining.contains(node))
                .forEach(node -> free.put(
                        node,
                        context.target().host(node).memoryBytes()
                                - context.target().memoryUsed(node)));
        for (Vm vm : context.vms()) {
            if (joining.contains(vm.owner())) {
                HostId node = Collections.max(free.entrySet(), Map.Entry.comparingByValue())
                        .getKey();
                free.merge(node, -context.designVm(vm).memoryBytes(), Long::sum);
                blueprint.vm(vm).put("on", node);
            }
        }
        for (BlueprintTree vm : blueprint.at("vms").items()) {
            BlueprintTree replication = vm.at("replication");
            if (joining.stream().anyMatch(node -> node.name().equals(replication.text("on")))) {
                replication.remove("on");
            }
        }
    }
}
