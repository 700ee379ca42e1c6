package io.faultline.ui.form;

import com.vaadin.flow.component.AbstractField;
import com.vaadin.flow.component.HasValidation;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Native radio buttons or check boxes, each with a description. They need no JavaScript, unlike Vaadin's.
@Tag("fieldset")
final class OptionGroup extends AbstractField<OptionGroup, List<?>> implements HasValidation {
    private final String name = "options-" + UUID.randomUUID();
    private final boolean single;
    private final Div rows = new Div();
    private final Paragraph help = new Paragraph();
    private final Paragraph error = new Paragraph();
    private final Map<Object, Row> rowsByValue = new LinkedHashMap<>();
    private List<FieldOption<?>> options = List.of();
    private boolean invalid;

    private record Row(Element input, Span label, Span tag, Span description) {}

    OptionGroup(String label, boolean single) {
        super(List.of());
        this.single = single;
        addClassName("option-group");
        if (single) {
            getElement().setAttribute("role", "radiogroup");
        }
        if (!label.isEmpty()) {
            getElement().appendChild(new Element("legend").setText(label));
        }
        rows.addClassName("option-rows");
        help.addClassName("field-help");
        help.setId(name + "-help");
        error.addClassName("field-error");
        error.setId(name + "-error");
        error.getElement().setAttribute("role", "alert");
        getElement().setAttribute("aria-describedby", name + "-help " + name + "-error");
        getElement().appendChild(rows.getElement(), help.getElement(), error.getElement());
    }

    void setHelp(String text) {
        help.setText(text);
    }

    /// Shows the options. Rows are reused while the values stay the same, so that they keep the focus.
    void setOptions(List<FieldOption<?>> next) {
        if (next.equals(options)) {
            return;
        }
        options = next;
        if (!next.stream().<Object>map(FieldOption::value).toList().equals(List.copyOf(rowsByValue.keySet()))) {
            rows.removeAll();
            rowsByValue.clear();
        }
        for (FieldOption<?> option : next) {
            Row row = rowsByValue.computeIfAbsent(option.value(), this::addRow);
            row.input().setAttribute("disabled", !option.enabled());
            row.label().setText(option.label());
            row.tag().setText(option.tag());
            row.description().setText(option.description());
        }
        setPresentationValue(getValue());
    }

    private Row addRow(Object value) {
        String id = name + "-" + rowsByValue.size();
        Row row = new Row(new Element("input"), new Span(), new Span(), new Span());
        row.input()
                .setAttribute("type", single ? "radio" : "checkbox")
                .setAttribute("name", name)
                .setAttribute("aria-labelledby", id)
                .setAttribute("aria-describedby", id + "-tag " + id + "-description");
        row.input()
                .addEventListener(
                        "change", _ -> select(value, single || row.input().getProperty("checked", false)))
                .synchronizeProperty("checked");
        row.label().setId(id);
        row.label().addClassName("option-label");
        row.tag().setId(id + "-tag");
        row.tag().addClassName("tag");
        row.description().setId(id + "-description");
        row.description().addClassName("option-description");
        NativeLabel label = new NativeLabel();
        label.addClassName("option-row");
        label.getElement().appendChild(row.input());
        label.add(new Span(row.label(), row.tag()), row.description());
        rows.add(label);
        return row;
    }

    private void select(Object value, boolean checked) {
        List<Object> selected = rowsByValue.keySet().stream()
                .filter(each ->
                        each.equals(value) ? checked : (!single && getValue().contains(each)))
                .toList();
        if (single) {
            // The browser sends no event for the radio button that it clears.
            setPresentationValue(selected);
        }
        setModelValue(selected, true);
    }

    @Override
    protected void setPresentationValue(List<?> selected) {
        rowsByValue.forEach((value, row) -> row.input().setProperty("checked", selected.contains(value)));
    }

    @Override
    public void setErrorMessage(@Nullable String message) {
        error.setText(Objects.requireNonNullElse(message, ""));
    }

    @Override
    public String getErrorMessage() {
        return error.getText();
    }

    @Override
    public void setInvalid(boolean invalid) {
        this.invalid = invalid;
        getElement().setAttribute("aria-invalid", Boolean.toString(invalid));
        if (!invalid) {
            error.setText("");
        }
    }

    @Override
    public boolean isInvalid() {
        return invalid;
    }
}
