package io.faultline.console.values;

import io.faultline.console.budget.ValueHolder;
import io.faultline.console.syntax.Span;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A warning, or a verbose, debug or informational message. A script receives one through a redirection such as `3>&1`.
///
/// @param stream its number in PowerShell
public record StreamMessage(int stream, String text) implements NetObject, ValueHolder {
    public static final int WARNING = 3;
    public static final int VERBOSE = 4;
    public static final int DEBUG = 5;
    public static final int INFORMATION = 6;

    /// Returns it as the console shows it.
    public String line() {
        return stream == INFORMATION ? text : streamName().toUpperCase(Locale.ROOT) + ": " + text;
    }

    private String streamName() {
        return List.of("Warning", "Verbose", "Debug", "Information").get(stream - WARNING);
    }

    @Override
    public String typeName() {
        return "System.Management.Automation." + streamName() + "Record";
    }

    @Override
    public Object property(String name, Span at) {
        if (!name.equals(stream == INFORMATION ? "messagedata" : "message")) {
            throw Faults.notModelled("The property '" + name + "' of a message", at);
        }
        return text;
    }

    @Override
    public Object call(String method, List<@Nullable Object> arguments, Span at) {
        throw Overloads.unsupported(method, arguments, at);
    }

    @Override
    public void visitValues(Consumer<@Nullable Object> visitor) {
        visitor.accept(text);
    }

    @Override
    public String toString() {
        return text;
    }
}
