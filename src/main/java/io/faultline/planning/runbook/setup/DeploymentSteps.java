package io.faultline.planning.runbook.setup;

import io.faultline.advisor.ScenarioField;
import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.runbook.RunbookContext;
import io.faultline.planning.runbook.StartingPoint;
import io.faultline.planning.runbook.StepPlan;
import io.faultline.planning.runbook.VmLoop;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.List;

/// Gets from today's hosts to those of the design: installation, clusters, nodes and the arrival of the VMs.
record DeploymentSteps(RunbookContext context, BlueprintTree start) {

    /// Adds the checks, and the steps that build the design.
    void addTo(SetupSequence sequence) {
        StartingPoint today = context.today();
        sequence.add(
                ChangeKind.BACKUP_CHECK,
                StepPlan.manual(
                        "Check the backup",
                        "Your backup product",
                        "Back up every existing VM to storage that this setup does not touch, and restore one as a test. A replica or a checkpoint is not a backup.",
                        "Every existing VM has a current backup that can be restored."));
        sequence.add(ChangeKind.OPERATING_SYSTEM, prepareHosts());
        sequence.add(ChangeKind.VIRTUAL_SWITCHES, VirtualSwitchStep.of(context, start));
        // Only the last cluster of the starting blueprint can lose nodes.
        for (Cluster cluster : context.target().clusters().reversed()) {
            boolean production = context.cluster().filter(cluster::equals).isPresent();
            if (today.needsCluster(production)) {
                new ClusterCreationSteps(context, start, cluster).addTo(sequence);
            } else {
                if (production && today.requires(ChangeKind.CLUSTERED_ROLES)) {
                    sequence.add(ChangeKind.CLUSTERED_ROLES, new ClusterRoleSteps(context, cluster).forLocalVms(start));
                }
                new NodeAdditionSteps(context, start, cluster).addTo(sequence);
                if (production) {
                    sequence.add(ChangeKind.VOLUMES, new VolumeSteps(context, cluster).forExistingCluster());
                }
            }
        }
        sequence.add(ChangeKind.VOLUMES, LocalVolumeSteps.forStandaloneHosts(context));
        List<Vm> arriving = arrivingVms();
        if (!arriving.isEmpty()) {
            sequence.add(ChangeKind.VM_MIGRATION, importVms().applying(new ManualWork.PlaceVms(arriving)));
            context.batches(arriving).forEach(batch -> sequence.add(ChangeKind.VM_MIGRATION, checkArrival(batch)));
        }
        if (today.importsVms() && context.design().layout().stoppedDiskBytes() > 0) {
            sequence.add(ChangeKind.VM_MIGRATION, importStoppedVms());
        }
    }

    /// Returns the VMs that no script brings to their host.
    private List<Vm> arrivingVms() {
        StartingPoint today = context.today();
        if (today.importsVms()) {
            return context.vms();
        }
        return context.cluster().isPresent() && !today.needsCluster(true)
                ? List.of()
                : context.hosts(today::isNew).stream()
                        .flatMap(host -> context.vmsOn(host).stream())
                        .toList();
    }

    /// A cluster may have balanced its VMs by the time that this step runs again.
    private StepPlan checkArrival(RunbookContext.VmBatch batch) {
        var step = new StepPlan(
                "Check that " + batch.title() + " have arrived", context.location(context.productionHosts()));
        context.cluster().ifPresent(cluster -> step.hosts(cluster.nodes()));
        return step.forEach(VmLoop.continuing(batch.vms())
                        .group("Moved")
                        .column("Host", vm -> vm.owner().name())
                        .column("Folder", vm -> context.path(vm.spec().volume()))
                        .findPrimary(context.cluster().isPresent() ? "$hosts" : "$row.Host")
                        .run("if ($vm.Heartbeat -notlike 'Ok*') { throw 'No heartbeat.' }"))
                .expect(
                        "Each VM is running and its heartbeat is OK.",
                        "VMs",
                        batch.vms(),
                        (state, vm) -> RunbookContext.hasCopy(state, vm, context.peers(vm.owner()), Vm::isRunning));
    }

    private StepPlan install(String title, List<HostId> hosts, String warning, String expected) {
        var work = new ManualWork.InstallHosts(
                hosts.stream().map(context.target()::host).toList());
        return StepPlan.manual(
                        title,
                        RunbookContext.hostNames(hosts),
                        warning + "Install Windows Server "
                                + work.hosts().getFirst().windows()
                                + (context.design().values().isNo(ScenarioField.DATACENTER_EDITION)
                                        ? " Standard"
                                        : " Datacenter")
                                + " with the Hyper-V role. "
                                + NetworkInstructions.of(context, hosts.getFirst())
                                + (context.design().values().isNo(ScenarioField.DOMAIN)
                                        ? ""
                                        : "Join the domain, which the later steps assume."),
                        expected)
                .assumedDone()
                .applying(work);
    }

