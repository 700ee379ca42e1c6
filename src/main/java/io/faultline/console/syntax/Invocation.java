package io.faultline.console.syntax;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A cmdlet's name and what follows it.
///
/// @param name     `&` or `.` where something else is called than a cmdlet by its name
/// @param nameSpan where the name stands; `span` is the whole
/// @param called   what is called then: `& $block 4`
/// @param redirections as written, such as `2>&1`
public record Invocation(
        String name,
        Span nameSpan,
        List<Element> elements,
        Span span,
        @Nullable Expression called,
        List<String> redirections)
        implements Link {

    /// Where a stream of a command goes.
    public enum Target {
        SHOWN,
        /// `2>$null`
        DISCARDED,
        /// `2>&1`
        MERGED
    }

    public Invocation {
        elements = List.copyOf(elements);
    }

    public Invocation(String name, Span nameSpan, List<Element> elements, Span span) {
        this(name, nameSpan, elements, span, null, List.of());
    }

    public Invocation with(List<Element> arguments) {
        return new Invocation(name, nameSpan, arguments, span, called, redirections);
    }

    Invocation redirected(List<String> written) {
        return new Invocation(name, nameSpan, elements, span, called, written);
    }

    /// @param stream its number in PowerShell, from 2 for errors to 6 for information
    public Target target(int stream) {
        for (String redirection : redirections) {
            if (redirection.charAt(0) == '*' || redirection.charAt(0) == '0' + stream) {
                return redirection.endsWith("&1") ? Target.MERGED : Target.DISCARDED;
            }
        }
        return Target.SHOWN;
    }
}
