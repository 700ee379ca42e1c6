package io.faultline.ui.form;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HasValue;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.select.Select;
import com.vaadin.flow.component.textfield.TextArea;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.component.textfield.TextFieldBase;
import com.vaadin.flow.data.binder.Binder;
import com.vaadin.flow.data.binder.ValidationResult;
import com.vaadin.flow.data.value.ValueChangeMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Creates the control of each field, and binds it to the field's input and error.
final class FieldControls {
    private final Binder<FormValues> binder = new Binder<>();
    private final List<Consumer<FormValues>> updates = new ArrayList<>();
    private final BiConsumer<FieldSpec<?>, Object> onInput;
    private final Function<FieldSpec<?>, Optional<String>> errorOf;
    private boolean updating;

    FieldControls(BiConsumer<FieldSpec<?>, Object> onInput, Function<FieldSpec<?>, Optional<String>> errorOf) {
        this.onInput = onInput;
        this.errorOf = errorOf;
        binder.setDefaultValidatorsEnabled(false);
    }

    Component create(FieldSpec<?> field) {
        Component control = switch (field.type().control()) {
            case TEXT -> text(field, new TextField());
            case NUMBER -> number(field);
            case SECRET -> secret(field);
            case MULTI_LINE -> text(field, new TextArea());
            case CHECK_BOX -> options(field, new OptionGroup("", false));
            case CHECK_BOXES -> options(field, new OptionGroup(field.label(), false));
            case RADIO_BUTTONS -> options(field, new OptionGroup(field.label(), true));
            case DROP_DOWN -> dropDown(field);
            case HEADING -> new H3(field.label());
            case NOTE -> note(field);
        };
        control.setClassName("half-width", field.isHalfWidth());
        control.getElement().setAttribute("data-field", field.key());
        return control;
    }

    /// Shows the options, help, input and error of every field.
    void show(FormValues values) {
        updating = true;
        try {
            updates.forEach(update -> update.accept(values));
            binder.readBean(values);
            binder.validate();
        } finally {
            updating = false;
        }
    }

    private <F extends TextFieldBase<F, String>> F text(FieldSpec<?> field, F control) {
        control.setLabel(field.label());
        control.setValueChangeMode(ValueChangeMode.EAGER);
        control.getElement().setAttribute("autocomplete", "off");
        updates.add(values -> control.setHelperText(values.help(field)));
        bind(field, control, values -> values.input(field).toString(), control::getValue);
        return control;
    }

    private Component number(FieldSpec<?> field) {
        TextField control = text(field, new TextField());
        control.getElement().setAttribute("inputmode", "numeric");
        if (!field.unit().isEmpty()) {
            control.setSuffixComponent(new Span(field.unit()));
        }
        return control;
    }

    // Masked by the style sheet: a password input would make the browser offer the user's real passwords.
    private Component secret(FieldSpec<?> field) {
        TextField control = text(field, new TextField());
        control.addClassName("masked");
        control.getElement().setAttribute("spellcheck", "false");
        return control;
    }

    private Component options(FieldSpec<?> field, OptionGroup control) {
        updates.add(values -> {
            control.setOptions(values.options(field));
            control.setHelp(values.help(field));
        });
        bind(field, control, values -> (List<?>) values.input(field), control::getValue);
        return control;
    }

    private Component dropDown(FieldSpec<?> field) {
        FieldOption<?> none = FieldOption.of(new Object(), "None");
        List<FieldOption<?>> shown = new ArrayList<>();
        Select<FieldOption<?>> control = new Select<>();
        control.setLabel(field.label());
        control.setItemLabelGenerator(FieldOption::label);
        control.setItemEnabledProvider(FieldOption::enabled);
        updates.add(values -> {
            List<FieldOption<?>> options = new ArrayList<>(values.options(field));
            if (!field.isRequired() || options.stream().noneMatch(FieldOption::enabled)) {
                options.addFirst(none);
            }
            if (!options.equals(shown)) {
                shown.clear();
                shown.addAll(options);
                control.setItems(options);
            }
            control.setHelperText(values.help(field));
        });
        bind(
                field,
                control,
                values -> {
                    List<?> selected = (List<?>) values.input(field);
                    return shown.stream()
                            .filter(option -> selected.contains(option.value()))
                            .findFirst()
                            .orElse(none);
                },
                () -> control.getOptionalValue().stream()
                        .map(FieldOption::value)
                        .toList());
        return control;
    }

    private Component note(FieldSpec<?> field) {
        Paragraph note = new Paragraph();
        note.addClassName("field-note");
        updates.add(values -> note.setText(values.help(field)));
        return note;
    }

    private <V> void bind(
            FieldSpec<?> field, HasValue<?, V> control, Function<FormValues, V> shown, Supplier<Object> input) {
        // Binder writes only valid input, but other fields depend on invalid input too, so a listener reports it.
        control.addValueChangeListener(_ -> {
            if (!updating) {
                onInput.accept(field, input.get());
            }
        });
        binder.forField(control)
                .withValidator((_, _) ->
                        errorOf.apply(field).map(ValidationResult::error).orElseGet(ValidationResult::ok))
                .bind(shown::apply, (_, _) -> {});
    }
}
