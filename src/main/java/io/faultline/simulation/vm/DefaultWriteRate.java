package io.faultline.simulation.vm;

import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmDisks;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Limits the default write rate of a VM to the size of its disks per hour (ledger `replica.changes`).
///
/// At the full rate, one replication cycle would change more than half of a small disk and require a resynchronization.
@NullMarked
final class DefaultWriteRate {
    private DefaultWriteRate() {}

    /// Returns the VM after a change to its disks, with the rate for their new size. A rate that a blueprint or a
    /// command has set is kept, and so is the full rate of a VM whose disks shrink.
    static Vm follow(Vm before, Vm after) {
        VmDisks old = before.spec().disks();
        double rate = forSize(old.bytes());
        if (Double.compare(old.changes(), rate) != 0 || (old.bytes() > 0 && rate >= VmDisks.USUAL.changes())) {
            return after;
        }
        VmDisks disks = after.spec().disks();
        return after.withSpec(after.spec().withDisks(disks.withChanges(forSize(disks.bytes()))));
    }

    private static double forSize(long bytes) {
        double full = VmDisks.USUAL.changes();
        return bytes == 0
                ? full
                : Math.min(full, bytes / (double) Duration.ofHours(1).toSeconds());
    }
}
