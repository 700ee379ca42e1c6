package io.faultline.planning.runbook.setup;

import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Times;
import io.faultline.advisor.facts.InitialReplication;
import io.faultline.advisor.facts.PrerequisiteFact.ReplicaLogSpace;
import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.runbook.PowerShellText;
import io.faultline.planning.runbook.ReplicaSet;
import io.faultline.planning.runbook.ReplicaSetupSteps;
import io.faultline.planning.runbook.ReplicationSteps;
import io.faultline.planning.runbook.RunbookContext;
import io.faultline.planning.runbook.RunbookContext.VmBatch;
import io.faultline.planning.runbook.StepPlan;
import io.faultline.planning.runbook.VmLoop;
import io.faultline.source.Quantity;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Sends the initial copies over the network or on external media, and puts the replicas on their hosts.
public record InitialReplicationSteps(RunbookContext context, List<ReplicaSet> sets) {
    /// The replication cycles that may be simulated while initial copies are sent.
    private static final long MOST_CYCLES = 30_000;

    private static final Duration LONGEST_SIMULATED_COPY = Duration.ofDays(1);
    private static final String MEDIA = "E:\\InitialReplication";

    /// Only a Windows file server tells an administrator which volume is behind a share.
    private static final String MEASURE_SHARE = """
            $shareFree = $null
            if ($media.StartsWith('\\\\')) {
                $parts = $media.Split('\\')
                try {
                    $folder = (Get-SmbShare -CimSession $parts[2] -Name $parts[3]).Path
                    $shareFree = (Get-Volume -CimSession $parts[2] -FilePath $folder).SizeRemaining
                } catch { Write-Host "The file server did not report its free space: $_" }
                if ($null -eq $shareFree) { $shareFree = 1GB * [long](Read-Host "Free space of $media in whole GB") }
            }""";

    /// Exports run in the background, so all disks are added up before the first starts. All hosts fill one share.
    private static final String CHECK_SPACE = """
            if ($vm.ReplicationState -ne 'ReadyForInitialReplication') { return }
            $server = $vm.ComputerName
            $target = $media
            $free = $shareFree
            if ($null -eq $free) {
                $target = "$media on $server"
                $drive = Get-Volume -CimSession $server | Where-Object { $media -like "$($_.DriveLetter):*" }
                if ($drive) { $free = (Get-Volume -CimSession $server -FilePath $media).SizeRemaining }
            }
            if ($null -eq $free) { Write-Host "Free space NOT checked: $target was not found."; return }
            $needed[$target] += (Get-VHD -VMId $vm.VMId -ComputerName $server | Measure-Object FileSize -Sum).Sum
            if ($free -lt $needed[$target]) { throw "Not enough free space in $target." }
            """;

    /// Removes replication from the starting blueprint, for as many VMs as can be copied in the simulation.
    ///
    /// @return a note if some VMs start with a replica that they do not have today
    public Optional<String> removeFrom(BlueprintTree start) {
        List<Vm> onMedia = sets.stream()
                .filter(this::isSeeded)
                .flatMap(set -> set.vms().stream())
                .toList();
        List<Vm> all = sets.stream().flatMap(set -> set.vms().stream()).toList();
        if (all.isEmpty()) {
            return Optional.empty();
        }
        long remaining = copyableBytes(all);
        int removed = 0;
        int precopied = 0;
        for (Vm vm : all.stream()
                .sorted(Comparator.comparingLong(one -> one.spec().disks().bytes()))
                .toList()) {
            if (context.keepsReplica(vm)) {
                context.designVm(vm)
                        .settings()
                        .replica()
                        .flatMap(replica -> replica.frequency())
                        .ifPresent(today -> start.vm(vm).at("replication").put("interval", Quantity.print(today)));
            } else {
                boolean seeded = onMedia.contains(vm);
                remaining -= seeded ? 0 : vm.spec().disks().bytes();
                if (seeded || remaining >= 0) {
                    start.vm(vm).remove("replication");
                    removed++;
                } else {
                    precopied++;
                }
            }
        }
        if (removed == context.target().replicas().current().size()) {
            start.at("defaults").at("host").remove("replicaServer");
            start.clusters().forEach(cluster -> cluster.remove("replicaBroker"));
        }
        return precopied == 0
                ? Optional.empty()
                : Optional.of(
                        "The complete initial replication is too long to simulate. The simulation starts with the Replica servers configured and "
                                + precopied + " of " + all.size()
                                + " VMs already copied, so the real initial replication takes longer than shown.");
    }

