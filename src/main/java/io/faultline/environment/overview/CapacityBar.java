package io.faultline.environment.overview;

import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.VM_STORAGE;

import io.faultline.advisor.PoolSize;
import io.faultline.advisor.Sizes;
import io.faultline.advisor.facts.CpuCapacity;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.assessment.figures.DesignFigures;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/// The demand on one resource, compared with its capacity.
///
/// @param load demand divided by capacity; empty if either is unknown
/// @param exceeded whether the capacity is too small; thin provisioning does not count
public record CapacityBar(String resource, String detail, String balance, OptionalDouble load, boolean exceeded) {

    static CapacityBar memory(EnvironmentFacts facts, boolean oneDown) {
        MemoryCapacity memory = oneDown ? facts.memoryOneDown : facts.memoryAllUp;
        String needed = memory.requiredBytes() == 0
                ? ""
                : (memory.vmsSized() ? "" : "At least ") + Sizes.precise(memory.requiredBytes()) + " needed";
        String available =
                facts.memoryAllUp.hostsSized() ? Sizes.precise(memory.availableBytes()) + " after host reserves" : "";
        String detail = needed + (needed.isEmpty() || available.isEmpty() ? "" : ", ") + available;
        return facts.isMemoryKnown() || facts.shortage(memory) > 0
                ? compare("Memory", detail, memory.requiredBytes(), memory.availableBytes(), Units::size)
                : unknown("Memory", detail);
    }

    static CapacityBar processors(EnvironmentFacts facts, boolean oneDown) {
        CpuCapacity allUp = DesignFigures.cpuWithAllHostsUp(facts.context);
        CpuCapacity cpu = oneDown ? DesignFigures.cpuWithOneHostDown(facts.context) : allUp;
        if (allUp.cores() == 0) {
            return unknown("CPU", cpu.vcpusStated() ? Plural.grouped(cpu.vcpus(), "vCPU") : "");
        }
        if (!facts.isEnabled("DCU-001") && cpu.vcpusStated()) {
            String detail = Plural.grouped(cpu.vcpus(), "vCPU") + " on " + Plural.grouped(cpu.cores(), "core");
            return new CapacityBar("CPU", detail, "Ratio rule disabled", OptionalDouble.empty(), false);
        }
        double ratio = facts.context.vcpusPerCore();
        long capacity = (long) ((double) cpu.cores() * ratio);
        String available = Plural.grouped(capacity, "vCPU") + ", at " + Units.number(ratio) + " per core";
        return cpu.vcpusStated()
                ? compare(
                        "CPU",
                        Units.count(cpu.vcpus()) + " of " + available,
                        cpu.vcpus(),
                        capacity,
                        count -> Plural.grouped(count, "vCPU"))
                : unknown("CPU", "Room for " + available);
    }

    /// Gives a share instead of free space, because disks may be thin and other clusters may use the volumes too.
    static CapacityBar storage(EnvironmentFacts facts) {
        Optional<Long> capacity = facts.volumeBytes
                .or(() -> facts.design
                        .storage()
                        .pool()
                        .filter(_ -> Stream.of(HOSTS, CAPACITY_DRIVES, CAPACITY_DRIVE_SIZE)
                                .allMatch(facts.have::has))
                        .map(PoolSize::usableBytes))
                .filter(bytes -> bytes > 0);
        long disks = facts.have.get(VM_STORAGE).orElse(0L);
        String detail = disks == 0 ? "" : Units.size(disks) + " of VM disks";
        if (disks == 0 || capacity.isEmpty()) {
            return unknown(
                    "Storage",
                    capacity.map(bytes -> Units.size(bytes) + " usable").orElse(detail));
        }
        double load = (double) disks / capacity.get().doubleValue();
        return new CapacityBar(
                "Storage",
                detail + " on " + Units.size(capacity.get()),
                Math.round(100 * load) + "% provisioned",
                OptionalDouble.of(load),
                false);
    }

    private static CapacityBar compare(
            String resource, String detail, long demand, long capacity, LongFunction<String> format) {
        return new CapacityBar(
                resource,
                detail,
                format.apply(Math.abs(capacity - demand)) + (demand > capacity ? " short" : " free"),
                OptionalDouble.of((double) demand / (double) Math.max(1, capacity)),
                demand > capacity);
    }

    private static CapacityBar unknown(String resource, String detail) {
        return new CapacityBar(resource, detail, "Headroom unknown", OptionalDouble.empty(), false);
    }
}
