package io.faultline.ui.lab.inspector;

import io.faultline.fabric.event.ClusterEvent;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HardwareEvent;
import io.faultline.fabric.event.HostEvent;
import io.faultline.fabric.event.MigrationEvent;
import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.fabric.event.RoleEvent;
import io.faultline.fabric.event.TaskEvent;
import io.faultline.fabric.event.VmEvent;
import io.faultline.kernel.Recorded;
import io.faultline.rehearsal.guidance.NotableTimers;
import io.faultline.ui.fabric.text.Causes;
import io.faultline.ui.fabric.text.Concerns;
import io.faultline.ui.fabric.view.Thing;
import java.util.List;
import java.util.Optional;

/// Which events are told, newest first, and in which colour their edge is.
final class WhyChoice {
    static final int MOST = 24;

    private WhyChoice() {}

    static List<WhyEntry> of(List<Recorded<Event>> events, Causes causes, Optional<Thing> about) {
        var told = new WhyEntry.Collector(causes, about.isPresent());
        for (int i = events.size() - 1; i >= 0 && told.entries().size() < MOST; i--) {
            Recorded<Event> entry = events.get(i);
            told.pass(entry);
            boolean concerns = about.isEmpty()
                    ? !isProgress(entry.event())
                    : Concerns.of(entry.event()).contains(about.get());
            if (concerns
                    && !(entry.event() instanceof VmEvent.VmLoadChanged)
                    && !NotableTimers.isRoutine(entry.event())) {
                told.add(entry);
            }
        }
        return told.entries();
    }

    /// Returns whether the event only reports progress or a repetition. Such events are listed for the selected object
    /// and in a chain of causes.
    private static boolean isProgress(Event event) {
        return switch (event) {
            case MigrationEvent.MigrationPassStarted _,
                    ReplicationEvent.ChangeRateSet _,
                    HardwareEvent.VmCheckpointGrew _,
                    HardwareEvent.VmMemoryAssigned _,
                    TaskEvent.TaskLineDue _ -> true;
            case TaskEvent.TaskLineDone done -> !done.wasRefused();
            case ReplicationEvent.ReplicationSendFailed failed -> failed.tries() > 1;
            default -> false;
        };
    }

    /// What the weather did is the root of much; what the cluster is not sure of waits.
    static String tone(Event event) {
        return switch (event) {
            case HostEvent.HostPowerLost e -> "root";
            case HostEvent.HostHung e -> "root";
            case ClusterEvent.QuorumLost e -> "root";
            case ClusterEvent.NodeDown e -> "root";
            case ClusterEvent.NodeIsolated e -> "chain";
            case ClusterEvent.RolePlacementFailed e -> "chain";
            case ClusterEvent.NodeDrainFailed e -> "chain";
            case RoleEvent.GuestCrashed e -> "root";
            case RoleEvent.ResourceFailed e -> "root";
            case RoleEvent.RoleGivenUp e -> "chain";
            case MigrationEvent.LiveMigrationFailed e -> "chain";
            case ReplicationEvent.TwoPrimariesRun e -> "root";
            case ReplicationEvent.ReplicationFailed e -> "chain";
            case ReplicationEvent.ResynchronizationRequired e -> "chain";
            case Event.CommandRefused e -> "chain";
            case Event e -> "";
        };
    }
}
