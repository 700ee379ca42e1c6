package io.faultline.planning.report;

import io.faultline.planning.environment.Environment;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.result.current.PlacedVm;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What the summary and the appendix both say about an inventory.
final class InventoryText {

    private InventoryText() {}

    /// Returns the format and date of the inventory.
    static String source(EnvironmentFindings findings) {
        return "Inventory: " + findings.environment().source().title() + ", "
                + findings.inventory()
                        .map(Inventory::collected)
                        .map(day -> "collected on " + DecisionReport.day(day))
                        .orElse("undated")
                + ".";
    }

    static String files(EnvironmentFindings findings) {
        List<String> files = findings.inventory().map(Inventory::files).orElse(List.of());
        return files.isEmpty()
                ? "The file names are unknown."
                : (files.size() == 1 ? "File: " : "Files: ") + String.join(", ", files) + ".";
    }

    static String size(Environment environment) {
        return Plural.of(environment.hosts().size(), listsHosts(environment) ? "host" : "assumed host") + " and "
                + Plural.of(environment.vms().size(), "VM");
    }

    static boolean listsHosts(Environment environment) {
        return !environment.scenario().actual().hosts().isEmpty();
    }

    /// Returns a clause on the VMs that run today and in no design; empty if there are none.
    static String outOfScope(Environment environment) {
        int count = environment.omitted().size() - uncounted(environment).size();
        return count == 0 ? "" : ", of which the design leaves out " + Units.count(count) + " as out of scope";
    }

    /// Returns a sentence on the entries that [#size(Environment)] does not count; empty if there are none.
    static String omitted(Environment environment) {
        Map<String, Long> counts = uncounted(environment).stream()
                .collect(Collectors.groupingBy(Environment.OmittedVm::reason, TreeMap::new, Collectors.counting()));
        return counts.isEmpty()
                ? ""
                : counts.entrySet().stream()
                        .map(entry -> entry.getKey() + " (" + Units.count(entry.getValue()) + ")")
                        .collect(Collectors.joining(", ", " Not counted: ", "."));
    }

    private static List<Environment.OmittedVm> uncounted(Environment environment) {
        Set<String> counted =
                environment.placedVms().stream().map(PlacedVm::name).collect(Collectors.toSet());
        return environment.omitted().stream()
                .filter(vm -> !(vm.reason().equals(Environment.OmittedVm.OUT_OF_SCOPE) && counted.contains(vm.name())))
                .toList();
    }

    static String secondSite(Environment environment) {
        return environment.secondSite().isEmpty() ? "" : " Second site: " + environment.secondSite() + ".";
    }
}
