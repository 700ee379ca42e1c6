package io.faultline.ui.workshop.requirements;

import com.vaadin.flow.component.DetachEvent;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.notification.Notification;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.QuantityParser;
import io.faultline.planning.workshop.edit.ScenarioProperty;
import io.faultline.source.Quantity;
import io.faultline.typed.Typed;
import io.faultline.ui.advisor.element.Pieces;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A text field that saves a valid value after a pause in typing. It replaces its text with the stored value only
/// while it is valid and does not have the focus.
final class AutosaveField<T> extends TextField {

    private static final int DEBOUNCE_MILLIS = 400;
    private static final Pattern NUMBER_AND_UNIT = Pattern.compile("([\\d.,]+) ?([\\p{L}%/]+)");

    private final ScenarioBinder binder;
    private final ScenarioProperty<Optional<T>> property;
    private final Function<String, Typed<T>> parser;
    private final Function<T, String> formatter;

    private final Span suffix = Pieces.span("field-unit", "");
    /// Shown after a bare number, which is always read in this unit. Any other unit is part of the text.
    private final Supplier<String> units;

    private String unit = "";

    private boolean focused;
    private boolean showing;
    private boolean saving;
    private Optional<T> lastStored = Optional.empty();

    /// Creates the field.
    ///
    /// @param units gives the current unit; empty for a value without a unit
    AutosaveField(
            ScenarioBinder binder,
            ScenarioProperty<Optional<T>> property,
            Function<String, Typed<T>> parser,
            Function<T, String> formatter,
            Supplier<String> units) {
        this.binder = binder;
        this.property = property;
        this.parser = parser;
        this.formatter = formatter;
        this.units = units;
        setManualValidation(true);
        setAutoselect(true);
        setValueChangeMode(ValueChangeMode.LAZY);
        setValueChangeTimeout(DEBOUNCE_MILLIS);
        getElement().setAttribute("autocomplete", "off");
        updateUnit();
        lastStored = binder.read(property);
        show(lastStored);
        addValueChangeListener(_ -> {
            if (!showing && save()) {
                binder.retryInvalid();
            }
        });
        addFocusListener(_ -> focused = true);
        addBlurListener(_ -> {
            focused = false;
            if (!isInvalid() && !hasBareNumber()) {
                show(binder.read(property));
            }
            refresh();
        });
    }

    /// Saves the text or shows why it cannot be saved, and returns whether it is stored now.
    boolean save() {
        suffix.setVisible(hasBareNumber());
        Typed<T> entered = parse();
        String entry = getAriaLabel().orElseGet(this::getLabel) + (isEmpty() ? "" : " (" + getValue() + ")");
        saving = true;
        Optional<String> error = entered.fault().or(() -> binder.save(entry, property, entered.value()));
        saving = false;
        lastStored = binder.read(property);
        return ScenarioBinder.showError(this, error);
    }

    /// Returns whether the unit has changed, as that of a drive size does when it is declared decimal.
    private boolean updateUnit() {
        if (unit.equals(units.get())) {
            return false;
        }
        unit = units.get();
        suffix.setText(unit);
        setSuffixComponent(suffix);
        // Screen readers announce the title, but not the suffix.
        setTitle(unit.equals("%") ? "In percent" : "In " + unit + ", unless you type another unit");
        return true;
    }

    void refresh() {
        Optional<T> stored = binder.read(property);
        if (isInvalid() && !focused && !saving && !stored.equals(lastStored)) {
            // The value was corrected in another field.
            ScenarioBinder.showError(this, Optional.empty());
            show(stored);
        } else if (!focused && !isInvalid() && (updateUnit() || !parse().value().equals(stored))) {
            show(stored);
        } else if (focused
                && !saving
                && !stored.equals(lastStored)
                && !parse().value().equals(stored)) {
            String change =
                    stored.map(value -> "entered " + formatter.apply(value)).orElse("cleared this field");
            Notification.show("Another editor has " + change + ". Typing here replaces that change.");
        }
        lastStored = stored;
    }

    /// Explains how `2 x 25 GbE` is read. The note stays when the text is replaced with the speed of one link.
    void noteSeveralLinks() {
        addValueChangeListener(_ -> {
            if (!showing) {
                setHelperText(Quantity.oneOfSeveralLinks(getValue()).isPresent() ? LinkSizing.ONE_LINK_COUNTS : "");
            }
        });
    }

    /// Repeats the error, because the user may have left the step or closed the dialog before it appeared.
    @Override
    protected void onDetach(DetachEvent detach) {
        if (isInvalid()) {
            String message = getAriaLabel().orElseGet(this::getLabel) + ": " + getErrorMessage();
            UI ui = detach.getUI();
            ui.beforeClientResponse(ui, _ -> Notification.show(message, 10_000, Notification.Position.BOTTOM_CENTER));
        }
    }

    private boolean hasBareNumber() {
        return !unit.isEmpty() && QuantityParser.isBareNumber(getValue());
    }

    private Typed<T> parse() {
        return getValue().isBlank()
                ? new Typed.Blank<>()
                : parser.apply(getValue().strip() + (hasBareNumber() ? " " + unit : ""));
    }

    private void show(Optional<T> value) {
        String text = value.map(formatter).orElse("");
        Matcher parts = NUMBER_AND_UNIT.matcher(text);
        boolean split = parts.matches()
                && (parts.group(2).equals(unit)
                        || (!unit.isEmpty() && parts.group(1).equals("0")));

        showing = true;
        setValue(split ? parts.group(1) : text);
        showing = false;

        suffix.setVisible(hasBareNumber());
    }
}
