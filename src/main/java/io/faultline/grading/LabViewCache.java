package io.faultline.grading;

import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Variant;
import io.faultline.lab.view.LabScenes;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Holds the values of the [LabView] for the latest state and time. The events of one instant and the next sheet all
/// read the same ones.
final class LabViewCache {
    private record Entry(FabricState state, SimTime at, Map<String, Object> values) {}

    private final Variant variant;
    private final LabScenes scenes = new LabScenes();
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
            entry = new Entry(state, at, scenes.next(state, at, variant).values());
            latest = entry;
        }
        return entry;
    }
}
