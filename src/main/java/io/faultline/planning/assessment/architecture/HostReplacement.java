package io.faultline.planning.assessment.architecture;

import static io.faultline.advisor.ScenarioField.BALANCED_VOTES;
import static io.faultline.advisor.ScenarioField.BUY;
import static io.faultline.advisor.ScenarioField.CACHE_DRIVES;
import static io.faultline.advisor.ScenarioField.CACHE_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.CAPACITY_MEDIA;
import static io.faultline.advisor.ScenarioField.DATACENTER_EDITION;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.HOST_SOCKETS;
import static io.faultline.advisor.ScenarioField.LOCAL_DRIVES;
import static io.faultline.advisor.ScenarioField.MIRROR_PERCENT;
import static io.faultline.advisor.ScenarioField.NEW_HOSTS;
import static io.faultline.advisor.ScenarioField.ONE_CLUSTER;
import static io.faultline.advisor.ScenarioField.PROCESSORS;
import static io.faultline.advisor.ScenarioField.RDMA;
import static io.faultline.advisor.ScenarioField.RESILIENCY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_CORES;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SPARE_MEMORY_FOR_ONE_HOST;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;
import static io.faultline.advisor.ScenarioField.USABLE_CAPACITY;
import static io.faultline.advisor.ScenarioField.VCPUS;
import static io.faultline.advisor.ScenarioField.VM_MEMORY;
import static io.faultline.advisor.ScenarioField.VM_STORAGE;
import static io.faultline.advisor.ScenarioField.WINDOWS;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Piece;
import io.faultline.advisor.ProcessorName;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.fabric.CpuVendor;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Tells whether the designs for a scenario are built on new hosts, and which of its values describe the old ones.
public final class HostReplacement {
    private static final List<ScenarioField<?>> HARDWARE = List.of(
            HOSTS,
            HOST_MEMORY,
            HOST_CORES,
            HOST_SOCKETS,
            PROCESSORS,
            SPARE_MEMORY_FOR_ONE_HOST,
            ONE_CLUSTER,
            LOCAL_DRIVES,
            CAPACITY_DRIVES,
            CAPACITY_DRIVE_SIZE,
            CACHE_DRIVES,
            CACHE_DRIVE_SIZE);

    /// Without existing hosts, these are choices for the new ones.
    public static final List<ScenarioField<?>> PLATFORM =
            List.of(WINDOWS, DATACENTER_EDITION, STORAGE_NETWORK, CAPACITY_MEDIA, RESILIENCY, MIRROR_PERCENT);

    public static final List<ScenarioField<?>> SECOND_HOSTS =
            List.of(SECOND_SITE_HOSTS, SECOND_SITE_HOST_MEMORY, SECOND_SITE_HOST_CORES);

    private HostReplacement() {}

    /// Returns whether the scenario's designs take a value from the new hosts, not from the existing ones.
    public static boolean replaces(Scenario scenario, ScenarioField<?> field) {
        return describesHosts(field) && replacesHosts(scenario);
    }

    public static boolean replacesHosts(Scenario scenario) {
        TargetHardware target = scenario.target();
        return target.is(Strategy.REPLACE)
                || (target.strategy().isEmpty() && (isOnlyWorkload(scenario) || changesVendor(scenario)));
    }

    public static boolean describesHosts(ScenarioField<?> field) {
        return HARDWARE.contains(field)
                || PLATFORM.contains(field)
                || List.of(NEW_HOSTS, RDMA, BALANCED_VOTES).contains(field);
    }

    public static boolean hasStorageDemand(Holdings have) {
        return have.has(VM_STORAGE) || have.has(USABLE_CAPACITY);
    }

    /// Hosts of another processor vendor cannot join the present ones, so they are sized like any replacement.
    private static boolean changesVendor(Scenario scenario) {
        Optional<CpuVendor> planned =
                scenario.have().get(NEW_HOSTS).map(name -> name.processor().maker());
        // VMs are converted from ESXi hosts, so their processors restrict nothing.
        if (planned.isEmpty() || scenario.actual().layout().esxi()) {
            return false;
        }
        Holdings have = scenario.together().have();
        List<ProcessorName> present = have.get(PROCESSORS).orElse(List.of());
        return !present.isEmpty()
                && present.stream().noneMatch(name -> name.processor().maker() == planned.get())
                && have.has(VM_MEMORY)
                && have.get(BUY).map(allowed -> allowed.contains(Piece.HOSTS)).orElse(true);
    }

    private static boolean isOnlyWorkload(Scenario scenario) {
        Holdings have = scenario.together().have();
        return scenario.actual().vms().isEmpty()
                && Stream.concat(HARDWARE.stream(), SECOND_HOSTS.stream()).noneMatch(have::has)
                && !have.has(BUY)
                && have.has(VM_MEMORY)
                && (hasStorageDemand(have) || have.has(VCPUS));
    }
}
