package io.faultline.console.values;

import io.faultline.console.syntax.Span;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What PowerShell gives a script to speak with itself, as `$PSCmdlet`.
@FunctionalInterface
public interface HostObject {
    /// @param method in small letters
    @Nullable
    Object call(String method, List<@Nullable Object> arguments, Span at);
}
