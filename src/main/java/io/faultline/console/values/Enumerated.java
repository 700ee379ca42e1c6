package io.faultline.console.values;

import org.jspecify.annotations.Nullable;

/// A collection that must not be changed while a loop or a pipeline enumerates it.
public interface Enumerated {
    /// Returns a number that differs after every change.
    int version();

    /// Returns a check that fails once the value has been changed. It never fails for other kinds of values.
    static Runnable guard(@Nullable Object value) {
        return guard(value, "", "");
    }

    /// Returns the same check, with text before and after its message.
    static Runnable guard(@Nullable Object value, String prefix, String suffix) {
        if (!(value instanceof Enumerated collection)) {
            return () -> {};
        }
        int before = collection.version();
        return () -> {
            if (collection.version() != before) {
                throw Faults.operator(
                        "InvalidOperationException",
                        prefix + "Collection was modified; enumeration operation may not execute." + suffix);
            }
        };
    }
}
