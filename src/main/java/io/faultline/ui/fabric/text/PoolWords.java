package io.faultline.ui.fabric.text;

import io.faultline.eventlog.Level;
import io.faultline.fabric.VirtualDiskId;
import io.faultline.fabric.event.PoolEvent;
import io.faultline.fabric.storage.DriveCondition;
import io.faultline.fabric.storage.StorageJob;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.Set;

/// What happened to drives, to their pool and to what lies on it, in words.
final class PoolWords {
    private PoolWords() {}

    static String of(PoolEvent event) {
        return switch (event) {
            case PoolEvent.SpacesDirectEnabled(var cluster, var pool, var drives, var journals) ->
                pool + " has " + drives.size() + " drives"
                        + (journals.isEmpty() ? "" : "; " + journals.size() + " of them used for cache");
            case PoolEvent.StorageBusSet e ->
                "Storage Spaces Direct was " + (e.on() ? "enabled without a pool" : "disabled") + " on " + e.cluster();
            case PoolEvent.SpacesDirectDisabled(var cluster, var pool) ->
                "Storage Spaces Direct was disabled on " + cluster + "; " + pool + " was removed";
            case PoolEvent.DriveInserted(var drive, var host, var media, var bus, long size, var replaced) ->
                drive + " was added to " + host + " to replace " + replaced + ": " + media + ", " + Units.size(size);
            case PoolEvent.DrivesPooled(var pool, var drives, var journals) ->
                Amounts.list(drives) + (drives.size() == 1 ? " is" : " are") + " now part of " + pool;
            case PoolEvent.DriveRemoved(var pool, var drive) -> drive + " was removed from " + pool;
            case PoolEvent.DiskPrepared e ->
                e.drive() + " is " + (e.diskOffline() ? "offline" : "online") + (e.diskReadOnly() ? ", read-only" : "")
                        + " and has partition style " + e.partitionStyle()
                        + (e.partitioned() ? ", with a partition" : "")
                        + (e.diskFileSystem().isEmpty() ? "" : " formatted as " + e.diskFileSystem());
            case PoolEvent.DriveReset(var drive) -> drive + " was reset and can be pooled";
            case PoolEvent.DriveConditionChanged(var drive, var condition) -> drive + condition(condition);
            case PoolEvent.DrivesLost(var host, var drives) ->
                "The pool cannot use " + Amounts.list(drives) + " in " + host;
            case PoolEvent.PoolIoPaused e ->
                "I/O to " + e.volume() + " paused briefly: " + e.host() + " shut down without storage maintenance mode";
            case PoolEvent.DrivesReturned(var host, var drives) ->
                Amounts.list(drives) + " in " + host + (drives.size() == 1 ? " is" : " are") + " reconnected";
            case PoolEvent.DrivesRetired(var host, var drives) ->
                Amounts.list(drives) + (drives.size() == 1 ? " was" : " were") + " retired by the Health Service";
            case PoolEvent.DriveUsageSet(var drive, var usage) -> drive + " now has usage " + usage;
            case PoolEvent.DriveAttributesSet(var drive, String description, var media) ->
                drive + " now has the media type " + media
                        + (description.isEmpty() ? "" : " and the description '" + description + "'");
            case PoolEvent.StorageMaintenanceSet(var host, var drives, boolean on) ->
                Amounts.list(drives) + " of " + host + (on ? " entered" : " left") + " storage maintenance mode";
            case PoolEvent.CacheRebound(var host, var drives) ->
                Amounts.list(drives) + (drives.size() == 1 ? " is" : " are") + " now bound to another cache drive";
            case PoolEvent.PoolQuorumLost(var pool, int votes, int needed) ->
                pool + " lost pool quorum: " + votes + " votes, " + needed + " required";
            case PoolEvent.PoolQuorumReturned(var pool) -> pool + " regained pool quorum";
            case PoolEvent.StoragePoolSet(var pool, boolean thin, int percent) ->
                "New virtual disks in " + pool + " use " + (thin ? "thin" : "fixed")
                        + " provisioning; the alert threshold is " + percent + "%";
            case PoolEvent.RepairQueueDepthSet(var pool, int depth) ->
                "The repair queue depth of " + pool + " was set to " + depth;
            case PoolEvent.PoolMetadataMoved(var pool, var drives) ->
                Amounts.list(drives) + " now hold the metadata of " + pool;
            case PoolEvent.PoolThresholdExceeded(var pool, int percent) ->
                pool + " is running out of capacity: more than " + percent + "% is allocated";
            case PoolEvent.PoolThresholdCleared(var pool) -> pool + " has enough free capacity again";
            case PoolEvent.ThinSpaceExhausted(var disk, boolean pool) ->
                disk + (pool ? " cannot allocate more space: its pool is full" : " is full");
            case PoolEvent.ThinSpaceReturned(var disk) -> disk + " can allocate space again";
            case PoolEvent.VirtualDiskCreated e ->
                e.disk() + " was created in " + e.pool() + ": " + Units.size(e.sizeBytes()) + ", " + e.resiliency();
            case PoolEvent.VirtualDiskRemoved(var disk, var pool) ->
                disk + " was deleted, and its capacity was returned to " + pool;
            case PoolEvent.StorageTierCreated e -> e.pool() + " has a new storage tier, " + e.tier();
            case PoolEvent.PartitionResized(var disk, long size) ->
                "The partition of " + disk + " was expanded to " + Units.size(size);
            case PoolEvent.DefaultRedundancySet(var pool, boolean parity, int redundancy) ->
                "New " + (parity ? "parity" : "mirror") + " volumes in " + pool + " get a redundancy of " + redundancy;
            case PoolEvent.StorageTierSet(var _, String tier, int redundancy, var media) ->
                "The storage tier " + tier + " now has a redundancy of " + redundancy
                        + (media == null ? "" : " on " + media + " drives");
            case PoolEvent.StorageTierRemoved(var pool, String tier) ->
                "The storage tier " + tier + " was removed from " + pool;
            case PoolEvent.HealthSettingSet(var pool, var setting, boolean on) ->
                setting + " is now " + (on ? "True" : "False") + " for " + pool;
            case PoolEvent.VirtualDiskResized(var disk, long size, var _, var _) ->
                disk + " was resized to " + Units.size(size);
            case PoolEvent.VirtualDiskDegraded(var disk) -> disk + " is degraded: some data has reduced redundancy";
            case PoolEvent.VirtualDiskHealthy(var disk) -> disk + " is healthy: full redundancy is restored";
            case PoolEvent.VirtualDiskDetached(var disk, var reason) -> disk + " is detached: " + reason;
            case PoolEvent.VirtualDiskAttached(var disk) -> disk + " is attached again";
            case PoolEvent.VirtualDiskRestored(var disk) -> disk + " was restored from a backup";
            case PoolEvent.StorageJobStarted(int job, var kind, var disk, double bytes, long flow, var layout) ->
                kind + " of " + disk + " started: " + Units.size((long) bytes);
            case PoolEvent.StorageJobCompleted(int job, var kind, var disk, long millis) ->
                kind + " of " + disk + " completed in " + Units.elapsed(Duration.ofMillis(millis));
            case PoolEvent.StorageJobStopped(int job, StorageJob.Kind kind, VirtualDiskId disk, double copied) ->
                kind + " of " + disk + " was interrupted after " + Units.size((long) copied);
            case PoolEvent.RepairImpossible(var disk) ->
                disk + " cannot be repaired: its pool has too little free space";
        };
    }

