package io.faultline.planning.runbook;

import static io.faultline.planning.runbook.PowerShellText.literal;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.runbook.ClusterSteps.Nodes;
import io.faultline.planning.runbook.ProcedurePlan.Kind;
import io.faultline.planning.runbook.RunbookContext.VmBatch;
import java.util.ArrayList;
import java.util.List;

/// Test failover, failover and failback within a cluster, for a node and for a site of a stretch or campus cluster.
final class ClusterProcedures {

    /// Longer than every default heartbeat timeout.
    private static final String DETECTION = "\nStart-Sleep -Seconds 30";

    private final RunbookContext context;
    private final Cluster cluster;
    private final ClusterSteps common;
    private final ClusterMoveSteps moves;

    ClusterProcedures(RunbookContext context, Cluster cluster) {
        this.context = context;
        this.cluster = cluster;
        common = new ClusterSteps(context, cluster);
        moves = new ClusterMoveSteps(context, cluster);
    }

    List<ProcedurePlan> all() {
        List<ProcedurePlan> procedures = new ArrayList<>();
        if (context.restartsVms() && cluster.nodes().size() > 1) {
            HostId node = context.busiestHost();
            procedures.add(testRole(node));
            procedures.add(failover(
                            "host",
                            List.of(node),
                            "Host " + node + " loses power.",
                            "Invoke-Fault -PowerLoss " + literal(node))
                    .measuring(context.vmsOn(node), Need.UNPLANNED_HOST_FAILURE, Technology.FAILOVER_CLUSTERING));
            procedures.add(hostFailback(node));
        }
        List<HostId> site = context.hosts(DesignHost::primarySite);
        if (context.design().topology().stretched()
                && context.migratesLive()
                && (context.spansSites() || context.uses(Need.PLANNED_SITE_MOVE, Technology.LIVE_MIGRATION))) {
            procedures.add(new ProcedurePlan(
                            Kind.TEST,
                            "Test failover to the second site",
                            "These steps live migrate all VMs to the second site and back. Use them also for a planned move.",
                            List.of(
                                    common.awaitHealthy(),
                                    common.drain(Nodes.named(site)),
                                    common.resume(Nodes.named(site)),
                                    common.awaitHealthy()))
                    .requiring("Both sites and the witness are available, and the volumes are synchronized.")
                    .measuring(context.vms(), Need.PLANNED_SITE_MOVE, Technology.LIVE_MIGRATION));
        }
        if (context.spansSites()) {
            procedures.add(failover("site", site, "The primary site fails.", context.siteFailure(site))
                    .measuring(
                            context.vms(),
                            Need.SITE_DISASTER,
                            Technology.STRETCHED_CLUSTER,
                            Technology.CAMPUS_CLUSTER));
            procedures.add(siteFailback(site));
        }
        return procedures;
    }

    private ProcedurePlan testRole(HostId node) {
        Vm vm = context.batches(context.vmsOn(node)).getLast().vms().getLast();

        VmBatch one = new VmBatch(vm.id().title(), List.of(vm));
        Nodes owner = Nodes.named(List.of(node));
        StepPlan responds = context.awaitVms(one, cluster.nodes());
        return new ProcedurePlan(
                        Kind.TEST,
                        "Test failover of a clustered role",
                        "These steps move one VM of a low tier to another node and back.",
                        List.of(moves.moveOff(one, owner), responds, moves.moveBack(one, owner), responds))
                .requiring("Every node is Up.", "The owner of the VM has agreed to the test.");
    }

