package io.faultline.planning.result.hardware;

import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.QuantityText;
import io.faultline.advisor.Sizes;
import io.faultline.advisor.Workload;
import io.faultline.advisor.facts.CapacityCase;
import io.faultline.advisor.facts.CpuCapacity;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.DesignPolicy;
import io.faultline.advisor.facts.DesignRequirement;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.advisor.facts.PoolCapacity;
import io.faultline.advisor.facts.PoolTraffic;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// How much of one resource a design uses in its worst situation, including growth, from the judged facts.
///
/// @param percent of the capacity; for vCPUs, of the permitted ratio
/// @param limitPercent the most that the policy and the planning values permit
public record ResourceUse(String resource, double percent, int limitPercent, String detail) {

    private static final String MEMORY = "Memory";

    private static final Comparator<ResourceUse> FULLEST_FIRST = Comparator.comparingDouble(
                    (ResourceUse use) -> use.percent / use.limitPercent)
            .reversed();

    public boolean isMemory() {
        return resource.equals(MEMORY);
    }

    /// Returns `79% (1.8 TB of 2.2 TB, with one host down)`. The percentage is rounded up.
    public String text() {
        return (long) Math.ceil(percent - 1e-9) + "% (" + detail
                + (limitPercent < 100 ? "; limit " + limitPercent + "%" : "") + ")";
    }

    /// Returns the resources with known figures, the one that is closest to its limit first.
    public static List<ResourceUse> of(List<DesignFact> facts, ProductLimits limits) {
        DesignPolicy policy = select(facts, DesignPolicy.class).findFirst().orElseThrow();
        int limit = 100 - policy.headroomPercent();
        List<ResourceUse> uses = new ArrayList<>();
        select(facts, MemoryCapacity.class)
                .filter(memory -> memory.hostsSized() && memory.vmsSized() && memory.availableBytes() > 0)
                .filter(memory -> EnumSet.range(CapacityCase.ALL_HOSTS_UP, CapacityCase.SECOND_SITE_DOWN)
                        .contains(memory.situation()))
                .forEach(memory -> uses.add(bytes(
                        MEMORY, memory.requiredBytes(), memory.availableBytes(), limit, when(memory.description()))));
        boolean exchange = select(facts, DesignRequirement.class)
                .anyMatch(requirement -> requirement.kind() == Workload.Kind.EXCHANGE);
        double ratio = exchange
                ? Math.min(limits.get(ProductLimit.EXCHANGE_VCPUS_PER_CORE), policy.maximumVcpusPerCore())
                : policy.maximumVcpusPerCore();
        select(facts, CpuCapacity.class).filter(cpu -> cpu.cores() > 0).forEach(cpu -> {
            if (cpu.vcpusStated() || cpu.vcpusPerCore() > ratio) {
                uses.add(new ResourceUse(
                        "vCPUs",
                        100 * cpu.vcpusPerCore() / ratio,
                        100,
                        cpu.vcpus() + " of " + (long) ((double) cpu.cores() * ratio) + " at "
                                + QuantityText.ratio(ratio) + " per core" + when(cpu.description())));
            }
            if (cpu.busyCores() > 0) {
                uses.add(new ResourceUse(
                        "CPU load",
                        cpu.loadPercent(),
                        Math.min(limit, limits.get(ProductLimit.CPU_LOAD_PERCENT)),
                        Math.round(cpu.busyCores()) + " of " + cpu.cores() + " cores" + when(cpu.description())));
            }
        });
        select(facts, PoolCapacity.class)
                .filter(pool -> pool.drivesStated() && pool.requiredBytes() > 0 && pool.usableBytes() > 0)
                .forEach(pool -> uses.add(storage("Pool capacity", pool.requiredBytes(), pool.usableBytes(), limit)));
        select(facts, PoolTraffic.class)
                .filter(traffic -> traffic.complete() && traffic.networkBitsPerSecond() > 0)
                .forEach(traffic -> uses.add(new ResourceUse(
                        "Storage network",
                        100.0 * (double) traffic.requiredBitsPerSecond() / (double) traffic.networkBitsPerSecond(),
                        100,
                        Units.bitRate(traffic.requiredBitsPerSecond()) + " of "
                                + Units.bitRate(traffic.networkBitsPerSecond()))));
        Map<String, ResourceUse> worst = new LinkedHashMap<>();
        uses.stream().sorted(FULLEST_FIRST).forEach(use -> worst.putIfAbsent(use.resource, use));
        return List.copyOf(worst.values());
    }

    private static ResourceUse bytes(String resource, long required, long available, int limit, String suffix) {
        return new ResourceUse(
                resource,
                100.0 * (double) required / (double) available,
                limit,
                Units.withTebibytes(Sizes.precise(required)) + " of " + Units.withTebibytes(Sizes.precise(available))
                        + suffix);
    }

    private static ResourceUse storage(String resource, long required, long usable, int limit) {
        return new ResourceUse(
                resource,
                100.0 * (double) required / (double) usable,
                limit,
                Sizes.storage(required, usable) + " of " + Sizes.storage(usable, required) + " usable");
    }

    private static String when(String situation) {
        return ", " + Character.toLowerCase(situation.charAt(0)) + situation.substring(1);
    }

    private static <T> Stream<T> select(List<DesignFact> facts, Class<T> type) {
        return facts.stream().filter(type::isInstance).map(type::cast);
    }
}
