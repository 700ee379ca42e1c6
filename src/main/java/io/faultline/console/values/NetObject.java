package io.faultline.console.values;

import io.faultline.console.syntax.Span;
import org.jspecify.annotations.Nullable;

/// A .NET object that the console imitates. It reports every member that it does not support.
public interface NetObject extends HostObject {
    String typeName();

    /// Returns the property with this name, which is given in lower case.
    @Nullable
    Object property(String name, Span at);
}
