package io.faultline.planning.runbook.setup;

import io.faultline.advisor.ScenarioField;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.storage.Volume;
import io.faultline.planning.design.DesignVolume;
import io.faultline.planning.design.StorageDemand;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.ChangeSite;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.runbook.ClusterSteps;
import io.faultline.planning.runbook.PowerShellText;
import io.faultline.planning.runbook.RunbookContext;
import io.faultline.planning.runbook.StepPlan;
import io.faultline.planning.simulation.SimulationCoverage;
import io.faultline.source.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Creates the volumes of a design, with its sizes and resiliency.
record VolumeSteps(RunbookContext context, Cluster cluster) {
    private static final String ADD_DISKS = " | Add-ClusterDisk | Add-ClusterSharedVolume";
    private static final String ONLINE = "The Cluster Shared Volumes are online.";
    private static final String FORMAT = "Format the disks first, and present no disk that is in use.";

    /// Returns the step that puts new storage to use in the production cluster; none if its storage stays as it is.
    List<StepPlan> forExistingCluster() {
        boolean grows = context.assessed().changes().stream()
                .filter(change -> change.site(context.design().topology()) != ChangeSite.SECOND)
                .anyMatch(change -> change.kind() == ChangeKind.STORAGE
                        || change.kind() == ChangeKind.VM_MIGRATION
                        || (change.kind() == ChangeKind.HOSTS && common().hasPool()));
        boolean joinsRooms =
                context.design().topology().campus() && context.today().requires(ChangeKind.JOIN_SITES);
        return !(grows || joinsRooms) || volumes().isEmpty()
                ? List.of()
                : withPool(manual().note("Extend a volume that exists, and move VMs to a new one with Move-VMStorage."
                        + (common().hasPool()
                                ? " Change the drives of one node at a time, and wait for the storage jobs."
                                : "")));
    }

    /// Returns the steps for a cluster that the runbook creates, by a script or manually.
    ///
    /// @param pool returns the step that creates a pool with these volumes
    List<StepPlan> forNewCluster(boolean scripted, Function<List<Volume>, StepPlan> pool) {
        List<Volume> volumes = volumes();
        if (volumes.isEmpty() || !scripted) {
            return volumes.isEmpty() ? List.of() : withPool(manual());
        }
        List<Volume> pooled = volumes.stream().filter(Volume::isPooled).toList();
        if (!pooled.isEmpty()) {
            return List.of(expectVolumes(pool.apply(pooled), pooled), check(pooled));
        }
        if (!isProduction()) {
            return List.of(expectVolumes(
                    common().step("Add a Cluster Shared Volume for the replicas")
                            .note(FORMAT)
                            .note("With local drives, create a Storage Spaces Direct volume instead.")
                            .confirm()
                            .run(
                                    "if (-not (Get-ClusterSharedVolume -Cluster $cluster)) { Get-ClusterAvailableDisk -Cluster $cluster | Select-Object -First 1"
                                            + ADD_DISKS + " }"),
                    volumes));
        }
        if (SimulationCoverage.standInStorage(context.design()).isPresent()) {
            return withPool(
                    manual(),
                    check(volumes)
                            .after(
                                    "Shared disks take the place of this storage.",
                                    "Get-ClusterAvailableDisk -Cluster " + PowerShellText.literal(cluster.id())
                                            + ADD_DISKS));
        }
        return List.of(
                expectVolumes(
                        common().step("Add all available shared disks as Cluster Shared Volumes")
                                .confirm()
                                .run("Get-ClusterAvailableDisk -Cluster $cluster" + ADD_DISKS),
                        volumes),
                check(volumes));
    }

    /// Returns the step that presents the LUNs of a new cluster, which validation tests.
    List<StepPlan> beforeValidation() {
        boolean onSan = isProduction()
                && !volumes().isEmpty()
                && !common().hasPool()
                && SimulationCoverage.standInStorage(context.design()).isEmpty();
        return onSan ? List.of(provide("Present the shared disks to every host", FORMAT)) : List.of();
    }

    private ClusterSteps common() {
        return new ClusterSteps(context, cluster);
    }

