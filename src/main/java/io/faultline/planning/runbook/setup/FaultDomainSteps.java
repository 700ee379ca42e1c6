package io.faultline.planning.runbook.setup;

import static io.faultline.planning.runbook.PowerShellText.literal;

import io.faultline.advisor.ScenarioField;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.storage.Volume;
import io.faultline.planning.runbook.ClusterSteps;
import io.faultline.planning.runbook.PowerShellText;
import io.faultline.planning.runbook.RunbookContext;
import io.faultline.planning.runbook.StepPlan;
import io.faultline.source.Quantity;
import io.faultline.spaces.Resiliency;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// What makes a cluster span two sites, and the pool of a campus cluster. The simulator runs none of these commands.
///
/// The campus steps follow Microsoft's "Create a Storage Spaces Direct campus cluster".
record FaultDomainSteps(RunbookContext context, Cluster cluster) {
    /// Later cumulative updates replace KB5072033 in the list of hotfixes, so the build is compared.
    private static final String CHECK_BUILD = """
            foreach ($computer in $hosts) {
                $os = Invoke-Command -ComputerName $computer { Get-ItemProperty -Path 'HKLM:\\SOFTWARE\\Microsoft\\Windows NT\\CurrentVersion' }
                if ([version]"$($os.CurrentBuild).$($os.UBR)" -lt [version]'26100.7462') { throw "$computer needs KB5072033 or later." }
            }""";

    private static final String ENABLE_POOL = """
            & {
                $ErrorActionPreference = 'Stop'
                $cluster = CLUSTER
                $racks = @(Get-ClusterFaultDomain -CimSession $cluster -Type Rack)
                $outside = @(Get-ClusterFaultDomain -CimSession $cluster -Type Node | Where-Object ParentName -notin $racks.Name)
                if ($racks.Count -ne 2 -or $outside) { throw 'Every node must be in one of exactly two racks.' }
                if (-not (Get-Cluster -Name $cluster).S2DEnabled) { Enable-ClusterStorageSpacesDirect -CimSession $cluster }
                Get-StoragePool -CimSession $cluster -IsPrimordial $false | Update-StoragePool
                $pool = Get-StoragePool -CimSession $cluster -IsPrimordial $false
                if ($pool.CimInstanceProperties['Version'].Value -lt 29) { throw 'The pool version must be 29 or later.' }
                if ($pool.FaultDomainAwarenessDefault -ne 'StorageRack') { throw 'The pool would not survive the loss of a room.' }
            }""";

    private boolean isCampus() {
        return context.design().topology().campus();
    }

    private String location() {
        return "Cluster " + cluster.id();
    }

    /// Returns the update that a campus cluster needs; none for another cluster.
    List<StepPlan> beforeValidation() {
        String hosts = "$hosts = " + PowerShellText.array(cluster.nodes()) + "\n";
        return isCampus()
                ? List.of(StepPlan.manual(
                                "Install the update for campus clusters",
                                RunbookContext.hostNames(cluster.nodes()),
                                "Install the 2025-12 security update (KB5072033) or a later cumulative update on every node, restart, and check the build.",
                                "Every node has build 26100.7462 or later.")
                        .commands(hosts + CHECK_BUILD))
                : List.of();
    }

    /// Returns the tests of a pool that the simulated validation leaves out; none if it includes them.
    List<StepPlan> afterValidation() {
        boolean simulated = context.target().volumes().stream().anyMatch(Volume::isPooled);
        return simulated || !new ClusterSteps(context, cluster).hasPool()
                ? List.of()
                : List.of(StepPlan.manual(
                                "Validate the drives for Storage Spaces Direct",
                                RunbookContext.hostNames(cluster.nodes()),
                                "Read the report, and continue only if no test failed."
                                        + (isCampus() ? " All capacity drives must be SSD or NVMe." : ""),
                                "No validation test fails.")
                        .commands("Test-Cluster -Node " + PowerShellText.list(cluster.nodes())
                                + " -Include 'Storage Spaces Direct', 'Inventory', 'Network', 'System Configuration'"));
    }

