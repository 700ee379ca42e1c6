package io.faultline.console.syntax;

import io.faultline.console.budget.SizeEstimator;
import io.faultline.console.budget.ValueHolder;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What stands in braces: `{ param($x) … }`, and the same with `begin`, `process` and `end`.
///
/// @param begin   done first
/// @param process done for each object that comes through the pipe; none where the rest sees them all as `$input`
/// @param end     done last; all of it where nothing else is said
/// @param attributes the source text before its `param` block, such as `[CmdletBinding()]`
public record Routine(
        List<Declaration> parameters,
        @Nullable Block begin,
        @Nullable Block process,
        Block end,
        String attributes) implements ValueHolder {
    public Routine {
        parameters = List.copyOf(parameters);
    }

    public Stream<Block> blocks() {
        return Stream.of(begin, process, end).flatMap(Stream::ofNullable);
    }

    /// @param said      what its attributes say, as `[Parameter(Mandatory)]`
    /// @param type      in its brackets, as `[int]`; empty for any
    /// @param otherwise what it is unless said
    public record Declaration(
            String name, String said, String type, @Nullable Expression otherwise) {}

    @Override
    public void visitValues(Consumer<@Nullable Object> visitor) {
        visitor.accept(new SizeEstimator.ParsedScript(end().span().line()));
    }
}
