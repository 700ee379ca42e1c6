package io.faultline.proof.runbook;

import io.faultline.advisor.ScenarioField;
import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.ClusterSettings;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.proof.FailureSimulator;
import io.faultline.source.Quantity;
import io.faultline.spaces.MediaType;
import io.faultline.spaces.Resiliency;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;

/// Validates standalone hosts, and creates a failover cluster and its volumes.
final class ClusterCreationSteps {

    private static final String ADD_DISKS = " | Add-ClusterDisk | Add-ClusterSharedVolume";
    private static final String ONLINE = "The Cluster Shared Volumes are online.";
    private static final String IN_POOL = " -CimSession $cluster -StoragePoolFriendlyName 'Pool1' -FriendlyName ";

    private final RunbookContext context;
    private final BlueprintTree start;
    private final Cluster cluster;
    private final ClusterSteps common;
    private final List<Volume> volumes;
    private final boolean production;

    ClusterCreationSteps(RunbookContext context, BlueprintTree start, Cluster cluster) {
        this.context = context;
        this.start = start;
        this.cluster = cluster;
        common = new ClusterSteps(context, cluster);
        production = context.cluster().filter(cluster::equals).isPresent();
        volumes = context.target().volumes().stream()
                .filter(volume -> cluster.id().equals(volume.cluster()) && !volume.share())
                .toList();
    }

