package io.faultline.planning.runbook;

import io.faultline.fabric.HostId;
import io.faultline.fabric.NodeState;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.precondition.Validation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The steps on cluster nodes that patching and failover have in common.
public final class ClusterSteps {

    public static final String FIND_CLUSTER = "Get-Cluster -Name $hosts[0] -ErrorAction SilentlyContinue";
    private static final Duration REJOIN_LIMIT = Duration.ofMinutes(30);
    private static final Duration COPY_LIMIT = Duration.ofHours(24);
    private static final String NODES = "Get-ClusterNode -Cluster $cluster";

    private final RunbookContext context;
    private final Cluster cluster;
    private final boolean pooled;

    public ClusterSteps(RunbookContext context, Cluster cluster) {
        this.context = context;
        this.cluster = cluster;
        pooled = context.target().volumes().stream()
                .anyMatch(volume -> volume.isPooled() && cluster.id().equals(volume.cluster()));
    }

    public StepPlan step(String title) {
        return new StepPlan(title, "Cluster " + cluster.id()).set("cluster", cluster.id());
    }

    public StepPlan awaitHealthy() {
        StepPlan step = step("Wait until the cluster is healthy")
                .waitUntil(
                        "all nodes to be Up", "-not (" + NODES + " | Where-Object State -ne 'Up')", 10, REJOIN_LIMIT);
        if (pooled) {
            step.waitUntil(
                    "healthy virtual disks",
                    "-not (Get-VirtualDisk -CimSession $cluster | Where-Object HealthStatus -ne 'Healthy')",
                    30,
                    COPY_LIMIT);
        } else if (context.design().topology().stretched()
                || context.design().storage().kind() == StorageLayout.Kind.POOL) {
            step.note("Also check that all volumes are healthy and synchronized.");
        }
        return awaitMigrations(step)
                .expect(
                        "Every node is Up and no VM is migrating." + (pooled ? " Every virtual disk is healthy." : ""),
                        "Nodes",
                        cluster.nodes(),
                        (state, node) ->
                                state.takesRoles(node) && state.migrations().isEmpty());
    }

    static StepPlan awaitMigrations(StepPlan step) {
        String migrating =
                "Get-VM -ComputerName $hosts | Where-Object OperationalStatus -contains 'MigratingVirtualMachine'";
        return step.run("$hosts = (" + NODES + ").Name")
                .waitUntil("migrations to end", "-not (" + migrating + ")", 30, COPY_LIMIT);
    }

    /// Some nodes, with their name in a title and their expression in a script.
    record Nodes(List<HostId> ids, String title, String expression) {
        static Nodes named(List<HostId> ids) {
            return new Nodes(
                    ids, Phrases.shortList(ids.stream().map(HostId::name).toList()), PowerShellText.list(ids));
        }

        /// Returns the node that the operator has entered.
        static Nodes selected(HostId id) {
            return new Nodes(List.of(id), "the host", ProcedureParameter.HOST);
        }
    }

    /// Several nodes are all paused first, so that no VM moves from one of them to another.
    StepPlan drain(Nodes drained) {
        List<HostId> nodes = drained.ids();
        return step("Drain " + drained.title())
                .run("$hosts = " + drained.expression())
                .note(
                        "If the drain fails, the VMs keep running. Run it again, or end the maintenance with Resume-ClusterNode.")
                .confirm()
                .run(
                        nodes.size() == 1
                                ? ""
                                : NODES + " -Name $hosts | Where-Object State -eq 'Up' | Suspend-ClusterNode")
                .run("$problem = ''")
                .run(
                        "try { foreach ($node in $hosts) { Suspend-ClusterNode -Cluster $cluster -Name $node -Drain -Wait } } catch { $problem = \"$_\" }")
                .run("""
    $left = @(Get-VM -ComputerName $hosts | Where-Object State -eq 'Running')
    if ($left) { throw "Failed for: $($left.Name -join '; '). They are still running here. $problem" }
    if ($problem) { throw $problem }""")
                .expect(
                        "Each drained node is Paused and runs no VMs.",
                        "Nodes",
                        nodes,
                        (state, node) -> state.node(node).paused()
                                && state.vmsOn(node).stream().noneMatch(Vm::isRunning));
    }

    StepPlan resume(Nodes nodes) {
        return step("Resume " + nodes.title() + " and fail back")
                .run("$hosts = " + nodes.expression())
                .confirm()
                .run(NODES + " -Name $hosts | Where-Object State -ne 'Up' | Resume-ClusterNode -Failback Immediate")
                .expect("Each resumed node is Up.", "Nodes", nodes.ids(), FabricState::takesRoles);
    }

