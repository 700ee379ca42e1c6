package io.faultline.lab.view;

import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Scene;
import io.faultline.lab.Variant;
import org.jspecify.annotations.Nullable;

/// Creates the scenes of one attempt. While only time passes, they share the parts of the view that do not depend
/// on it. Not thread-safe.
public final class LabScenes {
    private @Nullable LabViewValues latest;

    /// Returns the same values as [LabView#scene].
    public Scene next(FabricState state, SimTime now, Variant variant) {
        var values = new LabViewValues(state, now);
        if (latest != null) {
            values.reuse(latest);
        }
        latest = values;
        return Scene.of(values).with(variant.values());
    }
}
