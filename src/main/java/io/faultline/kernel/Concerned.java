package io.faultline.kernel;

import java.util.List;
import java.util.function.BiPredicate;

/// Who is concerned by an event, in the order in which they were named. Each class of events is asked about once, so
/// that whoever is not concerned costs nothing.
///
/// @param <L> those who may be concerned: laws, or reactions of a model
public final class Concerned<L> {
    private final List<L> all;
    private final ClassValue<List<L>> byClass;

    private Concerned(List<L> all, BiPredicate<? super L, Class<?>> concerns) {
        this.all = List.copyOf(all);
        this.byClass = new ClassValue<>() {
            @Override
            protected List<L> computeValue(Class<?> event) {
                return all().stream().filter(one -> concerns.test(one, event)).toList();
            }
        };
    }

    /// @param concerns whether one of them is concerned by events of a class; the answer never changes
    public static <L> Concerned<L> of(List<L> all, BiPredicate<? super L, Class<?>> concerns) {
        return new Concerned<>(all, concerns);
    }

    public List<L> by(Object event) {
        return by(event.getClass());
    }

    public List<L> by(Class<?> event) {
        return byClass.get(event);
    }

    public List<L> all() {
        return all;
    }
}
