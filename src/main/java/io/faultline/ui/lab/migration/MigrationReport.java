package io.faultline.ui.lab.migration;

import io.faultline.fabric.event.MigrationEvent;
import io.faultline.fabric.state.FabricState;
import io.faultline.units.Units;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// What a migration came to: figures, and why it ended so in a sentence.
public final class MigrationReport {
    /// Delay × threshold that a cluster inside VMs waits since 2016 (`02_heartbeat_failover/Heartbeat defaults`).
    private static final long GUEST_CLUSTER = 10_000;

    private static final String MISSED =
            " By default, a guest cluster removes an unresponsive node after 20 s (10 s on Windows Server 2016, and 5 s before).";

    private MigrationReport() {}

    static String of(MigrationStory story) {
        var end = story.end();
        if (end == null) {
            return "";
        }
        return switch (end.event()) {
            case MigrationEvent.LiveMigrationCompleted done -> completed(done, story);
            case MigrationEvent.LiveMigrationFailed failed ->
                why(failed.reason()) + " The migration failed, and "
                        + failed.vm().title() + " remains on " + failed.from() + ".";
            case MigrationEvent.LiveMigrationCancelled off ->
                "The migration was canceled. " + off.vm().title() + " remains on the source host.";
            default -> "";
        };
    }

    /// Total, passes, the pause and what was sent; empty unless it completed.
    static SequencedMap<String, String> facts(MigrationStory story, FabricState state) {
        SequencedMap<String, String> facts = new LinkedHashMap<>();
        if (story.end() == null || !(story.end().event() instanceof MigrationEvent.LiveMigrationCompleted done)) {
            return facts;
        }
        double total = done.totalMillis() / 1e3;
        double memory = Math.max(0.001, total - story.diskSeconds());
        facts.put("Duration", Units.elapsed(total));
        MigrationStory.Disks disks = story.disks();
        if (disks != null) {
            facts.put(
                    "Storage",
                    Units.size(disks.bytes()) + " to " + disks.to() + " in " + Units.elapsed(story.diskSeconds()));
        }
        facts.put(
                "Memory",
                Units.size(done.bytes()) + " in " + (done.passes() == 1 ? "1 pass" : done.passes() + " passes") + ", "
                        + Units.byteRate(done.bytes() / memory) + " on average");
        facts.put("Blackout", Units.elapsed(done.blackoutMillis() / 1e3));
        facts.put("Transport", story.way(state));
        return facts;
    }

    private static String completed(MigrationEvent.LiveMigrationCompleted done, MigrationStory story) {
        return (story.forced()
                        ? "The blackout was forced because the pass limit was reached before the migration converged."
                        : "The migration converged: the remaining pages fit into a short blackout.")
                + broken(story)
                + (done.blackoutMillis() >= GUEST_CLUSTER && !isMissed(story) ? MISSED : "");
    }

    private static String broken(MigrationStory story) {
        StringBuilder text = new StringBuilder();
        for (MigrationEvent event : story.broken()) {
            switch (event) {
                case MigrationEvent.GuestSessionsReset reset ->
                    text.append(" Sessions were reset after ")
                            .append(Units.elapsed(reset.afterMillis() / 1e3))
                            .append('.');
                case MigrationEvent.GuestHeartbeatLost lost ->
                    text.append(" The guest cluster declared the VM unreachable after ")
                            .append(Units.elapsed(lost.afterMillis() / 1e3))
                            .append('.');
                default -> {}
            }
        }
        return text.toString();
    }

    private static boolean isMissed(MigrationStory story) {
        return story.broken().stream().anyMatch(MigrationEvent.GuestHeartbeatLost.class::isInstance);
    }

    static String why(String reason) {
        return switch (reason) {
            case "SourceLost" -> "The source host failed.";
            case "DestinationLost" -> "The destination host failed.";
            case "NetworkCut" -> "The network between the two hosts failed.";
            case "NotEnoughSpace" -> "The destination does not have enough disk space.";
            case "SourceUnavailable" -> "The source disks could not be read.";
            case "DestinationUnavailable" -> "The destination disks could not be written.";
            case "QuorumLost" -> "The cluster lost quorum.";
            case "VmStopped" -> "The VM was started or stopped during the migration.";
            case "HostLost" -> "The host failed.";
            case "Cancelled" -> "The operation was canceled.";
            default -> "The requirements were no longer met.";
        };
    }
}
