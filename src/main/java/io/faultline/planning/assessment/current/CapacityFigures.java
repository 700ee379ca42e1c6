package io.faultline.planning.assessment.current;

import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.VM_STORAGE;

import io.faultline.advisor.PoolSize;
import io.faultline.advisor.facts.CpuCapacity;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.result.current.CapacityBar;
import io.faultline.planning.result.current.CapacitySnapshot;
import io.faultline.planning.result.current.CapacitySnapshot.HostCondition;
import io.faultline.planning.result.current.CapacitySnapshot.HostLoad;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.VmOutcome;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Counts the VMs on each host and compares demand with capacity, with all hosts up and with one down.
record CapacityFigures(EnvironmentFacts facts, CurrentChecks checks) {

    private static final String VCPU_RATIO = "DCU-001";

    CapacitySnapshot allUp() {
        return snapshot(up(placement(Set.of())), false, "");
    }

    /// Returns the hosts after the worst simulated failure, or else without the largest one.
    ///
    /// @param recovers whether every VM is known to restart
    CapacitySnapshot oneDown(Optional<FailureResult> worst, boolean recovers) {
        if (facts.hosts.isEmpty()) {
            return snapshot(List.of(), true, "");
        }
        List<VmOutcome> interrupted = worst.map(FailureResult::interrupted).orElse(List.of());
        Map<String, Integer> counts =
                placement(interrupted.stream().map(VmOutcome::vm).collect(Collectors.toSet()));
        DesignHost largest = Collections.max(facts.hosts.reversed(), Comparator.comparingLong(DesignHost::memoryBytes));
        String failed = worst.map(result -> result.failure().component()).orElse(largest.name());
        int position = List.copyOf(counts.keySet()).indexOf(failed);
        int offline = worst.map(result ->
                        (int) result.notReturning() + facts.unstarted().size())
                .orElse(recovers ? 0 : counts.getOrDefault(failed, 0));
        counts.remove(failed);
        interrupted.forEach(vm -> counts.computeIfPresent(vm.host(), (_, count) -> count + 1));
        if (worst.isEmpty() && recovers) {
            spread(counts);
        }
        List<HostLoad> hosts = new ArrayList<>(up(counts));
        hosts.add(
                hosts.size() < CapacitySnapshot.MOST_IN_ORDER ? position : hosts.size(),
                new HostLoad(
                        failed,
                        worst.isPresent() || recovers ? HostCondition.FAILED : HostCondition.FAILED_OUTCOME_UNKNOWN,
                        facts.vmCount().map(_ -> offline)));
        boolean manual = worst.filter(FailureResult::needsOperator).isPresent();
        return snapshot(hosts, true, manual ? "Shown after a manual recovery. " : "");
    }

