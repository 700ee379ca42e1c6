package io.faultline.planning.runbook.setup;

import io.faultline.advisor.ScenarioField;
import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.HostId;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.ClusterProperty;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.runbook.ClusterSteps;
import io.faultline.planning.runbook.PowerShellText;
import io.faultline.planning.runbook.RunbookContext;
import io.faultline.planning.runbook.RunbookNames;
import io.faultline.planning.runbook.StartingPoint;
import io.faultline.planning.runbook.StepPlan;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Scripts the settings of the production cluster, and takes them out of the starting blueprint.
record ClusterSettingSteps(RunbookContext context, BlueprintTree start, Cluster cluster) {

    /// A new cluster also lacks the settings that the scenario states.
    void addTo(SetupSequence sequence) {
        StartingPoint today = context.today();
        boolean isNew = today.needsCluster(true);
        Witness witness = cluster.quorum().witness();
        if (witness != null && (isNew || today.requires(ChangeKind.WITNESS))) {
            start.cluster(cluster).remove("witness");
            if (witness.kind() == Witness.Kind.FILE_SHARE) {
                start.at("witnessShares").append().setScalar(RunbookNames.WITNESS_SHARE);
            } else if (witness.kind() == Witness.Kind.DISK) {
                BlueprintTree san = start.at("storage").append().put("name", "Witness SAN");
                san.at("rawDisks").append().put("name", "Witness LUN").put("size", "1GB");
            }
            // A new cluster gets its disks with the volumes, which is still before any VM arrives.
            sequence.add(
                    isNew && witness.kind() == Witness.Kind.DISK ? ChangeKind.VOLUMES : ChangeKind.WITNESS,
                    witness(step("Configure a " + Phrases.witness(witness.kind())), witness)
                            .expect(
                                    "The witness is online.",
                                    state ->
                                            state.cluster(cluster.id()).quorum().hasWitness()));
        }
        Optional<Duration> period = context.design().values().given().get(ScenarioField.RESILIENCY_PERIOD);
        if (today.requires(ChangeKind.RESILIENCY_PERIOD)
                || (isNew && period.isPresent() && cluster.version().hasComputeResiliency())) {
            String seconds =
                    period.map(time -> String.valueOf(time.toSeconds())).orElse("");
            start.cluster(cluster).at("settings").put("ResiliencyDefaultPeriod", seconds);
            sequence.add(ChangeKind.RESILIENCY_PERIOD, resiliencyPeriod());
        }
        if (today.requires(ChangeKind.NODE_VOTES)
                || !context.hosts(host -> host.clusterNode() && !host.votes() && (isNew || today.joins(host)))
                        .isEmpty()) {
            sequence.add(ChangeKind.NODE_VOTES, votes());
        }
        today.change(ChangeKind.STANDBY_HOST)
                .ifPresent(change -> context.productionHosts().stream()
                        .filter(host -> context.vmsOn(host).isEmpty())
                        .max(Comparator.comparingLong(
                                host -> context.target().host(host).memoryBytes()))
                        .ifPresent(host -> sequence.add(change.kind(), freeHost(step(change.text()), host))));
    }

    private StepPlan step(String title) {
        return new ClusterSteps(context, cluster).step(title);
    }

    private StepPlan resiliencyPeriod() {
        long seconds = context.design().resiliencyPeriod().toSeconds();
        return step("Set ResiliencyDefaultPeriod to " + seconds + " s")
                .run("(Get-Cluster -Name $cluster).ResiliencyDefaultPeriod = " + seconds)
                .expect(
                        "The cluster restarts the VMs of an isolated node after " + seconds + " s.",
                        state -> state.cluster(cluster.id()).settings().get(ClusterProperty.RESILIENCY_DEFAULT_PERIOD)
                                == seconds);
    }

