package io.faultline.planning.runbook.setup;

import io.faultline.advisor.ScenarioField;
import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.ClusterSettings;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.runbook.ClusterSteps;
import io.faultline.planning.runbook.PowerShellText;
import io.faultline.planning.runbook.RunbookContext;
import io.faultline.planning.runbook.StepPlan;
import io.faultline.source.Quantity;
import io.faultline.spaces.MediaType;
import io.faultline.spaces.Resiliency;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Validates standalone hosts, and creates a failover cluster and its volumes.
final class ClusterCreationSteps {

    private static final String IN_POOL = " -CimSession $cluster -StoragePoolFriendlyName 'Pool1' -FriendlyName ";

    private final RunbookContext context;
    private final BlueprintTree start;
    private final Cluster cluster;
    private final ClusterSteps common;

    private final boolean production;

    ClusterCreationSteps(RunbookContext context, BlueprintTree start, Cluster cluster) {
        this.context = context;
        this.start = start;
        this.cluster = cluster;
        common = new ClusterSteps(context, cluster);
        production = context.cluster().filter(cluster::equals).isPresent();
    }

    /// Adds the steps, and removes the cluster from the starting blueprint if the simulator can.
    void addTo(SetupSequence sequence) {
        var roleSteps = new ClusterRoleSteps(context, cluster);
        List<Vm> vms = production ? context.vms() : List.of();
        boolean workgroup = context.design().values().isNo(ScenarioField.DOMAIN);
        boolean scripted = !workgroup
                && cluster.id().index() == start.clusters().size() - 1
                && roleSteps.canScript(vms)
                && start.tryEdit(blueprint -> {
                    detach(blueprint);
                    roleSteps.detach(blueprint, vms);
                });
        String title = "Create the failover cluster " + cluster.id();
        var faultDomains = new FaultDomainSteps(context, cluster);
        List<StepPlan> steps = new ArrayList<>(faultDomains.beforeValidation());
        if (scripted) {
            steps.addAll(new VolumeSteps(context, cluster).beforeValidation());
            steps.add(common.validate(cluster.nodes()));
            steps.addAll(faultDomains.afterValidation());
            steps.add(newCluster(title));
        } else {
            steps.add(StepPlan.manual(
                            title,
                            RunbookContext.hostNames(cluster.nodes()),
                            "Install the Failover Clustering feature, run Test-Cluster, and then New-Cluster -NoStorage"
                                    + (workgroup ? " -AdministrativeAccessPoint DNS" : "")
                                    + ".",
                            "Each host is a node of the cluster.")
                    .assumedDone()
                    .applying(new ManualWork.JoinCluster(cluster.id(), cluster.nodes())));
            steps.addAll(faultDomains.afterValidation());
        }
        if (context.design().topology().stretched()) {
            sequence.add(ChangeKind.JOIN_SITES, faultDomains.define());
        }
        // The clusters are visited last to first, and must be created in the order of their IDs.
        sequence.addFirst(ChangeKind.CLUSTER, steps);
        sequence.addFirst(ChangeKind.VOLUMES, new VolumeSteps(context, cluster).forNewCluster(scripted, this::pool));
        if (production) {
            sequence.add(ChangeKind.CLUSTERED_ROLES, scripted ? roleSteps.scripted(vms) : List.of(roleSteps.manual()));
        } else {
            sequence.add(
                    ChangeKind.VM_MIGRATION,
                    StepPlan.manual(
                            "Complete the cluster " + cluster.id(),
                            "Cluster " + cluster.id(),
                            "Configure a witness. Convert any VMs that belong to this site, and make them clustered roles. The design does not cover them.",
                            "The cluster has a witness and runs its own VMs."));
        }
    }

    private void detach(BlueprintTree blueprint) {
        blueprint.detachNodes(cluster.nodes().size());
        for (BlueprintTree array : blueprint.at("storage").items()) {
            if (array.text("cluster").equals(cluster.id().name())) {
                array.put("shared", "yes").remove("cluster");
            }
        }
    }

