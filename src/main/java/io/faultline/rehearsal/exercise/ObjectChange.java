package io.faultline.rehearsal.exercise;

import io.faultline.lab.view.LabView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares one object at the start and at the end of a recording, and collects a check for each difference.
/// For the placeholders in the arguments, see [StateCheck.Requirement].
///
/// @param before  empty if the recording created the object
/// @param initial the object at the start, or else when it was created
record ObjectChange<V>(
        String collection,
        String name,
        Optional<V> before,
        V initial,
        V after,
        boolean recommended,
        List<StateCheck> checks) {

    /// Returns the changes of all objects in a collection that exist at the end.
    static <V> List<ObjectChange<V>> all(
            ReplayedRecording recording,
            String collection,
            Function<LabView, Map<String, V>> objects,
            List<StateCheck> checks) {
        List<ObjectChange<V>> changes = new ArrayList<>();
        objects.apply(recording.end()).forEach((name, after) -> {
            V initial = recording.milestones().stream()
                    .flatMap(view -> Stream.ofNullable(objects.apply(view).get(name)))
                    .findFirst()
                    .orElse(after);
            Optional<V> before =
                    Optional.ofNullable(objects.apply(recording.start()).get(name));
            changes.add(new ObjectChange<>(collection, name, before, initial, after, true, checks));
        });
        return changes;
    }

    /// Returns a check for each object of a collection that the recording removed.
    static List<StateCheck> removed(
            ReplayedRecording recording,
            String collection,
            Function<LabView, Map<String, ?>> objects,
            String sentence) {
        return objects.apply(recording.start()).keySet().stream()
                .filter(name -> !objects.apply(recording.end()).containsKey(name))
                .map(name ->
                        new StateCheck(collection, List.of(name), new StateCheck.Requirement("", "", sentence, true)))
                .toList();
    }

    boolean isNew() {
        return before.isEmpty();
    }

    boolean changed(Function<V, ?> property) {
        return !property.apply(initial).equals(property.apply(after));
    }

    /// Returns a view of this change whose checks are preselected only if the argument is true.
    ObjectChange<V> recommendedIf(boolean condition) {
        return new ObjectChange<>(collection, name, before, initial, after, condition, checks);
    }

    ObjectChange<V> optional() {
        return recommendedIf(false);
    }

    void add(String condition, String observed, String sentence) {
        checks.add(new StateCheck(
                collection, List.of(name), new StateCheck.Requirement(condition, observed, sentence, recommended)));
    }

    /// Adds a check if a state holds at the end, but not at the start.
    void reached(Predicate<V> state, String condition, String observed, String sentence) {
        if (state.test(after) && before.filter(state).isEmpty()) {
            add(condition, observed, sentence);
        }
    }

    /// Adds a check for the new value of a property, if it changed.
    void setting(String path, Function<V, ?> property, String label) {
        Object value = property.apply(after);
        if (changed(property)) {
            add(
                    "$." + path + " == " + Escapes.cel(value),
                    label + " {$." + path + "}",
                    "The " + label + " of $ is " + describe(value) + ".");
        }
    }

    /// Adds a check for each item that was added to a list. In the sentence, `%` stands for the item.
    void gained(String path, Function<V, List<String>> list, String label, String sentence) {
        for (String item : difference(list.apply(after), list.apply(initial))) {
            add(Escapes.cel(item) + " in $." + path, label + " {$." + path + "}", sentence.replace("%", item));
        }
    }

    /// Adds a check for each item that was removed from a list. In the sentence, `%` stands for the item.
    void lost(String path, Function<V, List<String>> list, String label, String sentence) {
        for (String item : difference(list.apply(initial), list.apply(after))) {
            add(
                    "!(" + Escapes.cel(item) + " in $." + path + ")",
                    label + " {$." + path + "}",
                    sentence.replace("%", item));
        }
    }

    /// Runs the comparisons, and makes their checks require a second condition too. Otherwise, a learner
    /// could take an object out of service to change it, and leave it so.
    void alsoRequiring(
            boolean applies, String condition, String observed, String clause, Consumer<ObjectChange<V>> comparisons) {
        List<StateCheck> found = new ArrayList<>();
        comparisons.accept(
                new ObjectChange<>(collection, name, before, initial, after, recommended, applies ? found : checks));
        for (StateCheck check : found) {
            StateCheck.Requirement test = check.test();
            recommendedIf(test.recommended())
                    .add(
                            test.condition() + " && " + condition,
                            test.observed() + "; " + observed,
                            test.sentence().substring(0, test.sentence().length() - 1) + ", and " + clause + ".");
        }
    }

    private static List<String> difference(List<String> items, List<String> excluded) {
        return items.stream().filter(item -> !excluded.contains(item)).toList();
    }

    private static String describe(Object value) {
        String text = switch (value) {
            case Boolean enabled -> enabled ? "enabled" : "disabled";
            case List<?> items -> items.stream().map(String::valueOf).collect(Collectors.joining(", "));
            default -> value.toString();
        };
        return text.isEmpty() ? "not set" : text;
    }
}