    private StepPlan votes() {
        start.cluster(cluster).at("nodes").items().forEach(node -> node.remove("nodeWeight"));
        StepPlan step = step("Set the node votes").confirm();
        // Votes are given before others are taken away, so that the cluster keeps quorum.
        for (int weight : List.of(1, 0)) {
            List<HostId> nodes = cluster.nodes().stream()
                    .filter(node -> context.target().node(node).weight() == weight)
                    .toList();
            if (!nodes.isEmpty()) {
                step.run("foreach ($node in " + PowerShellText.list(nodes)
                        + ") { (Get-ClusterNode -Cluster $cluster -Name $node).NodeWeight = " + weight + " }");
            }
        }
        return step.expect(
                "Each node has this NodeWeight.",
                "Nodes",
                cluster.nodes(),
                (state, node) ->
                        state.node(node).weight() == context.target().node(node).weight());
    }

    private static StepPlan witness(StepPlan step, Witness witness) {
        return switch (witness.kind()) {
            case FILE_SHARE ->
                step.note("Replace the placeholder in $share with a share to which the cluster can write.")
                        .note("It must not depend on the cluster, or on one site of a stretch cluster.")
                        .set("share", RunbookNames.WITNESS_SHARE)
                        .confirm()
                        .run("Set-ClusterQuorum -Cluster $cluster -FileShareWitness $share");
            case DISK ->
                step.note(
                                "First present a new shared disk of 1 GB to every node. The script formats a RAW disk of that size.")
                        .set("disk", "Witness Disk")
                        .confirm()
                        .run("""
                                if ((Get-ClusterResource -Cluster $cluster).Name -notcontains $disk) {
                                    $raw = @(Get-Disk -CimSession $cluster | Where-Object { $_.PartitionStyle -eq 'RAW' -and $_.Size -le 2GB })
                                    if ($raw.Count -ne 1) { throw 'Expected exactly one RAW disk of at most 2 GB.' }
                                    Initialize-Disk -CimSession $cluster -Number $raw[0].Number
                                    New-Partition -CimSession $cluster -DiskNumber $raw[0].Number -UseMaximumSize | Format-Volume -FileSystem NTFS
                                    $resource = Get-ClusterAvailableDisk -Cluster $cluster | Where-Object Number -eq $raw[0].Number | Add-ClusterDisk
                                    $resource.Name = $disk
                                }""")
                        .run("Set-ClusterQuorum -Cluster $cluster -DiskWitness $disk");
            case CLOUD ->
                step.note("Create a general-purpose Azure storage account first.")
                        .inSimulation("The simulator accepts any name and does not ask for the key.")
                        .confirm()
                        .run("$account = Read-Host 'Name of the storage account'")
                        .run("$key = Read-Host 'Access key' -AsSecureString")
                        .run("Set-ClusterQuorum -Cluster $cluster -CloudWitness -AccountName $account -AccessKey"
                                + " ([pscredential]::new('key', $key).GetNetworkCredential().Password)");
        };
    }

    private StepPlan freeHost(StepPlan step, HostId host) {
        start.cluster(cluster).at("settings").remove("AutoBalancerMode");
        boolean balances = cluster.version().isAtLeast(WindowsVersion.WS2016);
        return step.inSimulation(
                        "The simulation starts with the VMs already moved, so its time does not include the drain.")
                .set("node", host)
                .confirm()
                .run(balances ? "(Get-Cluster -Name $cluster).AutoBalancerMode = 0" : "")
                .run("Suspend-ClusterNode -Cluster $cluster -Name $node -Drain -Wait")
                .run("Resume-ClusterNode -Cluster $cluster -Name $node -Failback NoFailback")
                .expect(
                        "The node is Up and has no VMs, and VM load balancing is off.",
                        state -> state.takesRoles(host)
                                && state.vmsOn(host).isEmpty()
                                && (!balances
                                        || state.cluster(cluster.id())
                                                        .settings()
                                                        .get(ClusterProperty.AUTO_BALANCER_MODE)
                                                == 0));
    }
}
