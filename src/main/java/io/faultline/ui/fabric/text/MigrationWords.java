package io.faultline.ui.fabric.text;

import io.faultline.fabric.NetworkId;
import io.faultline.fabric.event.MigrationEvent;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/// Sentences about moving a VM.
final class MigrationWords {
    private MigrationWords() {}

    static String of(MigrationEvent event, DisplayNames names) {
        return switch (event) {
            case MigrationEvent.LiveMigrationQueued(int id, var vm, var from, var to, boolean drain) ->
                vm + " is queued for live migration to " + to;
            case MigrationEvent.LiveMigrationStarted(int id, var vm, var from, var to, boolean drain) ->
                vm + " started live migration to " + to;
            case MigrationEvent.MigrationConnected(int id, var vm, var performance, var networks) ->
                vm + " is migrating over " + list(networks, names) + " using " + performance;
            case MigrationEvent.MigrationRerouted(int id, var vm, var networks, long flow) ->
                vm + " continues migrating over " + list(networks, names);
            case MigrationEvent.MigrationPassStarted(int id, var vm, int pass, double bytes, long flow) ->
                vm + " started pass " + pass + ": " + pages(bytes);
            case MigrationEvent.MigrationBlackoutStarted(int id, var vm, double bytes, long flow, boolean forced) ->
                "The blackout of " + vm + " started with " + pages(bytes) + " remaining"
                        + (forced ? " (forced by the pass limit)" : "");
            case MigrationEvent.GuestSessionsReset(int id, var vm, long after) ->
                "Sessions of " + vm + " were reset: the VM did not respond for "
                        + Units.elapsed(Duration.ofMillis(after));
            case MigrationEvent.GuestHeartbeatLost(int id, var vm, long after) ->
                "The guest cluster lost contact with " + vm + ", which did not respond for "
                        + Units.elapsed(Duration.ofMillis(after));
            case MigrationEvent.LiveMigrationCompleted(
                    int id,
                    var vm,
                    var from,
                    var to,
                    int passes,
                    long total,
                    long blackout,
                    long bytes) ->
                vm + " live migrated to " + to + ": " + Plural.of(passes, "pass", "passes") + ", "
                        + Units.elapsed(Duration.ofMillis(total)) + ", blackout "
                        + Units.elapsed(Duration.ofMillis(blackout));
            case MigrationEvent.LiveMigrationFailed(int id, var vm, var from, var to, String reason) ->
                "The live migration of " + vm + " to " + to + " failed";
            case MigrationEvent.LiveMigrationCancelled(int id, var vm) ->
                "The live migration of " + vm + " was canceled";
            case MigrationEvent.SharedNothingMigrationStarted(int id, var vm, var from, var to, var volume) ->
                vm + " started shared-nothing live migration to " + to + ", with storage moving to " + volume;
            case MigrationEvent.ColdMigrationStarted(int id, var vm, var from, var to, var volume) ->
                vm + " started an offline move to " + to + (volume == null ? "" : ", with storage moving to " + volume);
            case MigrationEvent.MigrationDisksStarted(int id, var vm, var from, var volume, double bytes, long flow) ->
                "The disks of " + vm + " are being copied to " + volume + ", " + Units.size((long) bytes)
                        + "; new writes are mirrored";
            case MigrationEvent.MigrationDisksMirrored(int id, var vm, var volume) ->
                "The disks of " + vm + " are now mirrored on " + volume;
            case MigrationEvent.ColdMigrationCompleted(int id, var vm, var from, var to, long total) ->
                vm + " moved to " + to + " in " + Units.elapsed(Duration.ofMillis(total)) + " and was removed from "
                        + from;
            case MigrationEvent.ColdMigrationFailed(int id, var vm, var from, var to, String reason) ->
                "The move of " + vm + " to " + to + " failed; the VM remains on " + from;
            case MigrationEvent.VmExportStarted(var vm, var volume, double bytes, long flow, var _) ->
                vm + " is being exported to " + volume;
            case MigrationEvent.VmExported(var vm, var volume) -> vm + " was exported to " + volume;
            case MigrationEvent.VmExportFailed(var vm, var volume, String reason) ->
                "The export of " + vm + " to " + volume + " failed";
            case MigrationEvent.VmImported(var vm, var from, var to, var volume, var _) ->
                vm + " was imported on " + to + " in its exported state and removed from " + from;
            case MigrationEvent.QuickMigrationStarted(
                    int id,
                    var vm,
                    var from,
                    var to,
                    double bytes,
                    long flow,
                    boolean drain) -> vm + " is being saved for quick migration to " + to;
            case MigrationEvent.QuickMigrationMoved(int id, var vm, var to, double bytes, long flow) ->
                to + " is restoring the saved state of " + vm;
            case MigrationEvent.QuickMigrationFailed(int id, var vm, var from, var to, String reason) ->
                "The quick migration of " + vm + " to " + to + " failed";
            case MigrationEvent.QuickMigrationCompleted(int id, var vm, var from, var to, long away) ->
                vm + " quick migrated to " + to + " with downtime of " + Units.elapsed(Duration.ofMillis(away));
        };
    }

    static String list(List<NetworkId> networks, DisplayNames names) {
        return networks.stream().map(names::network).collect(Collectors.joining(" and "));
    }

    private static String pages(double bytes) {
        return Amounts.count(Amounts.pageCount(bytes)) + " pages";
    }
}
