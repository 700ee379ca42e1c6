package io.faultline.ui.workshop.price;

import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import io.faultline.planning.report.price.PriceKey;
import io.faultline.planning.workshop.edit.ScenarioProperty;
import io.faultline.typed.Writing;
import io.faultline.ui.field.FormField;
import io.faultline.ui.field.NumberRange;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.requirements.ScenarioBinder;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/// Creates the fields that edit the prices of a scenario.
public final class PriceFields {

    private static final NumberRange PRICE = new NumberRange(0, 999_999_999_999L, 4, "");

    private PriceFields() {}

    public static TextField currency(FlowState state) {
        TextField field = new ScenarioBinder(state)
                .name(
                        "",
                        new ScenarioProperty<>(
                                "currency",
                                scenario -> scenario.prices().currency(),
                                (scenario, text) ->
                                        scenario.withPrices(scenario.prices().withCurrency(text))));
        field.setMaxLength(12);
        field.setAriaLabel("Currency");
        field.setPlaceholder("Currency");
        return field;
    }

    public static TextField price(FlowState state, String label, PriceKey key) {
        Writing writing = FormField.writing();
        var property =
                new ScenarioProperty<Optional<BigDecimal>>("price-" + key.name().hashCode(), key::read, key::write);
        TextField field = new ScenarioBinder(state)
                .text(label, property, text -> PRICE.read(writing, text), writing::shown, List.of());
        // The first digits of a price that turns out to be invalid must not be saved.
        field.setValueChangeMode(ValueChangeMode.ON_CHANGE);
        field.getElement().setAttribute("inputmode", "decimal");
        return field;
    }
}