    StepPlan define() {
        String commands = "$cluster = " + literal(cluster.id()) + "\n" + domain(true) + domain(false)
                + "Get-ClusterFaultDomain -CimSession $cluster";
        StepPlan step = isCampus()
                ? StepPlan.manual(
                        "Assign the nodes to two rack fault domains",
                        location(),
                        "Each room is one rack. Do this before Storage Spaces Direct is enabled: existing data does not move "
                                + "when the fault domains change. The witness must be in a third room.",
                        "There are exactly two racks, and each node is in that of its room.")
                : StepPlan.manual(
                        "Assign the nodes to their sites",
                        location(),
                        "This needs Windows Server 2016 or later.",
                        "Each node belongs to its site.");
        return step.commands(commands).assumedDone();
    }

    private String domain(boolean primary) {
        String name = literal((isCampus() ? "Room" : "Site") + (primary ? 1 : 2));
        List<HostId> nodes = context.hosts(host -> host.primarySite() == primary).stream()
                .filter(cluster.nodes()::contains)
                .toList();
        return "New-ClusterFaultDomain -CimSession $cluster -Type " + (isCampus() ? "Rack" : "Site") + " -Name " + name
                + "\nforeach ($node in " + PowerShellText.list(nodes)
                + ") { Set-ClusterFaultDomain -CimSession $cluster -Name $node -Parent " + name + " }\n";
    }

    /// Returns the step that enables the pool of a campus cluster and checks it before any volume exists.
    StepPlan enablePool() {
        return StepPlan.manual(
                        "Enable Storage Spaces Direct across both rooms",
                        location(),
                        "The pool claims every empty drive of the nodes, and its update cannot be undone. Create no volume if a check fails.",
                        "The pool has version 29 or later, and its fault domain awareness is StorageRack.")
                .commands(ENABLE_POOL.replace("CLUSTER", literal(cluster.id())));
    }

    /// Returns the commands that create the volumes of a campus cluster and show their copies.
    ///
    /// @param sized whether the design gives a volume its size; otherwise, the operator is asked
    String newVolumes(List<Volume> volumes, Predicate<Volume> sized) {
        Resiliency resiliency = context.design().get(ScenarioField.RESILIENCY);
        String pool = " -CimSession $cluster -StoragePoolFriendlyName $pool -FriendlyName ";
        String tier = resiliency.isNested()
                ? "New-StorageTier" + pool
                        + "'NestedMirror' -MediaType SSD -ResiliencySettingName Mirror -NumberOfDataCopies 4\n"
                : "";
        String layout = resiliency.isNested()
                ? " -StorageTierFriendlyNames 'NestedMirror' -StorageTierSizes "
                : " -ResiliencySettingName " + resiliency.setting()
                        + " -ProvisioningType Fixed -PhysicalDiskRedundancy "
                        + resiliency.redundancy()
                        + (resiliency == Resiliency.FOUR_COPY_MIRROR ? " -NumberOfDataCopies 4" : "") + " -Size ";
        return "$cluster = " + literal(cluster.id())
                + "\n$pool = (Get-StoragePool -CimSession $cluster -IsPrimordial $false).FriendlyName\n" + tier
                + volumes.stream()
                        .map(volume -> "New-Volume" + pool + literal(volume.id()) + " -FileSystem CSVFS_ReFS" + layout
                                + (sized.test(volume)
                                        ? Quantity.print(volume.sizeBytes())
                                        : "(1GB * [long](Read-Host 'Size in whole GB'))")
                                + "\n")
                        .collect(Collectors.joining())
                + "Get-VirtualDisk -CimSession $cluster | Format-Table FriendlyName, NumberOfDataCopies, FaultDomainAwareness, HealthStatus";
    }
}
