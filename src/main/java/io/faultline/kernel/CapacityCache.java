package io.faultline.kernel;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongToDoubleFunction;

/// Remembers the capacities of links for as long as [Model#hasSameCapacities] allows.
final class CapacityCache<S> {
    /// An odd factor keeps keys distinct and spreads link numbers, which often differ only in their high bits.
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private final Model<S, ?, ?, ?> model;
    private final Map<Long, Double> capacities = new LinkedHashMap<>();
    private S state;

    CapacityCache(Model<S, ?, ?, ?> model, S state) {
        this.model = model;
        this.state = state;
    }

    /// Returns the capacity of each link in the given state, in bytes per second; valid until the next call.
    LongToDoubleFunction in(S current) {
        boolean unchanged = model.hasSameCapacities(state, current);
        state = current;
        if (!unchanged) {
            capacities.clear();
            return link -> model.capacity(current, link);
        }
        return link -> capacities.computeIfAbsent(link * SPREAD, _ -> model.capacity(current, link));
    }
}
