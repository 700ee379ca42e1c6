package io.faultline.grading;

import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Scene;
import io.faultline.lab.Variant;
import io.faultline.lab.view.LabViewSeries;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Holds the values of the [LabView] for the latest state and time. The events of one instant and the next sheet all
/// read the same ones.
final class LabViewCache {
    private record Entry(FabricState state, SimTime at, Map<String, Object> values) {}

    private final Variant variant;
    private final LabViewSeries views = new LabViewSeries();
    private @Nullable Entry latest;

    LabViewCache(Variant variant) {
        this.variant = variant;
    }

    Variant variant() {
        return variant;
    }

    /// Returns the values of the view and of the variant by name. Callers must not change them.
    Map<String, Object> values(FabricState state, SimTime at) {
        return entry(state, at).values;
    }

    @SuppressWarnings("ReferenceEquality") // comparing two states by value costs more than a new view
    private Entry entry(FabricState state, SimTime at) {
        Entry entry = latest;
        if (entry == null || entry.state != state || !entry.at.equals(at)) {
            entry = new Entry(
                    state,
                    at,
                    Scene.of(views.next(state, at)).with(variant.values()).values());
            latest = entry;
        }
        return entry;
    }
}
