package io.faultline.console;

import io.faultline.console.budget.SizeEstimator;
import io.faultline.console.budget.ValueHolder;
import io.faultline.console.rows.Row;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a console remembered at one moment, for Undo. It shares its objects with the console and keeps their contents,
/// so that references between them stay as they were. Restore it only when that console is no longer used.
@NullMarked
public final class SavedVariables {
    /// A larger console is not saved, because this memory is not counted against its limit.
    private static final long MAX_BYTES = 256 << 10;

    private final Variables.Session session;
    private final List<Runnable> restorers = new ArrayList<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> pending = new ArrayDeque<>();
    private long bytes;

    private SavedVariables(Variables.Session session) {
        this.session = session;
    }

    /// Returns nothing if the console holds too much.
    public static Optional<SavedVariables> of(Variables console) {
        var saved = new SavedVariables(console.copySession());
        saved.session.visitValues(saved::add);
        while (!saved.pending.isEmpty() && saved.bytes <= MAX_BYTES) {
            saved.save(saved.pending.pop());
        }
        saved.seen.clear();
        return saved.bytes <= MAX_BYTES ? Optional.of(saved) : Optional.empty();
    }

    /// Returns the estimated memory that it holds.
    public long bytes() {
        return bytes;
    }

    /// Gives a new console these variables, functions and jobs.
    public void restoreInto(Variables console) {
        restorers.forEach(Runnable::run);
        console.adopt(session);
    }

    private void add(@Nullable Object value) {
        if (value != null && bytes <= MAX_BYTES && seen.add(value)) {
            bytes += SizeEstimator.SCALAR_BYTES + SizeEstimator.shallow(value);
            pending.push(value);
        }
    }

    private void save(Object value) {
        switch (value) {
            case Row row -> add(row.storedValues());
            case ValueHolder holder -> holder.visitValues(this::add);
            case Map<?, ?> map -> saveEntries(map);
            case Collection<?> elements -> saveElements(elements);
            default -> {}
        }
    }

    private <K, V> void saveEntries(Map<K, V> map) {
        List<K> keys = new ArrayList<>(map.keySet());
        List<V> values = new ArrayList<>(map.values());
        values.forEach(this::add);
        restorers.add(() -> {
            if (differ(map.keySet(), keys) || differ(map.values(), values)) {
                map.clear();
                IntStream.range(0, keys.size()).forEach(i -> map.put(keys.get(i), values.get(i)));
            }
        });
    }

    private <E> void saveElements(Collection<E> elements) {
        List<E> saved = new ArrayList<>(elements);
        saved.forEach(this::add);
        restorers.add(() -> {
            if (elements instanceof List<E> array && array.size() == saved.size() && differ(array, saved)) {
                Collections.copy(array, saved); // its size may be fixed
            } else if (differ(elements, saved)) {
                elements.clear();
                elements.addAll(saved);
            }
        });
    }

    /// Nested collections are compared by identity, because they can contain themselves.
    @SuppressWarnings("ReferenceEquality")
    private static boolean differ(Collection<?> now, List<?> saved) {
        Iterator<?> before = saved.iterator();
        return now.size() != saved.size()
                || now.stream().anyMatch(value -> {
                    Object other = before.next();
                    return (value instanceof Map || value instanceof Collection)
                            ? value != other
                            : !Objects.equals(value, other);
                });
    }
}