    /// Returns the steps that create the cluster, and removes it from the starting blueprint if the simulator can.
    ///
    /// @param roles receives the steps that add the VMs, once these are on the hosts
    List<StepPlan> create(List<StepPlan> roles) {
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
        List<StepPlan> steps = new ArrayList<>();
        if (scripted) {
            steps.add(common.validate(cluster.nodes()));
            steps.add(newCluster(title));
        } else {
            steps.add(StepPlan.manual(
                    title,
                    RunbookContext.hostNames(cluster.nodes()),
                    "Install the Failover Clustering feature, run Test-Cluster, and then New-Cluster -NoStorage"
                            + (workgroup ? " -AdministrativeAccessPoint DNS" : "")
                            + ". The simulation of this design cannot start without the cluster, so it assumes that this is done.",
                    "Each host is a node of the cluster."));
        }
        if (context.design().topology().stretched()) {
            steps.add(common.defineSites());
        }
        if (!volumes.isEmpty()) {
            steps.addAll(scripted ? storage() : List.of(manualStorage()));
        }
        if (production) {
            roles.addAll(scripted ? roleSteps.scripted(vms) : List.of(roleSteps.manual()));
        } else {
            steps.add(StepPlan.manual(
                    "Complete the cluster " + cluster.id(),
                    "Cluster " + cluster.id(),
                    "Configure a witness. Convert any VMs that belong to this site, and make them clustered roles. The design does not cover them.",
                    "The cluster has a witness and runs its own VMs."));
        }
        return steps;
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
                .run("New-Cluster -Name $cluster -Node $hosts -NoStorage"));
        ClusterSettings defaults = ClusterSettings.defaultsOf(cluster.version());
        context.given().actual().site(production).settingsOn(cluster.version()).forEach((property, value) -> {
            if (value.intValue() != defaults.get(property)) {
                step.run("(Get-Cluster -Name $cluster)." + property + " = " + value);
            }
        });
        return step;
    }

    private StepPlan manualStorage() {
        String action = common.hasPool()
                ? "Run Enable-ClusterStorageSpacesDirect, and create " + Plural.of(volumes.size(), "volume") + " as "
                        + context.design().get(ScenarioField.RESILIENCY) + " with New-Volume."
                : "Add the shared disks with Add-ClusterDisk and Add-ClusterSharedVolume.";
        return StepPlan.manual(
                "Create the volumes of " + cluster.id(),
                "Cluster " + cluster.id(),
                action + (context.design().topology().stretched() ? " Each volume needs a copy at both sites." : "")
                        + " This is not simulated.",
                ONLINE);
    }

    private List<StepPlan> storage() {
        List<Volume> pooled = volumes.stream().filter(Volume::isPooled).toList();
        if (!pooled.isEmpty()) {
            return List.of(expectVolumes(pool(pooled), pooled));
        }
        if (production && FailureSimulator.standInStorage(context.design()).isPresent()) {
            return List.of(
                    manualStorage(),
                    expectVolumes(
                            common.step("Check the volumes")
                                    .after(
                                            "Shared disks take the place of this storage.",
                                            "Get-ClusterAvailableDisk -Cluster " + PowerShellText.literal(cluster.id())
                                                    + ADD_DISKS)
                                    .run("Get-ClusterSharedVolume -Cluster $cluster"),
                            volumes));
        }
        return List.of(expectVolumes(
                common.step(
                                production
                                        ? "Add all available shared disks as Cluster Shared Volumes"
                                        : "Add a Cluster Shared Volume for the replicas")
                        .note("Format the disks first, and present no disk that is in use or meant for a witness.")
                        .note(
                                production
                                        ? ""
                                        : "The design does not model the storage of this site. With local drives, create a Storage Spaces Direct volume instead.")
                        .confirm()
                        .run("Get-ClusterAvailableDisk -Cluster $cluster"
                                + (production ? "" : " | Select-Object -First 1") + ADD_DISKS),
                volumes));
    }

    private StepPlan expectVolumes(StepPlan step, List<Volume> expected) {
        return step.expect(
                ONLINE,
                "Volumes",
                expected,
                (state, volume) -> state.volumes().stream()
                                .anyMatch(found -> found.isCsv()
                                        && cluster.id().equals(found.cluster())
                                        && found.id().name().equals(volume.id().name()))
                        && (!volume.isPooled()
                                || state.storage().disks().stream()
                                        .allMatch(disk -> disk.resiliency()
                                                == context.design().get(ScenarioField.RESILIENCY))));
    }

    private StepPlan pool(List<Volume> pooled) {
        Resiliency resiliency = context.design().get(ScenarioField.RESILIENCY);
        StepPlan step = common.step("Enable Storage Spaces Direct and create the volumes as " + resiliency)
                .note(
                        "The pool claims every empty drive of the nodes. The VMs must be on other drives until they are moved.")
                .confirm()
                .run(
                        "Enable-ClusterStorageSpacesDirect -CimSession $cluster -PoolFriendlyName 'Pool1' -Confirm:$false");
        // The built-in tier templates differ between releases, so the step defines its own.
        String media =
                " -MediaType " + (context.design().get(ScenarioField.CAPACITY_MEDIA) == MediaType.HDD ? "HDD" : "SSD");
        if (resiliency.isNested() || resiliency.isTiered()) {
            step.run("New-StorageTier" + IN_POOL + "'MirrorTier'" + media
                    + " -ResiliencySettingName Mirror -NumberOfDataCopies " + (resiliency.isNested() ? 4 : 3));
        }
        if (resiliency.isTiered()) {
            step.note(
                    resiliency.isNested()
                            ? "The simulator warns that it ignores -ColumnIsolation. Real hosts need it."
                            : "");
            step.run("New-StorageTier" + IN_POOL + "'ParityTier'" + media
                    + " -ResiliencySettingName Parity -PhysicalDiskRedundancy "
                    + (resiliency.isNested()
                            ? "1 -NumberOfDataCopies 2 -NumberOfGroups 1 -FaultDomainAwareness StorageScaleUnit -ColumnIsolation PhysicalDisk"
                            : "2"));
        }
        pooled.forEach(volume -> step.run("New-Volume" + IN_POOL + PowerShellText.literal(volume.id())
                + " -FileSystem CSVFS_" + (context.design().values().isNo(ScenarioField.REFS) ? "NTFS" : "ReFS")
                + layout(resiliency, volume.sizeBytes())));
        return step;
    }

    private static String layout(Resiliency resiliency, long bytes) {
        if (resiliency.isTiered()) {
            long megabyte = 1L << 20;
            long mirror = resiliency.defaultMirrorBytes(bytes) / megabyte * megabyte;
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
