package io.faultline.ui.advisor.form;

import com.vaadin.flow.component.Component;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.QuantityParser;
import io.faultline.advisor.ScenarioField;
import io.faultline.typed.Typed;
import io.faultline.ui.advisor.text.QuantityFormat;
import io.faultline.ui.field.SuggestionField;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// The input for one [ScenarioField], in the form or in the strip. Its element id is the field's key.
///
/// @param writer stores the current value; call it only after [FormValidation] has passed
/// @param commitListeners registers a listener for finished edits
public record ScenarioInput(Component component, UnaryOperator<Holdings> writer, Consumer<Runnable> commitListeners) {

    public static <T> ScenarioInput of(ScenarioField<T> field, Holdings initial) {
        return switch (field.type().kind()) {
            case YES_NO -> yesOrNo(cast(field), initial);
            case CHOICE -> choice(field, initial);
            case SIZE, DECIMAL_SIZE -> field.isDriveSize() ? driveSize(cast(field), initial) : quantity(field, initial);
            case COUNT, PERCENT, BANDWIDTH, WRITE_RATE, DURATION -> quantity(field, initial);
            case PROCESSOR -> ProcessorInputs.single(cast(field), initial);
            case PROCESSOR_LIST -> ProcessorInputs.list(cast(field), initial);
            case PURCHASE_LIST -> PurchasesInput.of(cast(field), initial);
        };
    }

    public Holdings applyTo(Holdings holdings) {
        return writer.apply(holdings);
    }

    public void addCommitListener(Runnable listener) {
        commitListeners.accept(listener);
    }

    private static ScenarioInput yesOrNo(ScenarioField<Boolean> field, Holdings initial) {
        var buttons = new Tell(field.key(), field.label(), initial.told(field));
        return new ScenarioInput(
                buttons,
                holdings -> field.equals(ScenarioField.DECIMAL_DRIVE_SIZES)
                        ? holdings.withDriveSizesReadAsDecimal(buttons.getValue())
                        : holdings.with(field, buttons.getValue()),
                listener -> buttons.addValueChangeListener(_ -> listener.run()));
    }

    private static <T> ScenarioInput choice(ScenarioField<T> field, Holdings initial) {
        var select = new Pick<>(
                field.key(),
                field.label(),
                initial.answer(field),
                field.type().choices(),
                field.type().formatter());
        return new ScenarioInput(
                select,
                holdings -> holdings.with(field, select.getValue()),
                listener -> select.addValueChangeListener(_ -> listener.run()));
    }

    private static <T> ScenarioInput quantity(ScenarioField<T> field, Holdings initial) {
        var input = QuantityFields.of(field.key(), field.label(), field, initial.answer(field));
        return new ScenarioInput(
                input, holdings -> holdings.with(field, QuantityFields.value(input)), input::addCommitListener);
    }

    /// Keeps the text as it was typed, because another input determines whether its unit is decimal.
    private static ScenarioInput driveSize(ScenarioField<Long> field, Holdings initial) {
        String example = "3.84 TB";
        var input = new SuggestionField<String>(
                field.label(),
                text -> QuantityParser.parse(field.type(), text, example)
                        .then(_ -> QuantityParser.parse(Holdings.NEW.typeOf(field), text, example))
                        .then(_ -> new Typed.Read<>(text)),
                String::strip,
                field.suggestions());
        input.setId(field.key());
        input.setPlaceholder("e.g. " + example);
        input.show(initial.get(field).map(bytes -> QuantityFormat.format(initial.typeOf(field), bytes)));
        return new ScenarioInput(
                input,
                holdings -> QuantityParser.parse(holdings.typeOf(field), input.getValue(), example)
                        .value()
                        .map(bytes -> holdings.with(field, bytes))
                        .orElseGet(() -> holdings.without(field)),
                input::addCommitListener);
    }

    @SuppressWarnings("unchecked") // a field's kind determines the type of its value
    private static <V> ScenarioField<V> cast(ScenarioField<?> field) {
        return (ScenarioField<V>) field;
    }
}
