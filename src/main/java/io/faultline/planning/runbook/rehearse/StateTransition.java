package io.faultline.planning.runbook.rehearse;

import io.faultline.fabric.command.Command;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.state.FabricState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What one accepted command or one instant did.
///
/// @param command null if only time has passed
/// @param text    the canonical text of the command, or empty
record StateTransition(
        FabricState before, FabricState after, @Nullable Command command, String text, List<Event> events) {

    static StateTransition unchanged(FabricState state) {
        return new StateTransition(state, state, null, "", List.of());
    }
}
