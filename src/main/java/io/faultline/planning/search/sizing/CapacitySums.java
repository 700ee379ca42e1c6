package io.faultline.planning.search.sizing;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.hardware.CapacitySum;
import io.faultline.planning.result.hardware.CapacitySum.Resource;
import io.faultline.planning.result.hardware.DesignSizing;
import io.faultline.units.Plural;
import java.util.Optional;

/// Adds growth and headroom to a demand, as the sizing of a design did.
public record CapacitySums(InfrastructureDesign design) {

    /// Volumes and shares are rounded to whole GB, which must not count as less headroom.
    private static final double TOLERANCE = 0.002;

    /// Returns the memory of all VMs; empty if it is not known.
    ///
    /// @param hosts the memory while the spare hosts are down, if their size is known
    public Optional<CapacitySum> memory(Optional<DesignSizing.Memory> hosts) {
        var vms = design.totals().memory(_ -> true);
        if (!vms.complete() || vms.amount() == 0) {
            return Optional.empty();
        }
        boolean sized =
                AssumedHeadroom.percentOf(design).isPresent() && design.values().isProposed(ScenarioField.HOST_MEMORY);
        long capacity = hosts.map(DesignSizing.Memory::usableBytes).orElse(Long.MAX_VALUE);
        return Optional.of(sum(Resource.MEMORY, vms.amount(), 0, 0, sized, capacity));
    }

    /// Returns the sum, with the planned headroom as far as the capacity has room for it.
    ///
    /// @param sized whether the design chose the capacity; otherwise only a policy asks for headroom
    CapacitySum sum(Resource resource, long today, long copies, long recoveryPoints, boolean sized, long capacity) {
        OrganizationPolicy policy = design.scenario().policy();
        long stored = today + copies;
        long grown = Math.max(stored, design.values().stated().grown(stored));
        long required = grown + recoveryPoints;
        int percent = sized
                ? policy.newHardwareHeadroomPercent()
                : policy.headroomPercent().orElse(0);
        long total = Math.max(required, Math.round((double) required * 100 / (100 - percent)));
        if (percent > 0 && (double) total > (double) capacity * (1 + TOLERANCE)) {
            percent = capacity <= required ? 0 : (int) (100.0 * (double) (capacity - required) / (double) capacity);
            total = percent == 0 ? required : capacity;
        }
        long headroom = percent == 0 ? 0 : total - required;
        return new CapacitySum(
                resource, today, copies, grown - stored, growthRate(), recoveryPoints, headroom, percent);
    }

    private String growthRate() {
        Holdings stated = design.values().stated();
        String period = stated.get(ScenarioField.GROWTH_YEARS)
                .filter(years -> years > 1)
                .map(years -> " a year for " + Plural.of(years, "year"))
                .orElse("");
        return stated.get(ScenarioField.GROWTH_PERCENT)
                .filter(percent -> percent > 0)
                .map(percent -> percent + "%" + period)
                .orElse("");
    }
}
