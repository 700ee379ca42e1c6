package io.faultline.planning.runbook;

import io.faultline.advisor.Workload;
import io.faultline.fabric.HostId;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.design.DesignVm;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Shuts down and starts the VMs that cannot leave a host while it is patched.
///
/// @param host the one that is simulated
/// @param vms  those of all hosts
record HostOutageSteps(RunbookContext context, HostId host, List<Vm> vms) {

    List<StepPlan> shutDown() {
        if (vms.isEmpty()) {
            return List.of();
        }
        StepPlan step = step("Shut down the VMs")
                .note("The lowest tier is first. If one VM does not shut down, all are started again.");
        List<Vm> members = redundantSets().flatMap(List::stream).distinct().toList();
        List<Vm> migrated = members.stream().filter(vm -> !vms.contains(vm)).toList();
        for (HostFilter partners : List.of(new HostFilter(members, false), new HostFilter(migrated, true))) {
            if (!partners.candidates().isEmpty()) {
                step.forEach(
                        VmLoop.continuing(partners.batch("", host))
                                .group("Redundant")
                                .findPrimary(PowerShellText.array(context.productionHosts()))
                                .run(
                                        "if ($vm.Heartbeat -notlike 'Ok*') { throw 'No heartbeat, so its redundant partner must keep running.' }"));
            }
        }
        return List.of(step.confirm()
                .forEach(VmLoop.planned(stopped())
                        .group("Shut down")
                        .find("$hosts")
                        .run("if ($vm.State -ne 'Off') { Stop-VM -VM $vm }")
                        .reversing(startLoop()))
                .expect(
                        "Each VM is off.",
                        "VMs",
                        stopped().vms(),
                        (state, vm) -> !state.vm(vm.id()).holdsMemory()));
    }

    List<StepPlan> start() {
        return vms.isEmpty()
                ? List.of()
                : List.of(step("Start the VMs")
                        .note("Also run this step if you abandon the procedure.")
                        .forEach(startLoop())
                        .expect(
                                "Each VM is running.",
                                "VMs",
                                stopped().vms(),
                                (state, vm) -> state.vm(vm.id()).isRunning()));
    }

    /// Returns a precondition if several VMs of a redundant set go down with the host; otherwise an empty text.
    String redundancyWarning() {
        String sets = redundantSets()
                .flatMap(set -> set.stream()
                        .filter(vms::contains)
                        .collect(Collectors.groupingBy(
                                Vm::owner,
                                LinkedHashMap::new,
                                Collectors.mapping(vm -> vm.id().title(), Collectors.toList())))
                        .values()
                        .stream())
                .filter(names -> names.size() > 1)
                .map(names -> String.join(", ", names))
                .distinct()
                .collect(Collectors.joining("; "));
        return sets.isEmpty()
                ? ""
                : "These redundant VMs share a host and would be off together: " + sets
                        + ". First move all but one of each set elsewhere, or agree on an outage of their service.";
    }

    /// Returns the redundant workloads and the anti-affinity classes that lose a VM.
    private Stream<List<Vm>> redundantSets() {
        Stream<List<Vm>> workloads = context.tiers().stream()
                .filter(tier -> tier.applicationReplicated()
                        || tier.kind() == Workload.Kind.DOMAIN_CONTROLLER
                        || tier.kind() == Workload.Kind.GUEST_CLUSTER)
                .map(tier -> matching(vm -> vm.group() == tier.index()));
        Stream<List<Vm>> classes = vms.stream()
                .flatMap(vm -> context.designVm(vm).settings().antiAffinityClasses().stream())
                .distinct()
                .map(name -> matching(vm -> vm.settings().antiAffinityClasses().contains(name)));
        return Stream.concat(workloads, classes).filter(set -> set.stream().anyMatch(vms::contains));
    }

    private List<Vm> matching(Predicate<DesignVm> condition) {
        return context.vms().stream()
                .filter(vm -> condition.test(context.designVm(vm)))
                .toList();
    }

    private StepPlan step(String title) {
        var step = new StepPlan(title, "The selected host");
        return context.cluster().isPresent() ? step.hosts(context.peers(host)) : step.run("$hosts = $hostName");
    }

    private RunbookContext.VmBatch stopped() {
        return new HostFilter(vms, true).batch("", host);
    }

    private VmLoop startLoop() {
        return VmLoop.continuing(stopped())
                .run("Find-VM $name $hosts | Where-Object State -in 'Off', 'Saved' | Start-VM");
    }
}
