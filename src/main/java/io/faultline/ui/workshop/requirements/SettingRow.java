package io.faultline.ui.workshop.requirements;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.ui.advisor.element.Pieces;

/// A line of a card with small fields. Their errors are shown below the whole line, where there is room.
class SettingRow extends Div {

    SettingRow(Component... content) {
        super(content);
        addClassName("setting-row");
    }

    SettingRow(String label) {
        this(Pieces.span("field-label", label));
    }

    /// Adds a field after a short caption and returns both. The field's label becomes its accessible name.
    final Div addField(String caption, TextField field) {
        String label = field.getLabel();
        field.setAriaLabel(label);
        field.getElement().removeProperty("label");
        Span error = Pieces.span("field-error down", "");
        field.getElement().addPropertyChangeListener("errorMessage", _ -> error.setText(field.getErrorMessage()));
        Div captioned = Pieces.div("inline-field", Pieces.span("dim", caption), field);
        add(captioned, error);
        return captioned;
    }
}