    private boolean isProduction() {
        return context.cluster().filter(cluster::equals).isPresent();
    }

    private List<Volume> volumes() {
        return context.target().volumes().stream()
                .filter(volume -> cluster.id().equals(volume.cluster()) && !volume.share())
                .toList();
    }

    /// Puts the step that enables and checks the pool of a campus cluster first.
    private List<StepPlan> withPool(StepPlan... steps) {
        List<StepPlan> all = new ArrayList<>(List.of(steps));
        if (context.design().topology().campus()) {
            all.addFirst(new FaultDomainSteps(context, cluster).enablePool());
        }
        return all;
    }

    private StepPlan manual() {
        if (context.design().topology().campus()) {
            return provide(
                            "Create the volumes of " + cluster.id(),
                            "Create those that do not exist as "
                                    + context.design().get(ScenarioField.RESILIENCY)
                                    + ". Each volume needs copies in both rooms.")
                    .commands(new FaultDomainSteps(context, cluster).newVolumes(volumes(), sized(volumes())::contains));
        }
        String action = common().hasPool()
                ? "Run Enable-ClusterStorageSpacesDirect unless the pool exists, and create the volumes as "
                        + context.design().get(ScenarioField.RESILIENCY) + " with New-Volume."
                : "Add the shared disks with Add-ClusterDisk and Add-ClusterSharedVolume.";
        return provide(
                "Create the volumes of " + cluster.id(),
                action + (context.design().topology().stretched() ? " Each volume needs a copy at both sites." : ""));
    }

    private StepPlan provide(String title, String action) {
        String sizes = sized(volumes()).stream()
                .map(volume -> volume.id().name() + " " + exactSize(designedBytes(volume)))
                .collect(Collectors.joining(", "));
        return StepPlan.manual(
                        title,
                        "Cluster " + cluster.id(),
                        action + (sizes.isEmpty() ? "" : " Sizes: " + sizes + "."),
                        "Every node can reach the volumes.")
                .applying(new ManualWork.ProvideVolumes(volumes()));
    }

    private static String exactSize(long bytes) {
        double terabytes = (double) bytes / 0x1p40;
        return terabytes > 1 && terabytes % 1 != 0 && terabytes % 0.25 == 0
                ? terabytes + " TiB"
                : Phrases.storage(bytes);
    }

    /// Leaves out the volumes whose size only the simulation assumes.
    private List<Volume> sized(List<Volume> volumes) {
        if (new StorageDemand(context.design()).sharedBytes() == 0) {
            return List.of();
        }
        List<String> designed =
                context.design().volumes().stream().map(DesignVolume::name).toList();
        return volumes.stream()
                .filter(volume -> designed.contains(volume.id().name()))
                .toList();
    }

    /// A simulated volume can be larger than the design requires.
    private long designedBytes(Volume volume) {
        return context.design().volumes().stream()
                .filter(designed -> designed.name().equals(volume.id().name()))
                .mapToLong(designed -> Math.min(designed.sizeBytes(), volume.sizeBytes()))
                .findFirst()
                .orElse(volume.sizeBytes());
    }

    private StepPlan check(List<Volume> volumes) {
        StepPlan step = common().step("Check the volumes")
                .note("Rename a mount point that differs. The check allows 2% for formatting.")
                .run("$volumes = @(Get-ClusterSharedVolume -Cluster $cluster | ForEach-Object { $_.SharedVolumeInfo })")
                .run("$volumes | Format-Table FriendlyVolumeName, FaultState");
        String sizes = sized(volumes).stream()
                .map(volume -> PowerShellText.literal(context.path(volume.id())) + " = "
                        + Quantity.print(designedBytes(volume)))
                .collect(Collectors.joining("\n"));
        if (!sizes.isEmpty()) {
            step.run("$sizes = @" + PowerShellText.inline(sizes)).run("""
                    foreach ($path in $sizes.Keys) {
                        $volume = $volumes | Where-Object FriendlyVolumeName -eq $path
                        if (-not $volume -or $volume.Partition.Size -lt 0.98 * $sizes[$path]) { throw "$path is missing or too small." }
                    }""");
        }
        return expectVolumes(step, volumes);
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
}