    StepPlan awaitRejoin(HostId node) {
        return step("Wait for the host to rejoin the cluster")
                .waitUntil("the node", "(" + NODES + " -Name $hostName).State -eq 'Paused'", 10, REJOIN_LIMIT)
                .expect("The node is Paused.", state -> state.node(node).state() == NodeState.PAUSED);
    }

    /// Returns the step that turns storage maintenance mode on or off; none without Storage Spaces Direct.
    List<StepPlan> storageMaintenance(HostId node, boolean enable) {
        String verb = enable ? "Enable" : "Disable";
        String title = verb + " storage maintenance mode on the host";
        String expected = "The drives of the node are " + (enable ? "in" : "out of") + " maintenance mode.";
        if (!pooled) {
            return context.design().storage().kind() == StorageLayout.Kind.POOL
                    ? List.of(
                            StepPlan.manual(title, "Cluster " + cluster.id(), "Run this in the same session.", expected)
                                    .commands("$cluster = " + PowerShellText.literal(cluster.id())
                                            + "\nGet-StorageFaultDomain -CimSession $cluster -Type StorageScaleUnit | Where-Object FriendlyName -eq $hostName |\n    "
                                            + verb + "-StorageMaintenanceMode -CimSession $cluster"))
                    : List.of();
        }
        StepPlan step = step(title)
                .run("$name = (" + NODES + " -Name $hostName).Name")
                .run(
                        "$unit = Get-StorageFaultDomain -CimSession $cluster -Type StorageScaleUnit | Where-Object FriendlyName -eq $name")
                .run("if (-not $unit) { throw 'The node has no storage scale unit.' }");
        return List.of((enable ? step.confirm() : step)
                .run("$unit | " + verb + "-StorageMaintenanceMode -CimSession $cluster")
                .expect(
                        expected,
                        state -> state.storage().drives().stream()
                                .filter(drive -> drive.host().equals(node))
                                .allMatch(drive -> drive.contact().maintenance() == enable)));
    }

    /// Returns whether the design gives this cluster a pool, simulated or not.
    public boolean hasPool() {
        return context.design().storage().kind() == StorageLayout.Kind.POOL
                && context.cluster().filter(cluster::equals).isPresent();
    }

    /// Returns the step that validates all nodes before some of them join.
    public StepPlan validate(List<HostId> joining) {
        List<Validation.Category> categories =
                new ArrayList<>(List.of(Validation.Category.NETWORK, Validation.Category.SYSTEM));
        if (pooled) {
            categories.add(Validation.Category.SPACES_DIRECT);
        } else if (!hasPool() && joining.equals(cluster.nodes())) {
            // The storage tests take disks offline, so a running cluster leaves them out.
            categories.add(Validation.Category.STORAGE);
        }
        return new StepPlan("Validate the hosts for " + cluster.id(), RunbookContext.hostNames(cluster.nodes()))
                .note(
                        "If the installation needs a restart, the step stops before the validation: restart the hosts that it names, and run it again. Read the validation report, and continue only if no test failed.")
                .hosts(cluster.nodes())
                .run("$joining = " + PowerShellText.array(joining))
                .run("$tests = 'Inventory', " + PowerShellText.list(categories))
                .run(
                        categories.contains(Validation.Category.STORAGE)
                                ? "if (" + FIND_CLUSTER
                                        + ") { $tests = $tests -ne 'Storage' } # It takes disks offline."
                                : "")
                .confirm()
                .run(
                        "$restart = @($joining | Where-Object { (Install-WindowsFeature -ComputerName $_ -Name Failover-Clustering -IncludeManagementTools).RestartNeeded -eq 'Yes' })")
                .run("if ($restart) { throw \"Restart $($restart -join ', '), then run this step again.\" }")
                .run("Test-Cluster -Node $hosts -Include $tests")
                .expect(
                        "No validation test fails.",
                        state -> Validation.of(state, cluster.nodes()).stream()
                                .noneMatch(row -> categories.contains(row.category())
                                        && row.result() == Validation.Result.FAILED));
    }

    /// Completes a step that makes hosts join the cluster.
    public StepPlan awaitNodes(StepPlan step) {
        return step.waitUntil(
                        "all nodes to be Up", "-not (" + NODES + " | Where-Object State -ne 'Up')", 10, REJOIN_LIMIT)
                .expect("Each host is a node of the cluster.", "Hosts", cluster.nodes(), FabricState::isNode);
    }
}
