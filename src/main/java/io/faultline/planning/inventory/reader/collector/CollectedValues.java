package io.faultline.planning.inventory.reader.collector;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.ScenarioField;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// The scenario values that a collector file determines. Only a value that a scenario file could contain is kept.
final class CollectedValues {

    private final Consumer<String> note;
    private Holdings have = Holdings.UNKNOWN;

    CollectedValues(Consumer<String> note) {
        this.note = note;
    }

    <T> void set(ScenarioField<T> field, T value) {
        Optional<T> valid = field.type().parse(field.type().writer().apply(value));
        if (valid.isEmpty()) {
            note.accept(field.label() + ": the collected value is out of range, so it is unknown.");
        }
        valid.ifPresent(kept -> have = have.with(field, kept));
    }

    <T> void setIfKnown(ScenarioField<T> field, Optional<T> value) {
        value.ifPresent(known -> set(field, known));
    }

    /// Sets a value that must hold for every object: no if one lacks it, and unknown if one did not answer.
    void setIfAll(
            ScenarioField<Boolean> field,
            List<CollectedObject> objects,
            Function<CollectedObject, Optional<Boolean>> test) {
        List<Boolean> answers =
                objects.stream().map(test).flatMap(Optional::stream).toList();
        if (answers.contains(false)) {
            set(field, false);
        } else if (!answers.isEmpty() && answers.size() == objects.size()) {
            set(field, true);
        }
    }

    Holdings holdings() {
        return have;
    }
}
