package io.faultline.rehearsal.guidance;

import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.fabric.event.Timer;
import io.faultline.kernel.Snapshot;
import java.util.List;
import java.util.Optional;

/// Selects the timer that the time bar announces as the next event, and that a step never passes.
public final class NotableTimers {
    private NotableTimers() {}

    /// Returns the first timer that is neither random nor routine.
    public static Optional<Snapshot.Pending> first(List<Snapshot.Pending> pending) {
        return pending.stream().filter(timer -> isNotable((Timer) timer.what())).findFirst();
    }

    /// Returns whether an event recurs while all is well.
    public static boolean isRoutine(Event event) {
        return event instanceof ReplicationEvent.ReplicationCycleStarted
                || event instanceof ReplicationEvent.ChangesReplicated;
    }

    private static boolean isNotable(Timer timer) {
        return switch (timer) {
            case Timer.HeartbeatsLost _,
                    Timer.BalancerLooks _,
                    Timer.SiteLineHours _,
                    Timer.ReplicationCycle _,
                    Timer.CheckpointGrows _ -> false;
            case Timer.VmNetworkCheck check -> !check.routine();
            case Timer.ShipmentArrives shipment -> !shipment.kind().isRoutine();
            default -> true;
        };
    }
}