    private ProcedurePlan failover(String scope, List<HostId> failed, String description, String fault) {
        List<HostId> remaining =
                cluster.nodes().stream().filter(node -> !failed.contains(node)).toList();
        List<StepPlan> steps = new ArrayList<>();
        steps.add(common.step("Check that the cluster has quorum")
                .after(description + " 30 s pass.", fault + DETECTION)
                .run("Get-ClusterNode -Cluster $cluster | Format-Table Name, State, DynamicWeight")
                .expect(
                        "The cluster answers, and the remaining nodes are Up.",
                        "Nodes",
                        remaining,
                        FabricState::takesRoles));
        if (scope.equals("site")) {
            DomainControllerProcedure.checkBeforeFailover(context).ifPresent(steps::addFirst);
        }
        if (context.design().topology().stretched() && scope.equals("site")) {
            steps.add(StepPlan.manual(
                    "Check the volumes at the second site",
                    context.location(remaining),
                    "With asynchronous replication, bring the volumes online yourself. ",
                    "Every volume is online."));
        }
        for (VmBatch batch : context.batches(context.vms())) {
            steps.add(context.awaitVms(
                    common.step("Wait for " + batch.title())
                            .run("$hosts = (Get-ClusterNode -Cluster $cluster | Where-Object State -eq 'Up').Name"),
                    batch,
                    remaining));
        }
        return new ProcedurePlan(
                        scope.equals("site") ? Kind.SITE_FAILURE : Kind.HOST_FAILURE,
                        "Failover after a " + scope + " failure",
                        "The cluster restarts the VMs automatically. These steps verify that.",
                        steps)
                .requiring(
                        "A " + scope + " has failed, and you can reach one of the remaining nodes.",
                        "Nobody starts copies of the VMs or forces quorum while the failed nodes might still be running.",
                        scope.equals("site") ? DomainControllerProcedure.failoverPrecondition(context) : "");
    }

    private ProcedurePlan hostFailback(HostId host) {
        List<StepPlan> steps = moveBack(
                Nodes.selected(host),
                cluster.nodes().stream().anyMatch(moves::isFilledOnReturn),
                HostFilter.otherBatches(context, context.vms(), host),
                HostFilter.ownBatches(context, context.vms(), host));
        ProcedurePlan plan = failback("host", List.of(host), steps);
        return plan.selecting(ProcedureParameter.host(plan.title(), "Repaired host", cluster.nodes(), host));
    }

    private ProcedurePlan siteFailback(List<HostId> site) {
        List<StepPlan> steps = new ArrayList<>();
        for (HostId host : site) {
            steps.addAll(moveBack(
                    Nodes.named(List.of(host)),
                    site.size() == 1 && moves.isFilledOnReturn(host),
                    context.batches(context.vms().stream()
                            .filter(vm -> !vm.owner().equals(host))
                            .toList()),
                    context.batches(context.vmsOn(host))));
        }
        return failback("site", site, steps);
    }

    private ProcedurePlan failback(String scope, List<HostId> repaired, List<StepPlan> moveSteps) {
        List<StepPlan> steps = new ArrayList<>();
        steps.add(common.awaitHealthy()
                .after("Power returns.", "Repair-Fault -PowerLoss " + PowerShellText.list(repaired)));
        steps.addAll(moveSteps);
        context.batches(context.vms()).forEach(batch -> steps.add(context.awaitVms(batch, cluster.nodes())));
        steps.addAll(ReplicationSteps.repair(context, cluster.nodes()));
        return new ProcedurePlan(
                        Kind.FAILBACK,
                        "Failback after a " + scope + " failure",
                        "These steps move the VMs back, one at a time.",
                        steps)
                .requiring(
                        "The " + scope + " is repaired, and the cause of the failure is known.",
                        "The VMs are running on the other nodes.");
    }

    /// Returns the steps that bring a node's own VMs back.
    ///
    /// @param filled whether VM load balancing puts other VMs on the node, which must leave it first
    private List<StepPlan> moveBack(Nodes node, boolean filled, List<VmBatch> others, List<VmBatch> own) {
        List<StepPlan> steps = new ArrayList<>();
        if (filled) {
            steps.add(moves.suspendBalancing());
            others.forEach(batch -> steps.add(moves.makeRoom(batch, node)));
        }
        own.forEach(batch -> steps.add(moves.moveBack(batch, node)));
        if (filled) {
            steps.add(moves.resumeBalancing());
        }
        return steps;
    }
}
