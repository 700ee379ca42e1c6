package io.faultline.planning.design;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The scalar values of a design with their [Origin].
///
/// @param given   what the scenario states
/// @param stated  the same with the design's required changes applied
/// @param assumed values that the design needs and neither of those has
/// @param read    the given values that come from an inventory
/// @param chosen  the fields that a required change sets to what the target states
/// @param implied the fields that sizing set to No, although nobody stated them so
public record DesignValues(
        Holdings given,
        Holdings stated,
        Holdings assumed,
        Holdings read,
        List<ScenarioField<?>> chosen,
        List<ScenarioField<?>> implied) {

    /// Returns the value that the design uses.
    ///
    /// @throws java.util.NoSuchElementException if the design has no use for the field and it was not stated
    public <T> T get(ScenarioField<T> field) {
        return find(field).orElseThrow(() -> new NoSuchElementException("The design has no value for " + field));
    }

    public <T> Optional<T> find(ScenarioField<T> field) {
        return stated.get(field).or(() -> assumed.get(field));
    }

    /// Returns what the stated values say about a numeric input. Assumed values do not count.
    public InputBounds bounds(ScenarioField<? extends Number> field) {
        return InputBounds.of(stated, field);
    }

    /// Returns a stated count as facts and purchases carry it: 0 if it is not stated.
    public int count(ScenarioField<Integer> field) {
        return (int) bounds(field).figure();
    }

    /// Returns a stated time as facts carry it: at least 1, or 0 if it is not stated.
    public long time(ScenarioField<Duration> field, TimeUnit unit) {
        return stated.get(field).map(time -> Math.max(1, unit.convert(time))).orElse(0L);
    }

    public boolean isStated(ScenarioField<?> field) {
        return stated.has(field);
    }

    /// Returns whether a required change sets the value.
    public boolean isProposed(ScenarioField<?> field) {
        return stated.has(field) && !stated.get(field).equals(given.get(field));
    }

    public boolean isYes(ScenarioField<Boolean> field) {
        return stated.told(field) == Told.YES;
    }

    public boolean isNo(ScenarioField<Boolean> field) {
        return stated.told(field) == Told.NO;
    }

    public Optional<Origin> origin(ScenarioField<?> field) {
        if (implied.contains(field) && !chosen.contains(field)) {
            return Optional.of(Origin.PROPOSED);
        }
        if (chosen.contains(field)) {
            return Optional.of(Origin.GIVEN);
        }
        if (stated.has(field)) {
            Origin source = given.get(field).equals(read.get(field)) ? Origin.READ : Origin.GIVEN;
            return Optional.of(stated.get(field).equals(given.get(field)) ? source : Origin.PROPOSED);
        }
        return assumed.has(field) ? Optional.of(Origin.ASSUMED) : Optional.empty();
    }

    /// Returns every value that the design uses, whatever its origin.
    public Holdings resolved() {
        return assumed.overriddenBy(stated);
    }
}
