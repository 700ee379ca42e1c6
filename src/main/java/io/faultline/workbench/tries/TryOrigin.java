package io.faultline.workbench.tries;

import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.AttemptId;
import java.util.OptionalLong;

/// Where a stored try has branched off.
///
/// @param undoneToLine the journal lines that it shares with its source, if Undo has started it
public record TryOrigin(AttemptId id, AttemptId source, SimTime branchedAt, OptionalLong undoneToLine) {

    /// Returns whether it takes the place of its source, which is then hidden.
    public boolean isUndo() {
        return undoneToLine.isPresent();
    }
}
