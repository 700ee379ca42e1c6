package io.faultline.grading;

import io.faultline.lab.Expression;
import io.faultline.lab.Past;
import io.faultline.lab.Scene;
import io.faultline.lab.view.LabView;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Evaluates a condition or sentence of one attempt again only when something that it read has changed. Every event
/// is checked against all open conditions, and every sheet words all open checks, but few events concern any one of
/// them.
///
/// An evaluation depends only on its [Scene], so it is given one that records the values and the answers of [Past]
/// that it reads.
final class CachedEvaluation<T> {
    /// A query that the last evaluation made, with its answer.
    private record Input(
            BiFunction<Moment, Past, @Nullable Object> query,
            @Nullable Object answer) {}

    private final Function<Scene, T> evaluation;
    private final List<Input> inputs = new ArrayList<>();
    private @Nullable T result;

    CachedEvaluation(Function<Scene, T> evaluation) {
        this.evaluation = evaluation;
    }

    /// @throws Expression.NotGradable if a condition has no value; that outcome is not cached
    T get(Moment moment, Past past) {
        T value = result;
        if (value == null || !inputsAreUnchanged(moment, past)) {
            clear();
            value = evaluation.apply(new Scene(new RecordingValues(moment), new RecordingPast(moment, past)));
            result = value;
        }
        return value;
    }

    /// Releases the result and the parts of the view that it was calculated from.
    void clear() {
        result = null;
        inputs.clear();
    }

    private boolean inputsAreUnchanged(Moment moment, Past past) {
        for (int i = 0; i < inputs.size(); i++) {
            Input input = inputs.get(i);
            Object answer = answer(input.query, moment, past);
            if (!Objects.equals(input.answer, answer)) {
                return false;
            }
            // Until the view changes again, the next comparison is with the same object and ends at once.
            inputs.set(i, new Input(input.query, answer));
        }
        return true;
    }

    /// A query for an unknown VM or a future moment fails. The failure is an answer that can change like any other.
    private static @Nullable Object answer(BiFunction<Moment, Past, @Nullable Object> query, Moment moment, Past past) {
        try {
            return query.apply(moment, past);
        } catch (IllegalArgumentException unknown) {
            return unknown.getMessage();
        }
    }

    private final class RecordingValues extends AbstractMap<String, Object> {
        private final Moment moment;
        private final Set<String> recorded = new TreeSet<>();

        RecordingValues(Moment moment) {
            this.moment = moment;
        }

        @Override
        public @Nullable Object get(Object key) {
            Object value = moment.values().get(key);
            if (key instanceof String name && recorded.add(name)) {
                inputs.add(new Input((later, _) -> later.values().get(name), value));
            }
            return value;
        }

        @Override
        public Set<Entry<String, Object>> entrySet() {
            inputs.add(new Input((later, _) -> later.values(), moment.values()));
            return moment.values().entrySet();
        }
    }

    private final class RecordingPast implements Past {
        private final Moment moment;
        private final Past past;

        RecordingPast(Moment moment, Past past) {
            this.moment = moment;
            this.past = past;
        }

        @Override
        public boolean happened(String event, String subject) {
            return read(of -> of.happened(event, subject));
        }

        @Override
        public double since(String event, String subject) {
            return read(of -> of.since(event, subject));
        }

        @Override
        public double downtime(String vm) {
            return read(of -> of.downtime(vm));
        }

        @Override
        public double rto(String vm) {
            return read(of -> of.rto(vm));
        }

        @Override
        public double blackout(String vm) {
            return read(of -> of.blackout(vm));
        }

        @Override
        public LabView at(String name) {
            return read(of -> of.at(name));
        }

        private <A> A read(Function<Past, A> question) {
            BiFunction<Moment, Past, @Nullable Object> query = (_, later) -> question.apply(later);
            inputs.add(new Input(query, answer(query, moment, past)));
            return question.apply(past);
        }
    }
}
