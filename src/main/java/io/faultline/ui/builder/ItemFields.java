package io.faultline.ui.builder;

import io.faultline.blueprint.edit.EnvironmentItem;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Creates form fields that start with the values of an item. They hold text, which the blueprint reader
/// checks.
record ItemFields(EnvironmentItem item) {

    /// Puts a space between a number and its unit.
    static String spaced(String quantity) {
        return quantity.replaceFirst("(?<=\\d)(?=[A-Za-z])", " ");
    }

    static List<FieldOption<String>> options(List<String> names) {
        return FieldOption.all(names, name -> name);
    }

    /// Returns the names after an option for the empty value.
    static List<FieldOption<String>> optionsOr(String emptyLabel, List<String> names) {
        return Stream.concat(Stream.of(FieldOption.of("", emptyLabel)), options(names).stream())
                .toList();
    }

    /// Returns the visible fields that the user has changed, in the notation of [EnvironmentItem#values].
    static Map<String, String> changes(FormValues values) {
        FormValues initial = values.form().defaults();
        Map<String, String> changes = new TreeMap<>();
        for (FieldSpec<?> field : values.form().fields()) {
            if (values.isVisible(field) && !textOf(values, field).equals(textOf(initial, field))) {
                changes.put(field.key(), textOf(values, field));
            }
        }
        return changes;
    }

    private static String textOf(FormValues values, FieldSpec<?> field) {
        return values.find(field)
                .map(value -> value instanceof List<?> list
                        ? list.stream().map(Object::toString).collect(Collectors.joining("\n"))
                        : value.toString())
                .orElse("");
    }

    FieldSpec<String> text(String key, String label) {
        return FormFields.text(key, label).withDefault(item.get(key)).halfWidth();
    }

    FieldSpec<String> quantity(String key, String label) {
        return text(key, label).withDefault(spaced(item.get(key)));
    }

    /// Creates a drop-down list, which also offers the current value if an uploaded blueprint has another.
    FieldSpec<String> dropDown(String key, String label, List<FieldOption<String>> options) {
        String current = item.get(key);
        List<FieldOption<String>> offered = new ArrayList<>(options);
        if (!current.isEmpty()
                && options.stream().noneMatch(option -> option.value().equals(current))) {
            offered.add(FieldOption.of(current, current));
        }
        return FormFields.dropDown(key, label, offered).withDefault(current).halfWidth();
    }

    FieldSpec<String> radioButtons(String key, String label, List<FieldOption<String>> options) {
        return FormFields.choice(key, label, options).withDefault(item.get(key));
    }

    FieldSpec<List<String>> checkBoxes(String key, String label, List<String> names) {
        return FormFields.multiChoice(key, label, options(names))
                .withDefault(item.get(key).lines().toList());
    }

    FieldSpec<Boolean> checkBox(String key, String label) {
        return FormFields.checkBox(key, label).withDefault(Boolean.valueOf(item.get(key)));
    }
}
