package io.faultline.console.budget;

import io.faultline.console.ShellError;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Estimates the bytes reachable from a set of values. Shared lists, hashtables, objects and long strings count once,
/// and cycles are allowed. The sizes are constants, so every JVM gives the same result.
public final class SizeEstimator {
    /// An entry of a hashtable or a property of an object, without its value.
    public static final int ENTRY_BYTES = 48;
    /// An object without properties.
    public static final int ROW_BYTES = 104;
    /// A number, date or other small value.
    public static final int SCALAR_BYTES = 16;
    /// The syntax tree for one character of a script.
    public static final int SYNTAX_BYTES = 64;

    private static final int STRING_BYTES = 40;
    private static final int LIST_BYTES = 40;
    private static final int REFERENCE_BYTES = 4;
    /// Shorter strings count at every use: remembering them would take more memory than they do.
    public static final int SHORT_STRING = 64;

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Object> seenScripts = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> pending = new ArrayDeque<>();
    private long bytes;
    private long visited;

    /// Stands for the syntax tree of a script, which all of its functions and blocks share.
    public record ParsedScript(String text) {}

    private SizeEstimator() {}

    /// Returns the size of everything reachable from `root`.
    ///
    /// @param work receives the cost of measuring, in the operations of a script's budget
    static long deep(ValueHolder root, LongConsumer work) {
        SizeEstimator estimator = new SizeEstimator();
        estimator.add(root);
        while (!estimator.pending.isEmpty()) {
            estimator.expand(estimator.pending.pop());
            work.accept(4 + estimator.visited / 4);
            estimator.visited = 0;
        }
        return estimator.bytes;
    }

    /// Returns the size of a string, list or hashtable without its elements, and 0 for any other value.
    public static long shallow(@Nullable Object value) {
        return switch (value) {
            case String text -> STRING_BYTES + 2L * text.length();
            case Collection<?> list -> LIST_BYTES + (long) REFERENCE_BYTES * list.size();
            case Map<?, ?> map -> ROW_BYTES + (long) ENTRY_BYTES * map.size();
            case null, default -> 0;
        };
    }

    private void add(@Nullable Object value) {
        visited++;
        if (value == null || value instanceof Boolean) {
            return;
        }
        if (value instanceof Number) {
            bytes += SCALAR_BYTES;
        } else if (value instanceof String text) {
            bytes += !text.isEmpty() && (text.length() < SHORT_STRING || seen.add(text)) ? shallow(text) : 0;
        } else if (seen.add(value)) {
            pending.push(value);
        }
    }

    private void expand(Object value) {
        bytes += shallow(value);
        switch (value) {
            case Collection<?> list -> list.forEach(this::add);
            case Map<?, ?> map ->
                map.forEach((key, entry) -> {
                    add(key);
                    add(entry);
                });
            case ShellError error -> {
                bytes += ROW_BYTES;
                add(error.text());
                add(error.maybe());
                add(error.where().line());
            }
            case ParsedScript(String script) ->
                bytes += seenScripts.add(script) ? (long) SYNTAX_BYTES * script.length() : 0;
            case ValueHolder holder -> {
                bytes += holder.ownBytes();
                holder.visitValues(this::add);
            }
            default -> bytes += 2 * SCALAR_BYTES;
        }
    }
}
