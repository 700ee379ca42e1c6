package io.faultline.simulation.support;

import io.faultline.fabric.Refusal;
import io.faultline.fabric.VmId;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.VmOperation;
import io.faultline.kernel.Turn;
import java.util.List;

/// Says no, as a fact in the history.
public final class Refusals {
    private Refusals() {}

    public static void refuse(
            Turn<FabricState, Event, Timer> turn, Object subject, String code, String reason, String text) {
        refuse(turn, subject, List.of(new Refusal(code, reason, text)));
    }

    public static void clusterDown(Turn<FabricState, Event, Timer> turn, Object subject) {
        refuse(
                turn,
                subject,
                "0x800706D9",
                "ClusterDown",
                "The Cluster service is not running: the cluster does not have quorum.");
    }

    public static void wouldLoseQuorum(Turn<FabricState, Event, Timer> turn, Object subject) {
        refuse(turn, subject, "0x8007139F", "WouldLoseQuorum", "The operation would cause the cluster to lose quorum.");
    }

    public static void refuse(Turn<FabricState, Event, Timer> turn, Object subject, List<Refusal> refusals) {
        turn.emit(new Event.CommandRefused(subject.toString(), refusals));
    }

    /// Refuses an operation whose failure Hyper-V logs.
    public static void fail(
            Turn<FabricState, Event, Timer> turn, VmId vm, VmOperation operation, List<Refusal> refusals) {
        turn.emit(new Event.CommandRefused(vm.toString(), refusals, operation));
    }

    public static void refuse(Turn<FabricState, Event, Timer> turn, Object subject, Refusal refusal) {
        refuse(turn, subject, List.of(refusal));
    }
}
