package io.faultline.console.budget;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// An object that keeps script values alive, such as a row, a scope or a running loop.
public interface ValueHolder {
    /// Passes every value and holder that this object refers to directly.
    void visitValues(Consumer<@Nullable Object> visitor);

    /// Returns the estimated size of this object without the values that it visits.
    default long ownBytes() {
        return 0;
    }
}
