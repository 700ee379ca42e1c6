package io.faultline.ui.workshop.requirements;

import java.util.Optional;
import io.faultline.typed.Typed;
import java.util.regex.Pattern;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.workshop.edit.ScenarioProperty;
import com.vaadin.flow.data.value.ValueChangeMode;
import com.vaadin.flow.component.html.Span;
import java.util.regex.Matcher;
import io.faultline.ui.advisor.element.Pieces;
import java.util.function.Function;
/// A text field that saves a valid value after a pause in typing. It replaces its text with the stored value only
/// while it is valid and does not have the focus.
final class AutosaveField<T> extends TextField {

private static final int DEBOUNCE_MILLIS = 400;
private static final Pattern NUMBER_AND_UNIT = Pattern.compile("([\\d.,]+) ?([\\p{L}%/]+)");

private final ScenarioBinder binder;
private final ScenarioProperty<Optional<T>> property;
private final Function<String, Typed<T>> parser;
private final Function<T, String> formatter;
private final String defaultUnit;
private final Span suffix = Pieces.span("field-unit", "");
/// Shown after a bare number, which is read in this unit.
private String unit = "";

private boolean focused;
private boolean showing;

/// Creates the field.
///
/// @param defaultUnit empty for a value without a unit
AutosaveField(ScenarioBinder binder, ScenarioProperty<Optional<T>> property, Function<String, Typed<T>> parser, Function<T, String> formatter, String defaultUnit) {
this.binder = binder;
this.property = property;
this.parser = parser;
this.formatter = formatter;
this.defaultUnit = defaultUnit;
setManualValidation(true);
setAutoselect(true);
setValueChangeMode(ValueChangeMode.LAZY);
setValueChangeTimeout(DEBOUNCE_MILLIS);
getElement().setAttribute("autocomplete", "off");
if (!defaultUnit.isEmpty()) { setSuffixComponent(suffix); }
show(binder.read(property));
addValueChangeListener(_ -> {
if (!showing && save()) { binder.retryInvalid(); }
});
addFocusListener(_ -> focused = true);
addBlurListener(_ -> {
focused = false;
if (!isInvalid() && !hasBareNumber()) { show(binder.read(property)); }
refresh();
});
}

/// Saves the text or shows why it cannot be saved, and returns whether it is stored now.
boolean save() {
suffix.setVisible(hasBareNumber());
Typed<T> entered = parse();
return ScenarioBinder.showError(this, entered.fault().or(() -> binder.save(property, entered.value())));
}

void refresh() {
Optional<T> stored = binder.read(property);
if (!focused && !isInvalid() && !parse().value().equals(stored)) { show(stored); }
}

private boolean hasBareNumber() { return !unit.isEmpty() && getValue().chars().noneMatch(character -> Character.isLetter(character) || character == '%'); }

private Typed<T> parse() {
return getValue().isBlank() ? new Typed.Blank<>() : parser.apply(getValue().strip() + (hasBareNumber() ? " " + unit : ""));
}

private void show(Optional<T> value) {
String text = value.map(formatter).orElse("");
Matcher parts = NUMBER_AND_UNIT.matcher(text);
boolean split = !defaultUnit.isEmpty() && parts.matches();
unit = split && !parts.group(1).equals("0") ? parts.group(2) : defaultUnit;
showing = true;
setValue(split ? parts.group(1) : text);
showing = false;
suffix.setText(unit);
suffix.setVisible(hasBareNumber());
if (!unit.isEmpty()) {
// Screen readers announce the title, but not the suffix.
setTitle(unit.equals("%") ? "In percent" : "In " + unit + ", unless you type another unit");
}
}
}
