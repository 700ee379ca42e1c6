package io.faultline.planning.environment;

import io.faultline.advisor.Scenario;
import io.faultline.planning.inventory.InventoryVm;
import java.util.function.Function;
import java.util.function.Predicate;

/// An entry of an inventory with the names that its environment uses, whether or not it is simulated.
///
/// @param name unique in the inventory
/// @param host empty if the inventory names none
public record ListedVm(String cluster, String name, String host, InventoryVm source) {

    /// Returns a function from a VM to the name of its tier, which is [TierMatcher#OTHER_VMS] if it has none.
    public static Function<ListedVm, String> tiersIn(Scenario scenario) {
        var matcher = new TierMatcher(scenario.workloads());
        return vm -> {
            int tier = matcher.tierOf(vm.name, vm.source.name());
            return tier < 0
                    ? TierMatcher.OTHER_VMS
                    : scenario.workloads().get(tier).name();
        };
    }

    /// Returns a test for the VMs that a scenario leaves out of scope.
    public static Predicate<ListedVm> outOfScopeIn(Scenario scenario) {
        var matcher = TierMatcher.ofPatterns(scenario.outOfScope());
        return vm -> matcher.tierOf(vm.name, vm.source.name()) >= 0;
    }
}
