package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.InventoryVm;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/// Translates the vSphere HA and DRS columns of a VM into the settings of a clustered role.
final class VmwareAvailability {

    private final TableCursor table;
    private final BiConsumer<String, String> noteOn;
    private final int restartPriority;
    private final int faultTolerance;
    private final int ruleTypes;
    private final int ruleNames;

    VmwareAvailability(TableCursor table, BiConsumer<String, String> noteOn) {
        this.table = table;
        this.noteOn = noteOn;
        restartPriority = table.column("HA Restart Priority");
        faultTolerance = table.column("FT State");
        ruleTypes = table.column("Cluster rule(s)", "vInfoClusterRule");
        ruleNames = table.column("Cluster rule name(s)", "vInfoClusterRuleName");
    }

    InventoryVm.Settings read(String vm) {
        if (!Set.of("", "notconfigured", "disabled").contains(table.word(faultTolerance))) {
            noteOn.accept("vSphere Fault Tolerance has no equivalent in Hyper-V and is not simulated", vm);
        }
        Integer priority = switch (table.word(restartPriority)) {
            case "highest", "high" -> 3000;
            case "medium" -> 2000;
            case "low", "lowest" -> 1000;
            case "disabled" -> 0;
            default -> null;
        };
        return new InventoryVm.Settings(null, priority, null, List.of(), antiAffinity(vm), "", null);
    }

    /// The two columns list the types and the names of the rules in the same order.
    private List<String> antiAffinity(String vm) {
        if (table.word(ruleTypes).isEmpty()) {
            return List.of();
        }
        String[] types = table.text(ruleTypes).split(",", -1);
        String[] names = table.reference(ruleNames).split(",", -1);
        Set<String> classes = new LinkedHashSet<>();
        for (int i = 0; i < types.length; i++) {
            if (names.length == types.length
                    && !names[i].isBlank()
                    && TableHeader.key(types[i]).equals("antiaffinity")) {
                classes.add(names[i].strip());
            } else {
                noteOn.accept("DRS rules are not imported, except named anti-affinity rules", vm);
            }
        }
        return List.copyOf(classes);
    }
}
