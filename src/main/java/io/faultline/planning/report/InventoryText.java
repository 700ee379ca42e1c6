package io.faultline.planning.report;

import io.faultline.planning.environment.Environment;
import io.faultline.planning.inventory.Inventory;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.List;
import java.util.Map;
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

    static String omitted(Environment environment) {
        Map<String, Long> counts = environment.omitted().stream()
                .collect(Collectors.groupingBy(Environment.OmittedVm::reason, TreeMap::new, Collectors.counting()));
        return counts.isEmpty()
                ? ""
                : counts.entrySet().stream()
                        .map(entry -> entry.getKey() + " (" + Units.count(entry.getValue()) + ")")
                        .collect(Collectors.joining(", ", " Not counted: ", "."));
    }

    static String secondSite(Environment environment) {
        return environment.secondSite().isEmpty() ? "" : " Second site: " + environment.secondSite() + ".";
    }
}