    private static String condition(DriveCondition condition) {
        return switch (condition) {
            case WORKING -> " is healthy";
            case SLOW -> " reports Abnormal Latency";
            case FAILING -> " reports Predictive Failure";
            case PULLED -> " was pulled";
            case DEAD -> " failed";
        };
    }

    static Set<Thing> concerns(PoolEvent event) {
        return switch (event) {
            case PoolEvent.DriveInserted e -> host(e.host());
            case PoolEvent.DrivesLost e -> host(e.host());
            case PoolEvent.DrivesReturned e -> host(e.host());
            case PoolEvent.DrivesRetired e -> host(e.host());
            case PoolEvent.PoolIoPaused e -> host(e.host());
            case PoolEvent.StorageMaintenanceSet e -> host(e.host());
            case PoolEvent.CacheRebound e -> host(e.host());
            case PoolEvent.ThinSpaceExhausted e -> volume(e.disk());
            case PoolEvent.ThinSpaceReturned e -> volume(e.disk());
            case PoolEvent.VirtualDiskCreated e -> volume(e.disk());
            case PoolEvent.VirtualDiskRemoved e -> volume(e.disk());
            case PoolEvent.PartitionResized e -> volume(e.disk());
            case PoolEvent.VirtualDiskResized e -> volume(e.disk());
            case PoolEvent.VirtualDiskDegraded e -> volume(e.disk());
            case PoolEvent.VirtualDiskHealthy e -> volume(e.disk());
            case PoolEvent.VirtualDiskDetached e -> volume(e.disk());
            case PoolEvent.VirtualDiskAttached e -> volume(e.disk());
            case PoolEvent.VirtualDiskRestored e -> volume(e.disk());
            case PoolEvent.StorageJobStarted e -> volume(e.disk());
            case PoolEvent.StorageJobCompleted e -> volume(e.disk());
            case PoolEvent.StorageJobStopped e -> volume(e.disk());
            case PoolEvent.RepairImpossible e -> volume(e.disk());
            default -> Set.of();
        };
    }

    private static Set<Thing> host(Object host) {
        return Set.of(new Thing("host", host.toString()));
    }

    private static Set<Thing> volume(VirtualDiskId disk) {
        return Set.of(new Thing("volume", disk.name()));
    }

    static Level level(PoolEvent event) {
        return switch (event) {
            case PoolEvent.PoolQuorumLost e -> Level.CRITICAL;
            case PoolEvent.VirtualDiskDetached e -> Level.CRITICAL;
            case PoolEvent.RepairImpossible e -> Level.ERROR;
            case PoolEvent.PoolThresholdExceeded e -> Level.ERROR;
            case PoolEvent.ThinSpaceExhausted e -> Level.ERROR;
            case PoolEvent.DrivesLost e -> Level.WARNING;
            case PoolEvent.DrivesRetired e -> Level.WARNING;
            case PoolEvent.PoolIoPaused e -> Level.WARNING;
            case PoolEvent.VirtualDiskDegraded e -> Level.WARNING;
            case PoolEvent.DriveConditionChanged e ->
                switch (e.condition()) {
                    case WORKING -> Level.INFORMATION;
                    case SLOW, FAILING, PULLED -> Level.WARNING;
                    case DEAD -> Level.ERROR;
                };
            default -> Level.INFORMATION;
        };
    }
}
