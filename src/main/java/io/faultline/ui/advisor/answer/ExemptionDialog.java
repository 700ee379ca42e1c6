package io.faultline.ui.advisor.answer;

import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.Scenario;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.form.FormValidation;
import io.faultline.ui.advisor.link.ScenarioLink;
import io.faultline.ui.field.DateField;
import java.time.LocalDate;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Asks for the reason and the expiry date before a rule is disabled.
final class ExemptionDialog extends Dialog {

    private static final int LONGEST_REASON = 200;

    /// Creates the dialog.
    ///
    /// @param assessed the assessment date, which is the earliest expiry date
    /// @param changed  receives the scenario with the exception
    ExemptionDialog(String rule, Scenario scenario, LocalDate assessed, Consumer<Scenario> changed) {
        setHeaderTitle("Exception for rule " + rule);
        setWidth("440px");
        setMaxWidth("calc(100vw - 32px)");
        var reason = new TextField("Reason (optional)");
        reason.setId("exception-reason");
        reason.setMaxLength(LONGEST_REASON);
        reason.setAutofocus(true);
        var expires = new DateField("Expiry date (optional)");
        expires.setId("exception-expires");
        expires.setPlaceholder("e.g. " + assessed.plusMonths(6));
        expires.setHelperText("The rule applies again after this day.");
        var error = Pieces.span("down", "");
        error.getElement().setAttribute("role", "alert");
        Div fields = Pieces.div("workshop-form", reason, expires);
        add(fields, error);
        var cancel = new NativeButton("Cancel", _ -> close());
        cancel.addClassName("btn");
        var confirm = new NativeButton("Disable rule", _ -> {
            if (!FormValidation.focusInvalid(fields).isEmpty()) {
                return;
            }
            var exemption = new RuleExemption(rule, reason.getValue(), expires.read());
            if (!exemption.isInForce(Optional.of(assessed))) {
                expires.setErrorMessage("Enter " + assessed + " or a later date.");
                expires.setInvalid(true);
                expires.focus();
                return;
            }
            Scenario result = scenario.withExemptions(Stream.concat(
                            scenario.exemptions().stream()
                                    .filter(old -> !old.rule().equals(rule)),
                            Stream.of(exemption))
                    .toList());
            ScenarioLink.sizeError(result).ifPresentOrElse(error::setText, () -> {
                close();
                changed.accept(result);
            });
        });
        confirm.addClassNames("btn", "primary");
        getFooter().add(cancel, confirm);
    }
}