    /// Counts the VMs that keep running. Those of other hosts are interrupted too if the cluster loses quorum.
    private Map<String, Integer> placement(Set<String> interrupted) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        facts.hosts.forEach(host -> counts.put(host.name(), 0));
        if (facts.imported.isEmpty()) {
            spread(counts);
        } else {
            facts.vms.stream()
                    .filter(vm -> (vm.running() || !facts.isMemoryKnown()) && !interrupted.contains(vm.name()))
                    .forEach(vm -> counts.computeIfPresent(
                            facts.design.hosts().get(vm.simulatedHost()).name(), (_, count) -> count + 1));
        }
        return counts;
    }

    private void spread(Map<String, Integer> counts) {
        int vms = facts.vmCount().orElse(0);
        for (Map.Entry<String, Integer> host : counts.entrySet()) {
            host.setValue(Math.ceilDiv(vms--, counts.size()));
        }
    }

    private List<HostLoad> up(Map<String, Integer> counts) {
        return counts.entrySet().stream()
                .map(host -> new HostLoad(
                        host.getKey(), HostCondition.UP, facts.vmCount().map(_ -> host.getValue())))
                .toList();
    }

    private CapacitySnapshot snapshot(List<HostLoad> hosts, boolean oneDown, String note) {
        boolean assumed = hosts.size() > 1 && facts.vmCount().isPresent() && !facts.isPlacementKnown();
        long sizes = facts.hosts.stream()
                .map(host -> List.of(Math.round(host.memoryBytes() / 0x1p30), (long) host.cores()))
                .distinct()
                .count();
        String notes = note
                + (assumed ? "VM placement is assumed. " : "")
                + (oneDown && sizes > 1 ? "The bars exclude the largest host." : "");
        return new CapacitySnapshot(
                List.copyOf(hosts), List.of(memory(oneDown), processors(oneDown), storage()), notes.strip());
    }

    private CapacityBar memory(boolean oneDown) {
        MemoryCapacity memory = oneDown ? facts.memoryOneDown : facts.memoryAllUp;
        boolean sized = facts.memoryAllUp.hostsSized();
        long demand = tenthsOfGb(memory.requiredBytes());
        // The rounded figures must add up, and a shortage must read as it does in the findings.
        long capacity = memory.isShort()
                ? demand - tenthsOfGb(memory.requiredBytes() - memory.availableBytes())
                : tenthsOfGb(memory.availableBytes());
        LongFunction<String> balance =
                bytes -> bytes < 1L << 30 ? Units.memory(bytes) : gigabytes(Math.abs(capacity - demand));
        String needed = memory.requiredBytes() == 0
                ? ""
                : (memory.vmsSized() ? "" : "At least ") + gigabytes(demand) + " needed";
        String available = sized ? gigabytes(capacity) + " after host reserves" : "";
        String detail = needed + (needed.isEmpty() || available.isEmpty() ? "" : ", ") + available;
        return facts.isMemoryKnown() || (sized && memory.isShort())
                ? compare("Memory", detail, memory.requiredBytes(), memory.availableBytes(), balance)
                : unknown("Memory", detail);
    }

    private static long tenthsOfGb(long bytes) {
        return Math.round((double) bytes * 10 / 0x1p30);
    }

    private static String gigabytes(long tenths) {
        return Units.count(tenths / 10) + (tenths % 10 == 0 ? "" : "." + Math.abs(tenths % 10)) + " GB";
    }

    private CapacityBar processors(boolean oneDown) {
        CpuCapacity cpu = facts.cpu(oneDown);
        String vcpus = Plural.grouped(cpu.vcpus(), "vCPU");
        if (facts.cpu(false).cores() == 0) {
            return unknown("CPU", cpu.vcpusStated() ? vcpus : "");
        }
        if (cpu.vcpusStated()
                && checks.about(CpuCapacity.class)
                        .noneMatch(result -> result.rule().equals(VCPU_RATIO)
                                && !result.firing().disabled())) {
            String detail = vcpus + " on " + Plural.grouped(cpu.cores(), "core");
            return new CapacityBar("CPU", detail, "Ratio rule disabled", OptionalDouble.empty(), false);
        }
        double ratio = facts.context.vcpusPerCore();
        long capacity = (long) ((double) cpu.cores() * ratio);
        String available = Plural.grouped(capacity, "vCPU") + ", at " + Units.number(ratio) + " per core";
        String detail = Units.count(cpu.vcpus()) + " of " + available;
        return cpu.vcpusStated()
                ? compare("CPU", detail, cpu.vcpus(), capacity, count -> Plural.grouped(count, "vCPU"))
                : unknown("CPU", "Room for " + available);
    }

    /// Gives a share instead of free space, because disks may be thin and other clusters may use the volumes too.
    private CapacityBar storage() {
        Optional<PoolSize> pool = facts.design
                .storage()
                .pool()
                .filter(_ ->
                        Stream.of(HOSTS, CAPACITY_DRIVES, CAPACITY_DRIVE_SIZE).allMatch(facts.have::has));
        long capacity =
                facts.volumeBytes.or(() -> pool.map(PoolSize::usableBytes)).orElse(0L);
        long disks = facts.have.get(VM_STORAGE).orElse(0L);
        String detail = disks == 0 ? "" : Units.storage(disks) + " of VM disks";
        if (disks == 0 || capacity <= 0) {
            return unknown("Storage", capacity > 0 ? Units.storage(capacity) + " usable" : detail);
        }
        double load = (double) disks / (double) capacity;
        String share = Math.round(100 * load) + "% provisioned";
        return new CapacityBar(
                "Storage", detail + " on " + Units.storage(capacity), share, OptionalDouble.of(load), false);
    }

    private static CapacityBar compare(
            String resource, String detail, long demand, long capacity, LongFunction<String> format) {
        return new CapacityBar(
                resource,
                detail,
                format.apply(Math.abs(capacity - demand)) + (demand > capacity ? " short" : " free"),
                OptionalDouble.of(
                        demand == 0 ? 0 : capacity <= 0 ? Double.MAX_VALUE : (double) demand / (double) capacity),
                demand > capacity);
    }

    private static CapacityBar unknown(String resource, String detail) {
        return new CapacityBar(resource, detail, "Headroom unknown", OptionalDouble.empty(), false);
    }
}
