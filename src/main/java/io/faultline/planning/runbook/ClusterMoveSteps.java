package io.faultline.planning.runbook;

import io.faultline.fabric.HostId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.ClusterProperty;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.runbook.ClusterSteps.Nodes;
import io.faultline.planning.runbook.RunbookContext.VmBatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The steps that move clustered VMs between nodes, one at a time.
public final class ClusterMoveSteps {

    /// The default load above which a cluster moves VMs off a node.
    private static final int BALANCER_PERCENT = 80;

    private final RunbookContext context;
    private final Cluster cluster;
    private final ClusterSteps common;
    private final boolean live;

    public ClusterMoveSteps(RunbookContext context, Cluster cluster) {
        this.context = context;
        this.cluster = cluster;
        common = new ClusterSteps(context, cluster);
        live = context.migratesLive()
                && context.design().hosts().stream()
                                .filter(DesignHost::runsProduction)
                                .map(host -> host.processor().maker())
                                .distinct()
                                .count()
                        == 1;
    }

    StepPlan moveBack(VmBatch batch, Nodes node) {
        return moveTo("Move " + batch.title() + " back to " + node.title(), batch, node);
    }

    /// VM load balancing fills a node when it rejoins, so its own VMs might no longer fit.
    StepPlan makeRoom(VmBatch batch, Nodes node) {
        return move("Move " + batch.title() + " off " + node.title(), batch, node, false)
                .expect(
                        "Each VM is running, and " + node.title() + " has memory for its own VMs.",
                        "VMs",
                        batch.vms(),
                        (state, vm) -> RunbookContext.hasCopy(state, vm, cluster.nodes(), Vm::isRunning));
    }

    private boolean balances() {
        return cluster.version().isAtLeast(WindowsVersion.WS2016)
                && cluster.settings().get(ClusterProperty.AUTO_BALANCER_MODE) != 0;
    }

    private boolean isRebalanced(HostId node) {
        return balances()
                && 100 * context.target().memoryUsed(node)
                        > BALANCER_PERCENT * context.target().host(node).memoryBytes();
    }

    /// Returns a note if VM load balancing will change the placement that the failure results assume.
    Optional<String> balancingNote() {
        List<HostId> full = cluster.nodes().stream().filter(this::isRebalanced).toList();
        return full.isEmpty() || full.size() == cluster.nodes().size()
                ? Optional.empty()
                : Optional.of("VM load balancing can move VMs off nodes that use more than " + BALANCER_PERCENT
                        + "% of their memory (" + RunbookContext.hostNames(full) + "). A rehearsal can then show "
                        + "other VMs on a host than the failure results, in which load balancing is off.");
    }

    /// Returns the next VM that VM load balancing has displaced and that fits on its node of the design again.
    /// Returns nothing while a node is out of service, or if the cluster would not keep the placement of the
    /// design.
    Optional<Vm> displacedVm(FabricState state, Set<VmId> skipped) {
        if (!live
                || !balances()
                || context.design().topology().stretched()
                || cluster.nodes().stream().anyMatch(node -> isRebalanced(node) || !state.takesRoles(node))) {
            return Optional.empty();
        }
        Map<VmId, Vm> present = state.vms().stream().collect(Collectors.toMap(Vm::id, vm -> vm));
        return context.vms().stream()
                .filter(planned -> !skipped.contains(planned.id()))
                .filter(planned -> {
                    Vm vm = present.get(planned.id());
                    HostId node = planned.owner();
                    return vm != null
                            && vm.isRunning()
                            && vm.isClustered()
                            && !vm.owner().equals(node)
                            && state.memoryUsed(node) + vm.memoryHeld()
                                    <= state.host(node).memoryBytes();
                })
                .findFirst();
    }

    /// Returns the script that moves a VM to its node of the design. The document does not contain it.
    String returnScript(FabricState state, Vm planned) {
        return "$vm = Hyper-V\\Get-VM -ComputerName "
                + PowerShellText.literal(state.vm(planned.id()).owner())
                + " | Where-Object { $_.Name -ceq "
                + PowerShellText.literal(planned.id().title())
                + " }\nGet-ClusterGroup -Cluster " + PowerShellText.literal(cluster.id())
                + " -VMId $vm.VMId | Move-ClusterVirtualMachineRole -Node " + PowerShellText.literal(planned.owner())
                + " -MigrationType Live | Out-Null";
    }