    private List<StepPlan> prepareHosts() {
        StartingPoint today = context.today();
        List<StepPlan> steps = new ArrayList<>();
        for (boolean primary : List.of(true, false)) {
            String site = primary ? "" : " at the second site";
            List<HostId> added = context.hosts(host -> host.primarySite() == primary && today.isNew(host));
            List<HostId> rebuilt = context.hosts(host -> host.primarySite() == primary && today.runsEsxi(host));
            List<HostId> others =
                    context.hosts(host -> host.primarySite() == primary && !today.isNew(host) && !today.runsEsxi(host));
            if (!added.isEmpty()) {
                steps.add(install("Install the new hosts" + site, added, "", "Each host runs Hyper-V."));
            }
            if (!rebuilt.isEmpty()) {
                steps.add(install(
                        "Rebuild the ESXi hosts" + site,
                        rebuilt,
                        "Rebuilding erases a host. First back up all its VMs, also those that are off or out of scope, and move them to "
                                + "other ESXi hosts (see the preconditions). If you convert a few hosts at a time, leave the remaining ones out of the following commands, and add them later with Add-ClusterNode. Hyper-V cannot use VMFS or vSAN datastores. "
                                + (today.renamedHosts().explanation() + " ").stripLeading(),
                        "Each host runs Hyper-V, and the VMs are available for conversion."));
            }
            if (today.isVmware() && !others.isEmpty()) {
                steps.add(install(
                        "Check the hosts" + site,
                        others,
                        "The inventory does not list these hosts, so check what they run. Installing erases a host: "
                                + "first move off anything that it holds. Do the following where it is not yet done. ",
                        "Each host runs Hyper-V."));
            }
        }
        if (context.cluster().isPresent() && today.isClusterUnstated()) {
            steps.add(StepPlan.manual(
                    "Check whether the hosts already form a cluster",
                    RunbookContext.hostNames(context.productionHosts()),
                    "The scenario does not say, so the next steps create one. If Get-Cluster finds a cluster on these hosts, "
                            + "state that in the scenario (oneCluster: yes) and generate the runbook again.",
                    "The hosts are standalone."));
        }
        return steps;
    }

    private StepPlan importVms() {
        boolean converts = context.today().isVmware();
        return StepPlan.manual(
                converts ? "Convert the VMs to Hyper-V" : "Move the VMs to the new hosts, or create them",
                context.location(context.productionHosts()),
                (converts
                                ? "Convert each VM with Virtual Machine Manager or another conversion tool. Plan an outage for each. "
                                        + "First note its static IP addresses and remove VMware Tools. "
                                        + "Choose generation 1 for BIOS and generation 2 for UEFI, which cannot be changed later. "
                                        + "In old guests, such as Windows Server 2008 R2, install or update the Hyper-V integration services, "
                                        + "because later steps check the heartbeat."
                                : "Use Move-VM, export and import, or a restore. Remove a VM's role from its old cluster first, and check any replication afterwards.")
                        + " Take one VM at a time, keep its name, and use its Host and Folder in the VM list."
                        + (converts && context.today().requires(ChangeKind.PROCESSOR_COMPATIBILITY)
                                ? " Before its first start on Hyper-V, enable processor compatibility mode (Set-VMProcessor "
                                        + SettingSteps.compatibilityParameters(context)
                                        + "), which saves a second outage."
                                : "")
                        + spareHosts(),
                "Every VM runs on a host of the design.");
    }

    /// Explains the production hosts that the VM list does not name.
    private String spareHosts() {
        List<String> empty = context.productionHosts().stream()
                .filter(host -> context.vmsOn(host).isEmpty())
                .map(HostId::name)
                .toList();
        return empty.isEmpty()
                ? ""
                : " No VM is placed on " + String.join(", ", empty)
                        + ": the VMs fit on the other hosts, and this capacity is for failover, maintenance and growth.";
    }

    private StepPlan importStoppedVms() {
        return StepPlan.manual(
                (context.today().isVmware() ? "Convert" : "Move") + " or retire the VMs that are off",
                context.location(context.productionHosts()),
                "The design has " + Units.storage(context.design().layout().stoppedDiskBytes())
                        + " of storage for the VMs that are off in the inventory, but no memory. "
                        + "They are not in the VM list, and no other step configures or protects them. Bring over those that are still needed and leave them off. "
                        + "Archive the others before you retire the old storage.",
                "No VM that is still needed remains on the old storage.");
    }
}
