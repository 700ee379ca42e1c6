package io.faultline.console.memory;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// An interpreter object that keeps script values alive, such as a scope or a running loop.
public interface ValueHolder {
    /// Passes every value and holder that this object refers to directly.
    void visitValues(Consumer<@Nullable Object> visitor);
}
