package io.faultline.console.budget;

import io.faultline.console.ScriptHost;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Accounts for everything that one console holds, across commands.
///
/// It works like a tracing garbage collector. Allocations only raise an estimate. When the estimate reaches the
/// amount reserved from the host, the reachable values are measured: those of the session, of its unfinished scripts,
/// and the temporary values of the expressions being evaluated. Released values are thus freed without any
/// bookkeeping.
public final class ConsoleMemory implements ValueHolder {
    /// Room to allocate in that an idle console keeps.
    private static final long IDLE_HEADROOM = 128 << 10;
    /// Room that is never refused, so that a full console can run the command that releases a variable.
    private static final long RELEASE_HEADROOM = 8 << 10;
    /// The least room that a running script asks for, so that its garbage is not measured too often.
    private static final long RUNNING_HEADROOM = 2 << 20;

    private final ValueHolder session;
    private final ScriptHost host;
    private final long limit;
    private final List<ValueHolder> scripts = new ArrayList<>();
    private final ArrayList<Object> temporaries = new ArrayList<>();
    private long estimate;
    private long reserved = IDLE_HEADROOM;

    /// The result of an allocation.
    public enum Result {
        GRANTED,
        OVER_CONSOLE_LIMIT,
        REFUSED_BY_HOST
    }

    /// @param limit in bytes
    public ConsoleMemory(ValueHolder session, ScriptHost host, long limit) {
        this.session = session;
        this.host = host;
        this.limit = limit;
    }

    /// Accounts for bytes that are about to be stored.
    ///
    /// @param work receives the cost of measuring, if that is needed
    public Result allocate(long bytes, LongConsumer work) {
        estimate += bytes;
        if (estimate <= reserved) {
            return Result.GRANTED;
        }
        estimate = SizeEstimator.deep(this, work) + bytes;
        if (estimate > limit) {
            return Result.OVER_CONSOLE_LIMIT;
        }
        boolean granted =
                reserve(Math.max(estimate / 2, RUNNING_HEADROOM)) || reserve(Math.max(estimate / 8, IDLE_HEADROOM / 4));
        return granted ? Result.GRANTED : Result.REFUSED_BY_HOST;
    }

    /// A sixteenth above the limit is allowed, or a console just below it would be measured at every allocation.
    private boolean reserve(long headroom) {
        long wanted = Math.min(estimate + headroom, limit + limit / 16);
        boolean granted = host.reserve(this, wanted);
        if (granted) {
            reserved = wanted;
        }
        return granted;
    }

    /// Counts a temporary value as held until [#releaseTo] is called with an earlier mark.
    public void hold(@Nullable Object value) {
        if (value instanceof List<?> list && list.size() <= 1) {
            holdOne(list.isEmpty() ? null : list.getFirst()); // what a script block returns for each object
        } else {
            holdOne(value);
        }
    }

    private void holdOne(@Nullable Object value) {
        if (value != null && !(value instanceof Number) && !(value instanceof Boolean)) {
            temporaries.add(value);
        }
    }

    /// Returns the current position among the temporary values.
    public int mark() {
        return temporaries.size();
    }

    /// Releases the temporary values held since `mark`.
    public void releaseTo(int mark) {
        while (temporaries.size() > mark) {
            temporaries.removeLast();
        }
    }

    /// Counts the values of a script, also while it waits between two steps.
    public void scriptStarted(ValueHolder script) {
        scripts.add(script);
    }

    /// Releases the values of a script, and returns to the host what is no longer needed.
    public void scriptEnded(ValueHolder script, LongConsumer work) {
        scripts.remove(script);
        if (reserved > IDLE_HEADROOM || estimate > IDLE_HEADROOM / 2) {
            estimate = SizeEstimator.deep(this, work);
            reserve(IDLE_HEADROOM);
            reserved = Math.max(reserved, estimate + RELEASE_HEADROOM);
            temporaries.trimToSize();
        }
    }

    /// Returns the whole reservation to the host.
    public void close() {
        host.reserve(this, 0);
    }

    @Override
    public void visitValues(Consumer<@Nullable Object> visitor) {
        visitor.accept(session);
        scripts.forEach(visitor);
        temporaries.forEach(visitor);
    }
}
