package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.InventoryVm;
import io.faultline.units.Units;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Counts the rows that repeat the name, ID, host and cluster of an earlier row.
final class RepeatedVms {

    /// A few namesakes are usual. From one in this many rows on, the rows are probably not VMs.
    private static final int DOUBTFUL_SHARE = 10;

    private final Set<List<String>> seen = new HashSet<>();
    private final Set<String> names = new LinkedHashSet<>();
    private int repeats;

    void add(InventoryVm vm) {
        if (!seen.add(List.of(vm.name(), vm.id(), vm.host(), vm.cluster()))) {
            names.add(vm.name());
            repeats++;
        }
    }

    /// Returns a doubt, or adds a note if the repetitions are too few for one.
    ///
    /// @param detailed whether the table has columns of disks, adapters, snapshots or measurements
    Optional<String> check(String label, boolean detailed, ImportNotes notes) {
        if (repeats == 0) {
            return Optional.empty();
        }
        int rows = seen.size() + repeats;
        String finding = Units.count(rows) + " rows name only " + Units.count(seen.size())
                + (seen.size() == 1 ? " VM" : " VMs") + " (repeated: " + ImportNotes.quoteAll(names, 3) + ").";
        if (detailed || repeats * DOUBTFUL_SHARE >= rows) {
            return Optional.of(finding + " A row may be a disk, adapter, snapshot or measurement.");
        }
        notes.add(label + ": " + finding + " Each row counts as a VM.");
        return Optional.empty();
    }
}