    private long copyableBytes(List<Vm> vms) {
        DesignValues values = context.design().values();
        long network = values.get(ScenarioField.STORAGE_NETWORK);
        long link = sets.getLast().local()
                ? network
                : Math.min(network, values.find(ScenarioField.BETWEEN_SITES).orElse(network));
        long writes = vms.stream()
                .mapToLong(vm -> context.design().replication().steadyWrites(context.design(), context.designVm(vm)))
                .sum();
        long interval = vms.stream()
                .mapToLong(vm -> context.replication(vm).settings().interval().toSeconds())
                .min()
                .orElseThrow();
        return (link / Byte.SIZE - writes)
                * Math.min(LONGEST_SIMULATED_COPY.toSeconds(), MOST_CYCLES * interval / vms.size());
    }

    /// Returns whether the record requires or advises media. A requirement concerns the WAN link if there is one.
    boolean isSeeded(ReplicaSet set) {
        return (context.design().values().isYes(ScenarioField.REPLICAS_SEEDED)
                        && set.local() == sets.getLast().local())
                || calculated(set).anyMatch(copy -> copy.copySeconds() > copy.windowSeconds());
    }

    Stream<InitialReplication> calculated(ReplicaSet set) {
        return context.assessed().facts().stream()
                .filter(InitialReplication.class::isInstance)
                .map(InitialReplication.class::cast)
                .filter(copy -> !copy.azure() && copy.copySeconds() > 0)
                .filter(copy -> copy.speedKey().equals(ScenarioField.BETWEEN_SITES.key()) != set.local());
    }

    void addTo(SetupSequence sequence) {
        // An import must tell the Replica server from the primary, so seeded hosts keep their own steps.
        boolean seededLocally = sets.stream().anyMatch(set -> set.local() && isSeeded(set));
        for (ReplicaSet set : seededLocally ? sets : ReplicaSet.joinLocal(context, sets)) {
            List<VmBatch> batches = ReplicaSetupSteps.batches(context, set);
            batches.forEach(
                    batch -> sequence.add(ChangeKind.REPLICATION, start(batch, set, batch.equals(batches.getFirst()))));
            if (isSeeded(set)) {
                sequence.add(
                        ChangeKind.SEEDING,
                        StepPlan.manual(
                                "Ship the media",
                                context.location(set.replicaHosts()),
                                "Wait until every export has finished, and take the media to the Replica servers. Until the import, the VMs are not protected "
                                        + "and their changes collect on the primary volumes, so watch the free space. ",
                                "Each Replica server can read the folders of its VMs."));
                batches.forEach(batch -> sequence.add(ChangeKind.SEEDING, importMedia(batch, set)));
            }
            List<StepPlan> last = new ArrayList<>();
            batches.forEach(batch -> last.add(ReplicationSteps.await(context, batch, set.primaryHosts())));
            if (context.target().isNode(set.replicaHosts().getFirst())) {
                last.add(StepPlan.manual(
                        "Distribute the replicas",
                        context.location(set.replicaHosts()),
                        "The broker chooses a node for each replica. Move each replica's role to its ReplicaNode in the VM list. ",
                        "Each replica is on the node that has memory for it."));
            }
            last.add(StepPlan.manual(
                    "Connect the replicas" + set.titleSuffix() + " to their networks",
                    context.location(set.replicaHosts()),
                    "For each replica, select a virtual switch, an isolated switch for tests and, if the subnet differs, a failover IP address. "
                            + "The design has no VM networks.",
                    "Each replica has a network for failover and one for tests."));
            sequence.add(ChangeKind.REPLICATION_CHECK, last);
        }
    }

