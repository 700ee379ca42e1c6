package io.faultline.planning.environment.migration;

import io.faultline.advisor.Scenario;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.TierMatcher;
import io.faultline.planning.inventory.InventoryVm;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The VMs that can be left out of the designs: those that run or are powered off, by name.
public record VmScope(List<Member> members) {

    /// A VM with the name that `outOfScope` uses for it.
    public record Member(String name, InventoryVm source, boolean inScope) {}

    public static VmScope of(Environment environment) {
        Map<String, Member> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        environment.placedVms().forEach(vm -> byName.put(vm.name(), new Member(vm.name(), vm.source(), true)));
        for (Environment.OmittedVm vm : environment.omitted()) {
            InventoryVm.Status status = vm.source().status();
            if (status == InventoryVm.Status.RUNNING || status == InventoryVm.Status.POWERED_OFF) {
                boolean inScope = !vm.reason().equals(Environment.OmittedVm.OUT_OF_SCOPE);
                byName.put(vm.name(), new Member(vm.name(), vm.source(), inScope));
            }
        }
        return new VmScope(List.copyOf(byName.values()));
    }

    public List<Member> inScope() {
        return members.stream().filter(Member::inScope).toList();
    }

    public List<String> namesOutOfScope() {
        return members.stream().filter(vm -> !vm.inScope()).map(Member::name).toList();
    }

    /// Leaves VMs out by their exact names, so that a VM of a later import is never left out unnoticed.
    public static Scenario leaveOut(Scenario scenario, Collection<String> names) {
        return scenario.withOutOfScope(Stream.concat(scenario.outOfScope().stream(), names.stream())
                .distinct()
                .toList());
    }

    /// Returns VMs to the scope. A pattern that matches one of them is replaced by its other matches.
    public Scenario include(Scenario scenario, Collection<String> names) {
        Set<String> included = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        included.addAll(names);
        return scenario.withOutOfScope(scenario.outOfScope().stream()
                .flatMap(entry -> {
                    List<String> matched = matchedByPattern(entry);
                    return matched.stream().anyMatch(included::contains) ? matched.stream() : Stream.of(entry);
                })
                .filter(entry -> !included.contains(entry))
                .distinct()
                .toList());
    }

    private List<String> matchedByPattern(String entry) {
        if (!entry.contains("*") && !entry.contains("?")) {
            return List.of();
        }
        return members.stream()
                .filter(vm -> TierMatcher.matches(entry, vm.name())
                        || TierMatcher.matches(entry, vm.source().name()))
                .map(Member::name)
                .toList();
    }
}
