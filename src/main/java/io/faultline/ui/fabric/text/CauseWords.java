package io.faultline.ui.fabric.text;

import io.faultline.fabric.event.ClusterEvent;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HostEvent;
import io.faultline.fabric.event.MigrationEvent;
import io.faultline.fabric.event.PoolEvent;
import io.faultline.fabric.event.StorageEvent;
import io.faultline.fabric.event.UpdatingEvent;
import java.util.Locale;
import java.util.regex.Pattern;

/// Words an event as the cause of another one: a clause without the details that its own entry gives.
final class CauseWords {
    /// First words that are not names.
    private static final Pattern COMMON_START = Pattern.compile("(The|A|An|No|All|Changes|Dynamic|Initial|New|Quorum"
            + "|Replication|Resource|Resynchronization|Sessions|Updates|Storage migration) .*");

    private CauseWords() {}

    /// Returns what follows "because".
    static String of(Event cause, DisplayNames names) {
        return names.withVmTitles(
                switch (cause) {
                    case HostEvent.HostPowerLost e -> e.host() + " lost power";
                    case HostEvent.HostUpdated e -> e.host() + " is back from its update";
                    case HostEvent.HostUpdatesSpoiled e -> "a fault was injected into the updates of " + e.host();
                    case ClusterEvent.NodeIsolated e -> e.node() + " is Isolated";
                    case StorageEvent.CsvPaused e -> e.volume() + " lost its coordinator node, " + e.coordinator();
                    case MigrationEvent.LiveMigrationCompleted e -> e.vm() + " live migrated to " + e.to();
                    case PoolEvent.DrivesLost e -> "the pool cannot use " + Amounts.list(e.drives());
                    case PoolEvent.StorageJobCompleted e -> "the storage job for " + e.disk() + " completed";
                    case UpdatingEvent.UpdateRunStarted e ->
                        "Cluster-Aware Updating is updating " + e.cluster() + " node by node";
                    case UpdatingEvent.NodeUpdateFailed e -> e.node() + " could not be updated";
                    default -> inLowerCase(EventWords.of(cause, names));
                });
    }

    private static String inLowerCase(String sentence) {
        return COMMON_START.matcher(sentence).matches()
                ? sentence.substring(0, 1).toLowerCase(Locale.ROOT) + sentence.substring(1)
                : sentence;
    }
}