    private StepPlan newCluster(String title) {
        StepPlan step = common.awaitNodes(new StepPlan(title, RunbookContext.hostNames(cluster.nodes()))
                .note("The name must not be in use. Without DHCP, add -StaticAddress.")
                .set("cluster", cluster.id())
                .hosts(cluster.nodes())
                .confirm()
                .run("if ((" + ClusterSteps.FIND_CLUSTER
                        + ").Name -ne $cluster) { New-Cluster -Name $cluster -Node $hosts -NoStorage }"));
        ClusterSettings defaults = ClusterSettings.defaultsOf(cluster.version());
        context.given().actual().site(production).settingsOn(cluster.version()).forEach((property, value) -> {
            if (value.intValue() != defaults.get(property)) {
                step.run("(Get-Cluster -Name $cluster)." + property + " = " + value);
            }
        });
        return step;
    }

    private StepPlan pool(List<Volume> pooled) {
        Resiliency resiliency = context.design().get(ScenarioField.RESILIENCY);
        StepPlan step = common.step("Enable Storage Spaces Direct and create the volumes as " + resiliency)
                .note(
                        "The pool claims every empty drive of the nodes. The VMs must be on other drives until they are moved.")
                .confirm()
                .run(
                        "if (-not (Get-Cluster -Name $cluster).S2DEnabled) {"
                                + " Enable-ClusterStorageSpacesDirect -CimSession $cluster -PoolFriendlyName 'Pool1' -Confirm:$false }");
        // The built-in tier templates differ between releases, so the step defines its own.
        String media =
                " -MediaType " + (context.design().get(ScenarioField.CAPACITY_MEDIA) == MediaType.HDD ? "HDD" : "SSD");
        if (resiliency.isNested() || resiliency.isTiered()) {
            createOnce(
                    step,
                    "Get-StorageTier",
                    "New-StorageTier",
                    "MirrorTier",
                    media + " -ResiliencySettingName Mirror -NumberOfDataCopies " + (resiliency.isNested() ? 4 : 3));
        }
        if (resiliency.isTiered()) {
            createOnce(
                    step,
                    "Get-StorageTier",
                    "New-StorageTier",
                    "ParityTier",
                    media
                            + " -ResiliencySettingName Parity -PhysicalDiskRedundancy "
                            + (resiliency.isNested()
                                    ? "1 -NumberOfDataCopies 2 -NumberOfGroups 1 -FaultDomainAwareness StorageScaleUnit -ColumnIsolation PhysicalDisk"
                                    : "2"));
        }
        pooled.forEach(volume -> createOnce(
                step,
                "Get-VirtualDisk",
                "New-Volume",
                volume.id(),
                " -FileSystem CSVFS_" + (context.design().values().isNo(ScenarioField.REFS) ? "NTFS" : "ReFS")
                        + layout(resiliency, volume.sizeBytes())));
        return step;
    }

    private static void createOnce(StepPlan step, String query, String cmdlet, Object name, String options) {
        String literal = PowerShellText.literal(name);
        step.run("if ((" + query + " -CimSession $cluster).FriendlyName -notcontains " + literal + ") { " + cmdlet
                + IN_POOL + literal + options + " }");
    }

    private String layout(Resiliency resiliency, long bytes) {
        if (resiliency.isTiered()) {
            long gigabyte = 1L << 30;
            Optional<Integer> percent = context.design().values().stated().get(ScenarioField.MIRROR_PERCENT);
            long exact = percent.map(share -> bytes * share / 100).orElse(resiliency.defaultMirrorBytes(bytes));
            long mirror = Math.max(1, exact / gigabyte) * gigabyte;
            return " -StorageTierFriendlyNames 'MirrorTier', 'ParityTier' -StorageTierSizes " + Quantity.print(mirror)
                    + ", " + Quantity.print(bytes - mirror);
        }
        return (resiliency.isNested()
                        ? " -StorageTierFriendlyNames 'MirrorTier' -StorageTierSizes "
                        : " -ResiliencySettingName " + resiliency.setting() + " -PhysicalDiskRedundancy "
                                + resiliency.redundancy() + " -Size ")
                + Quantity.print(bytes);
    }
}
