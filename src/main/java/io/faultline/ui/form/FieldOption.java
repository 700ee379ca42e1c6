package io.faultline.ui.form;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/// One option of a choice field.
///
/// @param value       identifies the option by `equals`
/// @param description shown below the label of a radio button or check box; may have several lines
/// @param tag         a short mark beside the label, such as "current"
public record FieldOption<T>(T value, String label, String description, String tag, boolean enabled) {
    public static <T> FieldOption<T> of(T value, String label) {
        return of(value, label, "");
    }

    public static <T> FieldOption<T> of(T value, String label, String description) {
        return new FieldOption<>(value, label, description, "", true);
    }

    /// Returns an option for each value.
    public static <T> List<FieldOption<T>> all(Collection<T> values, Function<? super T, String> label) {
        return values.stream().map(value -> of(value, label.apply(value))).toList();
    }

    public FieldOption<T> tagged(String text) {
        return new FieldOption<>(value, label, description, text, enabled);
    }

    FieldOption<T> withoutDescription() {
        return new FieldOption<>(value, label, "", tag, enabled);
    }

    /// Disables the option and adds the reason to its description. An empty reason changes nothing.
    public FieldOption<T> disabledBecause(String reason) {
        return reason.isEmpty()
                ? this
                : new FieldOption<>(value, label, (description + "\n" + reason).strip(), tag, false);
    }
}
