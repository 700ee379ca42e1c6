package io.faultline.ui.lab.answer;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Key;
import io.faultline.lab.Numbers;
import io.faultline.lab.Question;
import io.faultline.ui.field.DurationField;
import io.faultline.ui.field.FigureField;
import io.faultline.ui.field.TypedField;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Consumer;

/// A number with its unit. What is no number is told, and nothing is sent.
final class NumberAnswer implements AnswerField {
    private static final long MOST = 999_999_999_999L;
    private static final int DECIMALS = 6;

    private final TypedField<BigDecimal> field;
    private String shown = "";

    NumberAnswer(Question question, String label, Runnable give, Consumer<String> draft) {
        field = field(question.unit());
        field.addClassName("answer-number");
        field.setAriaLabelledBy(label);
        field.need("Enter a number.");
        // Automatic submission knows neither the learner's locale nor units, so a draft is stored like an answer.
        Unsent.keep(
                field,
                label,
                typed ->
                        draft.accept(field.read().map(BigDecimal::toPlainString).orElse(typed)));
        field.addKeyPressListener(Key.ENTER, press -> give.run());
    }

    private static TypedField<BigDecimal> field(String unit) {
        if (DurationField.isTimeUnit(unit)) {
            return new DurationField(unit, MOST, DECIMALS);
        }
        FigureField number = new FigureField("", -MOST, MOST).withDecimals(DECIMALS);
        return unit.isEmpty() ? number : number.in(unit);
    }

    @Override
    public Component component() {
        return field;
    }

    @Override
    public Optional<String> take() {
        return field.fault().isPresent() ? Optional.empty() : field.read().map(BigDecimal::toPlainString);
    }

    @Override
    public void show(String given) {
        if (!given.equals(shown)) {
            boolean untouched = field.isEmpty() || isGiven();
            shown = given;
            if (untouched) {
                field.show(Numbers.read(given).map(BigDecimal::valueOf));
            }
        }
    }

    @Override
    public void resume(String draft) {
        Numbers.read(draft)
                .filter(_ -> !draft.contains(","))
                .map(BigDecimal::valueOf)
                .ifPresentOrElse(field::show, () -> field.setValue(draft));
    }

    @Override
    public boolean isGiven() {
        return field.isEmpty()
                ? shown.isEmpty()
                : field.read().map(BigDecimal::doubleValue).equals(Numbers.read(shown));
    }

    @Override
    public void enable(boolean enabled) {
        field.setReadOnly(!enabled);
    }
}