    private StepPlan start(VmBatch batch, ReplicaSet set, boolean first) {
        boolean seeded = isSeeded(set);
        String title = seeded ? "Export the initial copy of " : "Start the initial replication of ";
        var step = new StepPlan(title + batch.title(), context.location(set.primaryHosts()));
        calculated(set)
                .forEach(copy -> step.note("Copying all VMs over the " + copy.name() + " takes "
                        + (copy.complete() ? "up to " : "at least ")
                        + Times.roundedUp(copy.copySeconds())
                        + (seeded
                                ? ", so these steps use media."
                                : ". Plan with more time if the disks are slower than the network.")));
        context.assessed().facts().stream()
                .filter(_ -> first && !seeded)
                .filter(ReplicaLogSpace.class::isInstance)
                .map(ReplicaLogSpace.class::cast)
                .filter(logs -> logs.initialBytes() > 0)
                .forEach(logs -> step.note("Until the copies have arrived, the logs need up to "
                        + Units.storage(logs.initialBytes()) + " beside the disks. A full volume pauses its VMs."));
        if (seeded) {
            step.note("Set $media to an existing folder on encrypted external media, as each host sees it.")
                    .note("Before the first export, check that the media have " + ReplicaPreconditions.mediaSize(this)
                            + " free.")
                    .set("media", MEDIA);
        }
        step.hosts(set.primaryHosts());
        if (seeded && first) {
            step.note(
                            "The script first checks that the drive, mount point or share can hold all VMs, also those of later steps. It asks for the free space of a share whose server does not report it.")
                    .run(MEASURE_SHARE)
                    .run("$needed = @{}")
                    .forEach(VmLoop.planned(context.sorted(set.vms()))
                            .findPrimary("$hosts")
                            .run(CHECK_SPACE));
        }
        String send = "if ($vm.ReplicationState -eq 'ReadyForInitialReplication') { Start-VMInitialReplication -VM $vm"
                + (seeded ? " -DestinationPath $media }" : " }");
        return step.confirm()
                .forEach(VmLoop.planned(batch.vms()).findPrimary("$hosts").run(send))
                .expect(
                        "Each initial copy has started.",
                        "VMs",
                        batch.vms(),
                        (state, vm) -> RunbookContext.hasReplication(
                                state,
                                vm,
                                found -> found.ends().primary() != ReplicationState.READY_FOR_INITIAL_REPLICATION));
    }

    private StepPlan importMedia(VmBatch batch, ReplicaSet set) {
        VmLoop loop = VmLoop.continuing(batch.vms()).find("$hosts").run("""
                if ($vm.ReplicationState -ne 'WaitingForInitialReplication') { return }
                $id = (Find-VM $name $primaryHosts -NoReplica).VMId
                Import-VMInitialReplication -VM $vm -Path "$media\\$($name)_$id"
                """);
        return new StepPlan("Import the initial copy of " + batch.title(), context.location(set.replicaHosts()))
                .note("Check $media. The export names each folder after the VM and its ID. ")
                .inSimulation("The simulator warns that it ignores -Path.")
                .set("media", MEDIA)
                .hosts(set.replicaHosts())
                .run("$primaryHosts = " + PowerShellText.array(set.primaryHosts()))
                .confirm()
                .forEach(loop)
                .expect(
                        "No replica waits for its initial copy.",
                        "VMs",
                        batch.vms(),
                        (state, vm) -> RunbookContext.hasReplication(
                                state,
                                vm,
                                found -> found.ends().replica() != ReplicationState.WAITING_FOR_INITIAL_REPLICATION));
    }
}
