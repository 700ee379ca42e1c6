package io.faultline.planning.workshop;

import io.faultline.planning.environment.ListedVm;
import io.faultline.planning.environment.TierMatcher;
import java.util.List;
import java.util.stream.Stream;

/// A filter by which the VMs of a cluster were assigned to a tier. It also applies to the VMs of a later import.
///
/// @param filter part of a name, host, operating system or tier, or a name pattern; empty for all VMs
public record TierRule(String cluster, String filter, String tier) {

    public static final int LONGEST_FILTER = 100;

    /// Returns whether the filter selects a VM that is in the given tier now.
    public boolean matches(ListedVm vm, String currentTier) {
        if (!vm.cluster().equals(cluster)) {
            return false;
        }
        if (filter.contains("*") || filter.contains("?")) {
            return TierMatcher.matches(filter, vm.name())
                    || TierMatcher.matches(filter, vm.source().name());
        }
        return Stream.of(vm.name(), vm.source().name(), vm.host(), vm.source().operatingSystem(), currentTier)
                .anyMatch(value -> TierMatcher.matches("*" + filter + "*", value));
    }

    /// Returns the tier in which the rules, applied in order, leave a VM that had none.
    static String tierOf(ListedVm vm, List<TierRule> rules) {
        String tier = TierMatcher.OTHER_VMS;
        for (TierRule rule : rules) {
            tier = rule.matches(vm, tier) ? rule.tier : tier;
        }
        return tier;
    }
}
