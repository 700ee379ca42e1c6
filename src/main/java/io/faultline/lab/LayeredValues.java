package io.faultline.lab;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A read-only view of two maps in which the upper one takes precedence. A look-up copies neither.
final class LayeredValues extends AbstractMap<String, Object> {
    private final Map<String, ?> upper;
    private final Map<String, Object> lower;

    LayeredValues(Map<String, ?> upper, Map<String, Object> lower) {
        this.upper = upper;
        this.lower = lower;
    }

    @Override
    public @Nullable Object get(Object key) {
        Object value = upper.get(key);
        return value != null ? value : lower.get(key);
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
        Map<String, Object> all = new TreeMap<>(lower);
        all.putAll(upper);
        return Collections.unmodifiableMap(all).entrySet();
    }
}
