package io.faultline.lab.view;

import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Creates the view values of one attempt. While only time passes, they share the parts of the view that do not depend
/// on it. Not thread-safe.
public final class LabViewSeries {
    private @Nullable LabViewValues latest;

    /// Returns the same values as [LabView#values].
    public Map<String, Object> next(FabricState state, SimTime now) {
        var values = new LabViewValues(state, now);
        if (latest != null) {
            values.reuse(latest);
        }
        latest = values;
        return values;
    }
}
