package io.faultline.ui.whatif;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HasValidation;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.select.Select;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.planning.whatif.WhatIfOption.Choice;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.source.Problem;
import io.faultline.source.Quantity;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.flow.SegmentedControl;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Creates inputs that are bound to options. A page adds them where it wants; each has its option's name as its ID.
public final class WhatIfForm extends Div {

    private static final int DEBOUNCE_MILLIS = 250;

    private final WhatIfHost host;
    private final List<Consumer<WhatIfValues>> refreshers = new ArrayList<>();
    private final Map<String, HasValidation> fields = new HashMap<>();
    private BiFunction<WhatIfOption, WhatIfValues, WhatIfValues> editFilter = (_, values) -> values;
    private Map<WhatIfOption, String> readings = Map.of();
    private boolean refreshing;

    WhatIfForm(WhatIfHost host) {
        this.host = host;
        addClassName("what-if-form");
    }

    /// Returns a text field that reports its value after a pause in typing, and is not bound to an option.
    public static TextField typingField() {
        var field = new TextField();
        field.setManualValidation(true);
        field.setAutoselect(true);
        // One more than the limit, so that a pasted text is refused and not cut short.
        field.setMaxLength(Quantity.LONGEST_TEXT + 1);
        field.setValueChangeMode(ValueChangeMode.LAZY);
        field.setValueChangeTimeout(DEBOUNCE_MILLIS);
        field.getElement().setAttribute("autocomplete", "off");
        return field;
    }

    /// Returns inputs under a heading. Their labels stand beside them.
    public static Div group(String heading, Component... inputs) {
        Div group = Pieces.div("what-if-group", new H2(heading));
        group.add(inputs);
        return group;
    }

    /// Returns a field whose unit is shown while the text names none.
    public TextField text(WhatIfOption option) {
        TextField field = typingField();
        field.setLabel(option.label());
        field.setId(option.name());
        Span unit = Pieces.span("field-unit", option.unit());
        if (!option.unit().isEmpty()) {
            field.setSuffixComponent(unit);
            field.setTitle("In " + option.unit() + ", unless you type another unit");
        }
        field.addValueChangeListener(_ -> set(option, field.getValue()));
        fields.put(option.name(), field);
        onRefresh(values -> {
            String text = values.get(option).orElse("");
            if (!text.equals(field.getValue().strip())) {
                field.setValue(text);
            }
            unit.setVisible(option.isBareNumber(text));
            String reading = readings.getOrDefault(option, text);
            boolean evident =
                    option.isBareNumber(text) || reading.replace(" ", "").equals(text.replace(" ", ""));
            field.setHelperText(evident ? null : "Read as " + reading);
        });
        return field;
    }

    /// Returns a list of the option's choices, after one that stands for no value.
    public Select<Choice> select(WhatIfOption option, String omittedLabel) {
        var omitted = new Choice("", omittedLabel);
        return select(
                option,
                Stream.concat(Stream.of(omitted), option.choices().stream()).toList(),
                omitted);
    }

    /// Returns a list of the option's choices, which shows the one with `defaultValue` while there is no value.
    public Select<Choice> selectWithDefault(WhatIfOption option, String defaultValue) {
        return select(option, option.choices(), option.findChoice(defaultValue).orElseThrow());
    }

    /// Returns a labeled row of buttons, in which that of `defaultValue` is pressed while there is no value.
    public Div segments(WhatIfOption option, String defaultValue) {
        var buttons = new SegmentedControl<Choice>(option.label(), Choice::label, each -> set(option, each.value()));
        buttons.setItems(option.choices());
        buttons.setId(option.name());
        onRefresh(values -> buttons.setValue(
                option.findChoice(values.get(option).orElse(defaultValue)).orElse(null)));
        return Pieces.div("what-if-segments", Pieces.span("what-if-label", option.label()), buttons);
    }

    /// Returns a disclosure for rare inputs. It opens when one of the given options gets a value.
    public NativeDetails more(List<WhatIfOption> options, Component... inputs) {
        var details = new NativeDetails("More", Pieces.div("what-if-group", inputs));
        details.addClassName("what-if-more");
        onRefresh(values -> {
            if (options.stream().anyMatch(option -> values.get(option).isPresent())) {
                details.setOpen(true);
            }
        });
        return details;
    }

    /// Registers code that shows the values in a page's own inputs. It runs before each answer, also for invalid ones.
    public void onRefresh(Consumer<WhatIfValues> refresher) {
        refreshers.add(refresher);
    }

    /// Sets a function that receives an edited option with the new values, and drops values that the edit outdates.
    public void setEditFilter(BiFunction<WhatIfOption, WhatIfValues, WhatIfValues> filter) {
        editFilter = filter;
    }

    boolean hasField(String option) {
        return fields.containsKey(option);
    }

    void refresh(List<Problem> problems, Map<WhatIfOption, String> read) {
        readings = read;
        refreshing = true;
        refreshers.forEach(refresher -> refresher.accept(host.values()));
        refreshing = false;
        fields.forEach((option, field) -> {
            Optional<Problem> problem =
                    problems.stream().filter(each -> each.file().equals(option)).findFirst();
            field.setErrorMessage(problem.map(each -> each.maybe().isEmpty() ? each.message() : each.maybe())
                    .orElse(""));
            field.setInvalid(problem.isPresent());
        });
    }

    private Select<Choice> select(WhatIfOption option, List<Choice> choices, Choice omitted) {
        var select = new Select<Choice>();
        select.setLabel(option.label());
        select.setId(option.name());
        select.setManualValidation(true);
        select.setItemLabelGenerator(Choice::label);
        select.setItems(choices);
        select.addValueChangeListener(
                change -> Optional.ofNullable(change.getValue()).ifPresent(each -> set(option, each.value())));
        fields.put(option.name(), select);
        onRefresh(values -> select.setValue(
                values.get(option).isEmpty()
                        ? omitted
                        : values.get(option).flatMap(option::findChoice).orElse(null)));
        return select;
    }

    private void set(WhatIfOption option, String value) {
        if (!refreshing) {
            host.setValues(editFilter.apply(option, host.values().with(option, value)));
        }
    }
}
