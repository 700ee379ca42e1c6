package io.faultline.planning.design;

import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Compares the vCPUs of a VM with a host. Every host is taken to have hyper-threading, at both sites.
public final class LogicalProcessors {

    public static final int PER_CORE = 2;

    private LogicalProcessors() {}

    /// Returns the VM with the most vCPUs in some groups.
    public static Optional<DesignVm> largestVm(InfrastructureDesign design, Predicate<VmGroup> groups) {
        return design.vms().stream()
                .filter(vm -> groups.test(design.group(vm)))
                .max(Comparator.comparingInt(vm -> vm.settings().vcpus()));
    }

    /// Returns the processors of a simulated host, which has no hyper-threading: the cores, unless a VM needs more.
    public static int simulated(InfrastructureDesign design, DesignHost host) {
        boolean needsThreads =
                design.vms().stream().anyMatch(vm -> vm.settings().vcpus() > host.cores())
                        || design.layout().hosts().values().stream()
                                .flatMap(other -> other.residents().stream())
                                .anyMatch(vm -> vm.settings().vcpus() > host.cores());
        return host.cores() * (needsThreads ? PER_CORE : 1);
    }

    /// Returns why a VM cannot start on its host or at the second site; empty if every VM can.
    public static Optional<String> shortage(InfrastructureDesign design) {
        Optional<DesignHost> recovery = design.hosts().stream()
                .filter(host -> !host.primarySite() && !design.isCurrent())
                .max(Comparator.comparingInt(DesignHost::cores));
        return design.vms().stream()
                .flatMap(vm -> Stream.concat(
                                Stream.of(design.hosts().get(vm.host())),
                                recovery.filter(_ -> design.group(vm).usesSecondSite()).stream())
                        .filter(host -> vm.settings().vcpus() > host.cores() * PER_CORE)
                        .map(host ->
                                "The VM " + vm.name() + " has " + vm.settings().vcpus() + " vCPUs, but " + host.name()
                                        + " has only " + host.cores() * PER_CORE
                                        + " logical processors. Use hosts with at least "
                                        + Math.ceilDiv(vm.settings().vcpus(), PER_CORE)
                                        + " cores, or give the VM fewer vCPUs."))
                .findFirst();
    }
}
