package io.faultline.planning.workshop.edit;

import static io.faultline.advisor.ScenarioField.DECIMAL_DRIVE_SIZES;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_CAPACITY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/// One value of a scenario. Writing it leaves the others as they are, so two editors keep each other's entries.
///
/// @param id names the value, and its input on a page
/// @param writer throws [WorkshopRefusedException] if the value contradicts the rest of the scenario
public record ScenarioProperty<T>(String id, Function<Scenario, T> reader, BiFunction<Scenario, T, Scenario> writer) {

    public static final ScenarioProperty<String> NAME =
            new ScenarioProperty<>("scenario-name", Scenario::name, Scenario::withName);

    /// Returns an answer about the existing environment; empty means unknown.
    public static <T> ScenarioProperty<Optional<T>> of(ScenarioField<T> field) {
        return new ScenarioProperty<>(field.key(), scenario -> scenario.have().get(field), (scenario, value) -> {
            Holdings have = scenario.have().with(field, toAnswer(value));
            if (field.equals(DECIMAL_DRIVE_SIZES)) {
                have = scenario.have().withDriveSizesReadAsDecimal(have.told(DECIMAL_DRIVE_SIZES));
            } else if (field.equals(SECOND_SITE_HOSTS) && value.isPresent() && !have.has(SECOND_SITE)) {
                have = have.with(SECOND_SITE, true);
            }
            return scenario.withHoldings(have);
        });
    }

    /// Returns the number of hosts at the second site, which may be 0. A scenario states an empty site as one that has
    /// no host count and cannot run the VMs.
    public static ScenarioProperty<Optional<Integer>> secondSiteHosts() {
        ScenarioProperty<Optional<Integer>> count = of(SECOND_SITE_HOSTS);
        ScenarioProperty<Optional<Boolean>> capacity = of(SECOND_SITE_CAPACITY);
        return new ScenarioProperty<>(
                count.id(),
                scenario -> isSecondSiteEmpty(scenario) ? Optional.of(0) : count.read(scenario),
                (scenario, hosts) -> {
                    if (hosts.equals(Optional.of(0))) {
                        return capacity.write(count.write(scenario, Optional.empty()), Optional.of(false));
                    }
                    return count.write(
                            isSecondSiteEmpty(scenario) ? capacity.write(scenario, Optional.empty()) : scenario, hosts);
                });
    }

    private static boolean isSecondSiteEmpty(Scenario scenario) {
        return !scenario.have().has(SECOND_SITE_HOSTS) && scenario.have().told(SECOND_SITE_CAPACITY) == Told.NO;
    }

    /// Returns whether a sorted list contains an item.
    public static <T extends Comparable<T>> ScenarioProperty<Boolean> contains(
            ScenarioProperty<List<T>> list, T item, String key) {
        return list.part(
                key,
                items -> items.contains(item),
                (items, selected) -> Stream.concat(items.stream(), Stream.of(item))
                        .filter(other -> selected || !other.equals(item))
                        .distinct()
                        .sorted()
                        .toList());
    }

    public T read(Scenario scenario) {
        return reader.apply(scenario);
    }

    public Scenario write(Scenario scenario, T value) {
        return writer.apply(scenario, value);
    }

    public Scenario writeIfChanged(Scenario scenario, T value) {
        return read(scenario).equals(value) ? scenario : write(scenario, value);
    }

    /// Returns a part of this value, or the value in another form.
    ///
    /// @param key is appended to the ID unless it is empty
    public <P> ScenarioProperty<P> part(String key, Function<T, P> getter, BiFunction<T, P, T> setter) {
        return new ScenarioProperty<>(
                id.isEmpty() || key.isEmpty() ? id + key : id + "-" + key,
                reader.andThen(getter),
                (scenario, value) -> write(scenario, setter.apply(read(scenario), value)));
    }

    static <T> Answer<T> toAnswer(Optional<T> value) {
        return value.map(Answer::of).orElseGet(Answer::unknown);
    }
}
