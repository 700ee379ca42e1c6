package io.faultline.planning.runbook;

import io.faultline.fabric.HostId;
import io.faultline.fabric.host.Directory;
import io.faultline.fabric.replica.ReplicaBroker;
import io.faultline.fabric.replica.ReplicaServer;
import io.faultline.fabric.state.FabricState;
import io.faultline.planning.result.verdict.Phrases;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/// Makes hosts Replica servers that accept only their replication partners.
record ReplicaServerStep(RunbookContext context, List<ReplicaSet> sets, List<HostId> hosts) {

    StepPlan plan(ReplicaSetupSteps setup, boolean certificates) {
        String names = Phrases.shortList(hosts.stream().map(HostId::name).toList());
        return setup.withCertificates(new StepPlan("Accept replication on " + names, context.location(hosts)))
                .note(
                        "Check the placeholder in $folder. The step authorizes the hosts and Replica Brokers in $partners. "
                                + (certificates
                                        ? "Set $suffix to the DNS suffix in their certificates. "
                                        : "Change $suffix if they are in another domain. ")
                                + "An existing Replica server that accepts any server keeps that setting, because other VMs may depend on it.")
                .hosts(hosts)
                .set("folder", context.storagePath(hosts.getFirst()) + "\\")
                .run("$partners = " + PowerShellText.array(partners()))
                .run("$suffix = "
                        + (certificates
                                ? PowerShellText.literal(Directory.DOMAIN)
                                : "(Get-VMHost -ComputerName $hosts[0]).FullyQualifiedDomainName"))
                .run(String.format(
                        Locale.ROOT,
                        """
                        foreach ($computer in $hosts) {
                            if (-not (Get-VMReplicationServer -ComputerName $computer).ReplicationEnabled) {
                                Set-VMReplicationServer -ComputerName $computer -ReplicationEnabled $true -AllowedAuthenticationType %s \
                        -ReplicationAllowedFromAnyServer $false -Force
                            }
                            if (-not (Get-VMReplicationServer -ComputerName $computer).ReplicationAllowedFromAnyServer) {
                                $allowed = @(Get-VMReplicationAuthorizationEntry -ComputerName $computer | ForEach-Object { $_.AllowedPrimaryServer })
                                foreach ($partner in $partners) {
                                    if ($allowed -contains "$partner.$suffix") { continue }
                                    New-VMReplicationAuthorizationEntry -ComputerName $computer -AllowedPrimaryServer "$partner.$suffix" \
                        -ReplicaStorageLocation $folder -TrustGroup 'DEFAULT'
                                }
                            }
                            Enable-NetFirewallRule -CimSession $computer -Name 'VIRT-HVR%sL-In-TCP-NoScope'
                        }""",
                        certificates ? "Certificate" + setup.thumbprint("$computer") : "Kerberos",
                        certificates ? "HTTPS" : "HTTP"))
                .expect(
                        "Each host accepts replication from its partners, and its firewall allows the listener.",
                        "Hosts",
                        hosts,
                        (state, host) -> {
                            ReplicaServer server = state.replicas().ground().server(host);
                            return server.enabled()
                                    && (server.anyServer()
                                            || server.entries().size()
                                                    >= partners().size())
                                    && (certificates ? server.httpsOpen() : server.httpOpen());
                        });
    }

    /// Returns the senders of both directions, because a failback reverses the replication.
    /// A VM can move to any production host, also to one that has no replicated VM today.
    private List<String> partners() {
        List<HostId> senders = new ArrayList<>();
        for (ReplicaSet set : sets) {
            if (!Collections.disjoint(hosts, set.replicaHosts())) {
                senders.addAll(context.productionHosts());
            }
            if (!Collections.disjoint(hosts, set.primaryHosts())) {
                senders.addAll(set.replicaHosts());
            }
        }
        return senders.stream().map(this::senderName).distinct().toList();
    }

    private String senderName(HostId host) {
        FabricState target = context.target();
        return target.isNode(host)
                ? target.replicas()
                        .ground()
                        .broker(target.clusterOf(host).id())
                        .map(ReplicaBroker::name)
                        .orElse(host.name())
                : host.name();
    }
}