    /// Returns whether the other nodes are so full without this one that load balancing fills it when it rejoins.
    boolean isFilledOnReturn(HostId node) {
        long used =
                cluster.nodes().stream().mapToLong(context.target()::memoryUsed).sum();
        long remaining = cluster.nodes().stream()
                .filter(other -> !other.equals(node))
                .mapToLong(other -> context.target().host(other).memoryBytes())
                .sum();
        return (balances() && 100 * used > BALANCER_PERCENT * remaining)
                || cluster.nodes().stream().anyMatch(this::isRebalanced);
    }

    StepPlan suspendBalancing() {
        StepPlan step = common.step("Turn off VM load balancing")
                .note(
                        "It runs every 30 minutes and would fill the repaired node with other VMs. Note the value that is shown.")
                .run("(Get-Cluster -Name $cluster).AutoBalancerMode");
        return ClusterSteps.awaitMigrations(setBalancerMode(step, 0));
    }

    StepPlan resumeBalancing() {
        return setBalancerMode(
                common.step("Turn VM load balancing back on")
                        .note("If you noted another value, use that. Also run this step if you abandon the procedure."),
                cluster.settings().get(ClusterProperty.AUTO_BALANCER_MODE));
    }

    private StepPlan setBalancerMode(StepPlan step, int mode) {
        return step.confirm()
                .run("(Get-Cluster -Name $cluster).AutoBalancerMode = " + mode)
                .expect(
                        "AutoBalancerMode is " + mode + ".",
                        state ->
                                state.cluster(cluster.id()).settings().get(ClusterProperty.AUTO_BALANCER_MODE) == mode);
    }

    public StepPlan moveTo(String title, VmBatch batch, HostId node) {
        return moveTo(title, batch, Nodes.named(List.of(node)));
    }

    private StepPlan moveTo(String title, VmBatch batch, Nodes node) {
        boolean rebalanced = isRebalanced(node.ids().getFirst());
        return move(title, batch, node, true)
                .expect(
                        "Each VM is running on " + node.title()
                                + (rebalanced
                                        ? ", or on another node if VM load balancing has moved it off this nearly full one."
                                        : "."),
                        "VMs",
                        batch.vms(),
                        (state, vm) -> RunbookContext.hasCopy(
                                state, vm, rebalanced ? cluster.nodes() : node.ids(), Vm::isRunning));
    }

    /// Moves VMs to a node, or away from it. A move without live migration is made offline, because a saved VM
    /// needs a compatible processor too.
    private StepPlan move(String title, VmBatch batch, Nodes node, boolean toNode) {

        String move = "$role | Move-ClusterVirtualMachineRole" + (toNode ? " -Node $node" : "") + " -MigrationType ";
        VmLoop loop = VmLoop.planned(batch)
                .group(batch.filter().isPresent() ? "Moved" : node.title())
                .find("$hosts")
                .run(
                        "$role = Get-ClusterGroup -Cluster $cluster -VMId $vm.VMId",
                        "if ($role.OwnerNode.Name " + (toNode ? "-eq" : "-ne") + " $node) { return }");
        return common.step(title)
                .note(
                        live
                                ? ""
                                : "Live migration is not possible between all nodes, so one VM at a time is shut down for the move.")
                .hosts(cluster.nodes())
                .run("$node = (Get-ClusterNode -Cluster $cluster -Name " + node.expression() + ").Name")
                .confirm()
                .forEach(
                        live
                                ? loop.run(move + "Live | Out-Null")
                                : loop.whileOff(context.startLimit(), move + "Quick | Out-Null"));
    }

    StepPlan moveOff(VmBatch batch, Nodes node) {
        return move("Move " + batch.title() + " off " + node.title(), batch, node, false)
                .expect(
                        "Each VM is running on another node.",
                        "VMs",
                        batch.vms(),
                        (state, vm) -> state.vm(vm.id()).isRunning()
                                && !node.ids().contains(state.vm(vm.id()).owner()));
    }
}
