package io.faultline.ui.form;

/// An error in a form.
///
/// @param key the key of the field that shows it; empty if it concerns the whole form
public record FormError(String key, String message) {
    public static FormError at(FieldSpec<?> field, String message) {
        return new FormError(field.key(), message);
    }

    public static FormError general(String message) {
        return new FormError("", message);
    }
}
