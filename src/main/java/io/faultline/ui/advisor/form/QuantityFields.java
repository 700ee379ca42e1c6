package io.faultline.ui.advisor.form;

import io.faultline.advisor.Answer;
import io.faultline.advisor.FieldType;
import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.QuantityParser;
import io.faultline.advisor.ScenarioField;
import io.faultline.source.Quantity;
import io.faultline.ui.advisor.text.QuantityFormat;
import io.faultline.ui.field.SuggestionField;
import java.util.List;

/// Creates the text fields for figures with units. An empty field means that the value is unknown.
public final class QuantityFields {

    private QuantityFields() {}

    /// Creates a field with the type and suggestions of a scenario field.
    static <T> SuggestionField<T> of(String id, String label, ScenarioField<T> like, Answer<T> initial) {
        return of(id, label, like.type(), like.suggestions(), initial);
    }

    /// Creates a field.
    ///
    /// @param suggestions not empty; the middle one is the example in the placeholder and in errors
    public static <T> SuggestionField<T> of(
            String id, String label, FieldType<T> type, List<String> suggestions, Answer<T> initial) {
        String example = suggestions.get(suggestions.size() / 2);
        var field = new SuggestionField<T>(
                label,
                text -> QuantityParser.parse(type, text, example),
                value -> QuantityFormat.format(type, value),
                suggestions);
        field.setId(id);
        field.setPlaceholder("e.g. " + example);
        field.show(initial.optional());
        if (type.kind() == FieldType.Kind.BANDWIDTH) {
            // The note stays when the field replaces the typed text with the speed of one link.
            field.addValueChangeListener(change -> {
                if (change.isFromClient()) {
                    boolean several =
                            Quantity.oneOfSeveralLinks(change.getValue()).isPresent();
                    field.setHelperText(several ? LinkSizing.ONE_LINK_COUNTS : "");
                }
            });
        }
        return field;
    }

    /// Returns the value of a field that has passed validation.
    public static <T> Answer<T> value(SuggestionField<T> field) {
        return field.read().map(Answer::of).orElseGet(Answer::unknown);
    }
}
