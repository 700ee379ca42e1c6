package io.faultline.planning.runbook;

import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Workload;
import io.faultline.fabric.HostId;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.replica.ReplicaBroker;
import io.faultline.fabric.replica.ReplicationSettings;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.runbook.RunbookContext.VmBatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Sets up Hyper-V Replica in both directions. Every step leaves alone what is already configured.
public final class ReplicaSetupSteps {

    private final RunbookContext context;
    private final List<ReplicaSet> sets;
    private final boolean certificates;

    public ReplicaSetupSteps(RunbookContext context, List<ReplicaSet> sets) {
        this.context = context;
        this.sets = sets;
        certificates = context.design().values().isNo(ScenarioField.DOMAIN);
    }

    public List<StepPlan> steps() {
        List<StepPlan> steps = new ArrayList<>();
        List<HostId> hosts = sets.stream()
                .flatMap(set -> Stream.concat(set.replicaHosts().stream(), set.primaryHosts().stream()))
                .distinct()
                .toList();
        if (certificates && !hosts.isEmpty()) {
            steps.add(StepPlan.manual(
                    "Install the certificates",
                    context.location(hosts),
                    "Install a certificate for client and server authentication on each host, and one for the Replica Broker on each cluster node.",
                    "Every host trusts the certificates of the others."));
        }
        hosts.stream()
                .filter(context.target()::isNode)
                .map(context.target()::clusterOf)
                .distinct()
                .forEach(cluster -> steps.add(broker(cluster)));
        hosts.stream()
                .collect(Collectors.groupingBy(
                        host -> context.target().isNode(host)
                                ? context.location(context.peers(host))
                                : context.storagePath(host),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .forEach(group -> steps.add(new ReplicaServerStep(context, sets, group).plan(this, certificates)));
        for (ReplicaSet set : ReplicaSet.joinLocal(context, sets)) {
            batches(context, set).forEach(batch -> steps.add(enable(batch, set)));
        }
        return steps;
    }

    /// Returns the VMs of a set. The titles name their host if the hosts of one site replicate to each other.
    public static List<VmBatch> batches(RunbookContext context, ReplicaSet set) {

        return context.batches(set.vms()).stream()
                .map(batch -> new VmBatch(batch.title() + set.titleSuffix(), batch.vms()))
                .toList();
    }

    /// Follows Microsoft's page on configuring a failover cluster for Hyper-V Replica.
    private StepPlan broker(Cluster cluster) {
        return new ClusterSteps(context, cluster)
                .step("Add the Hyper-V Replica Broker to " + cluster.id())
                .note(
                        "Check that $network is the management network. Without DHCP, replace EnableDhcp = 1 with EnableDhcp = 0, Address and SubnetMask. The cluster must be allowed to create the computer account.")
                .set(
                        "broker",
                        context.target()
                                .replicas()
                                .ground()
                                .broker(cluster.id())
                                .orElseThrow()
                                .name())
                .set("type", "Virtual Machine Replication Broker")
                .run("""
                        if (-not (Get-ClusterResource -Cluster $cluster | Where-Object ResourceType -eq $type)) {
                            $network = Get-ClusterNetwork -Cluster $cluster | Where-Object Role -eq 'ClusterAndClient' | Select-Object -First 1
                            $address = "IP Address $broker"
                            $present = (Get-ClusterResource -Cluster $cluster).Name
                            if ((Get-ClusterGroup -Cluster $cluster).Name -notcontains $broker) { Add-ClusterGroup -Cluster $cluster -Name $broker -GroupType VMReplicaBroker }
                            if ($present -notcontains $broker) {
                                if ($present -notcontains $address) { Add-ClusterResource -Cluster $cluster -Group $broker -Name $address -ResourceType 'IP Address' }
                                Get-ClusterResource -Cluster $cluster -Name $address | Set-ClusterParameter -Multiple @{ Network = $network.Name; EnableDhcp = 1 }
                                Add-ClusterResource -Cluster $cluster -Group $broker -Name $broker -ResourceType 'Network Name'
                                Get-ClusterResource -Cluster $cluster -Name $broker | Set-ClusterParameter -Name DnsName -Value $broker
                                Add-ClusterResourceDependency -Cluster $cluster -Resource $broker -Provider $address
                            }
                            Add-ClusterResource -Cluster $cluster -Group $broker -Name "$type $broker" -ResourceType $type
                            Add-ClusterResourceDependency -Cluster $cluster -Resource "$type $broker" -Provider $broker
                        }
                        $resource = Get-ClusterResource -Cluster $cluster | Where-Object ResourceType -eq $type
                        if ($resource.State -ne 'Online') { Start-ClusterGroup -Cluster $cluster -Name $resource.OwnerGroup.Name }""")
                .expect(
                        "The broker is online.",
                        state -> state.replicas()
                                .ground()
                                .broker(cluster.id())
                                .filter(ReplicaBroker::online)
                                .isPresent());
    }

    private StepPlan enable(VmBatch batch, ReplicaSet set) {
        List<HostId> hosts = set.primaryHosts();
        // Only the server and the frequency can differ between VMs.
        ReplicationSettings first = settings(batch.vms().getFirst());
        VmLoop loop = VmLoop.planned(batch.vms())
                .group(set.local() ? hosts.getFirst().name() : "Replicated")
                .column("Server", vm -> settings(vm).server())
                .findPrimary("$hosts");
        if (context.target().isNode(set.replicaHosts().getFirst())) {
            loop.column(
                    "ReplicaNode",
                    vm -> context.target()
                            .vm(context.replication(vm).replica())
                            .owner()
                            .name());
        }
        String options = first.recoveryHistory() == 0 ? "" : " -RecoveryHistory " + first.recoveryHistory();
        if (context.target().host(hosts.getFirst()).windows() != WindowsVersion.WS2012) {
            loop.column("FrequencySec", vm -> settings(vm).interval().toSeconds());
            options += " -ReplicationFrequencySec $row.FrequencySec";
        }
        String sqlTiers = batch.vms().stream()
                .map(vm -> context.design().group(context.designVm(vm)))
                .filter(tier -> tier.kind() == Workload.Kind.SQL_SERVER)
                .map(VmGroup::name)
                .distinct()
                .collect(Collectors.joining(", "));
        if (!sqlTiers.isEmpty()) {
            options += " -EnableWriteOrderPreservationAcrossDisks $true";
        }
        loop.run(
                "if ($vm.ReplicationState -ne 'Disabled') { "
                        + (options.isEmpty() ? "" : "Set-VMReplication -VM $vm" + options + "; ") + "return }",
                "Enable-VMReplication -VM $vm -ReplicaServerName $row.Server -ReplicaServerPort " + first.port()
                        + " -AuthenticationType " + first.authentication() + thumbprint("$vm.ComputerName") + options);
        return withCertificates(new StepPlan("Enable replication of " + batch.title(), context.location(hosts)))
                .note(consistencyNote(sqlTiers))
                .inSimulation(sqlTiers.isEmpty() ? "" : "The simulator ignores the write order, with a warning.")
                .hosts(hosts)
                .confirm()
                .forEach(loop)
                .expect(
                        "Replication is enabled as in the VM list.",
                        "VMs",
                        batch.vms(),
                        (state, vm) -> RunbookContext.hasReplication(
                                state,
                                vm,
                                found -> found.settings()
                                        .interval()
                                        .equals(settings(vm).interval())));
    }

    private static String consistencyNote(String sqlTiers) {
        String note =
                "This step sets up crash-consistent recovery points only: after an unplanned failover, a VM starts as after a power loss. "
                        + "To add application-consistent points, run Set-VMReplication with -VSSSnapshotFrequencyHour (1 to 12) and a -RecoveryHistory that covers that interval. "
                        + "Such a point can be older than the RPO allows.";
        return sqlTiers.isEmpty()
                ? note
                : note + " Consider them for SQL Server (" + sqlTiers
                        + "), and check their effect on your database backups. "
                        + "Microsoft supports SQL Server on Hyper-V Replica only with -EnableWriteOrderPreservationAcrossDisks, which this step sets, "
                        + "and not with availability groups, failover cluster instances, database mirroring, log shipping or SQL Server replication.";
    }

    private ReplicationSettings settings(Vm vm) {
        return context.replication(vm).settings();
    }

    /// Defines what [#thumbprint] needs.
    StepPlan withCertificates(StepPlan step) {
        return step.run(
                !certificates
                        ? ""
                        : "$certificate = { (Get-ChildItem -Path Cert:\\LocalMachine\\My"
                                + " | Where-Object Subject -like \"CN=$env:COMPUTERNAME*\" | Sort-Object NotAfter | Select-Object -Last 1).Thumbprint }");
    }

    /// Returns the certificate parameter for a host; empty with Kerberos.
    String thumbprint(String computer) {
        return certificates
                ? " -CertificateThumbprint (Invoke-Command -ComputerName " + computer + " -ScriptBlock $certificate)"
                : "";
    }
}
