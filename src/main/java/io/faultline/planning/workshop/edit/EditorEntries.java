package io.faultline.planning.workshop.edit;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.planning.workshop.WorkshopInputs;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Remembers the values that one editor has saved, to find those that another editor replaces.
public final class EditorEntries {

    private record Entry(String name, String cluster, Predicate<Scenario> isKept) {}

    private final Map<ScenarioProperty<?>, Entry> saved = new LinkedHashMap<>();
    private final Map<String, String> replaced = new LinkedHashMap<>();

    /// Remembers a value as it reads after storing, which can normalize it.
    public <T> void add(String name, String cluster, ScenarioProperty<T> property, Scenario written) {
        T value = property.read(Scenario.of("the scenario", ScenarioText.of(written)));
        saved.put(
                property,
                new Entry(name, cluster, scenario -> property.read(scenario).equals(value)));
        replaced.remove(property.id());
    }

    /// Forgets the entries that the inputs no longer contain, and reports them unless the change is the editor's own.
    public void compare(WorkshopInputs inputs, boolean ownChange) {
        saved.values().removeIf(entry -> !entry.cluster().equals(inputs.cluster()));
        compare(inputs.given(), ownChange);
    }

    /// Reports the entries that were replaced just before an edit, of which the editor has not been notified yet.
    public void beforeEdit(Scenario latest) {
        compare(latest, false);
    }

    private void compare(Scenario scenario, boolean ownChange) {
        new LinkedHashMap<>(saved).forEach((property, entry) -> {
            if (!entry.isKept().test(scenario)) {
                saved.remove(property);
                if (!ownChange) {
                    replaced.put(property.id(), entry.name());
                }
            }
        });
    }

    /// Returns the names of the replaced entries that have been neither dismissed nor entered again.
    public List<String> replaced() {
        return List.copyOf(replaced.values());
    }

    public void dismiss() {
        replaced.clear();
    }
}
