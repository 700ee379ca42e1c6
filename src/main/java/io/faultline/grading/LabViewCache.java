package io.faultline.grading;

import io.faultline.fabric.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.lab.LabView;
import io.faultline.lab.Variant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Holds the [LabView] of the latest state and time. The events of one instant, the steps that they complete and the
/// next sheet all read the same view.
final class LabViewCache {
    private record Entry(FabricState state, SimTime at, LabView view, Map<String, Object> values) {}

    private final Variant variant;
    private @Nullable Entry latest;

    LabViewCache(Variant variant) {
        this.variant = variant;
    }

    Variant variant() {
        return variant;
    }

    LabView view(FabricState state, SimTime at) {
        return entry(state, at).view;
    }

    /// Returns the values of the view and of the variant by name. Callers must not change them.
    Map<String, Object> values(FabricState state, SimTime at) {
        return entry(state, at).values;
    }

    @SuppressWarnings("ReferenceEquality") // comparing two states by value costs more than a new view
    private Entry entry(FabricState state, SimTime at) {
        Entry entry = latest;
        if (entry == null || entry.state != state || !entry.at.equals(at)) {
            LabView view = LabView.of(state, at);
            Map<String, Object> values = view.values();
            values.putAll(variant.values());
            entry = new Entry(state, at, view, values);
            latest = entry;
        }
        return entry;
    }
}
