package io.faultline.ui.workshop.price;

import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.advisor.UnitPrices.OwnLine;
import io.faultline.typed.Typed;
import io.faultline.ui.field.FormField;
import io.faultline.ui.field.NumberRange;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Adds a line of the user's own to every bill. Its price is then entered like any other.
final class OwnLineForm extends Div {
    private static final int LONGEST_NAME = 120;
    private static final NumberRange QUANTITY = new NumberRange(1, OwnLine.MOST_UNITS, 0, "");

    private final FlowState state;
    private final TextField name = new TextField("Own line");
    private final TextField quantity = new TextField("Quantity");
    private final Checkbox monthly = new Checkbox("Monthly");

    /// Creates the form.
    ///
    /// @param added receives the line once it is saved
    OwnLineForm(FlowState state, Consumer<OwnLine> added) {
        this.state = state;
        name.setPlaceholder("Migration work");
        name.setMaxLength(LONGEST_NAME);
        quantity.setPlaceholder("1");
        quantity.getElement().setAttribute("inputmode", "numeric");
        Stream.of(name, quantity).forEach(field -> field.setManualValidation(true));
        addClassName("own-line-form");
        add(name, quantity, monthly, Controls.button("Add line", "", () -> save().ifPresent(added)));
    }

    private Optional<OwnLine> save() {
        Typed<BigDecimal> count = QUANTITY.read(FormField.writing(), quantity.getValue());
        showError(quantity, count.fault());
        var line = new OwnLine(
                name.getValue(), count.value().map(BigDecimal::intValue).orElse(1), monthly.getValue());
        showError(name, Optional.of("Enter a name.").filter(_ -> line.name().isEmpty()));
        if (name.isInvalid() || quantity.isInvalid()) {
            return Optional.empty();
        }
        showError(
                name,
                state.edit(scenario -> scenario.withPrices(scenario.prices().withLine(line))));
        if (name.isInvalid()) {
            return Optional.empty();
        }
        name.clear();
        quantity.clear();
        monthly.clear();
        return Optional.of(line);
    }

    private static void showError(TextField field, Optional<String> error) {
        field.setErrorMessage(error.orElse(""));
        field.setInvalid(error.isPresent());
    }
}
