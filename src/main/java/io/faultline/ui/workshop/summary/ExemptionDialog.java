package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Pre;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.format.ExemptionText;
import io.faultline.planning.result.compliance.ComplianceRow;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.field.DateField;
import io.faultline.ui.field.FormField;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/// Asks for the reason and the expiry date before a rule is disabled.
public final class ExemptionDialog extends FlowDialog {

    private static final int LONGEST_REASON = 200;

    public ExemptionDialog(FlowState state, String rule) {
        this(state, "Exception for rule " + rule, List.of(rule), "", false);
    }

    /// Returns the dialog that accepts a deviation from a limit, for which the reason and the end date are required.
    ///
    /// @param cluster empty without an inventory
    public static ExemptionDialog forDeviation(FlowState state, ComplianceRow limit, String cluster) {
        String title = "Accept the deviation: " + limit.title() + (cluster.isEmpty() ? "" : " on " + cluster);
        return new ExemptionDialog(state, title, limit.exceptionRules(), cluster, true);
    }

    private ExemptionDialog(FlowState state, String title, List<String> rules, String cluster, boolean deviation) {
        super(title);
        setWidth("28rem");
        LocalDate assessed =
                state.inputs().governed().assessmentDate().orElse(state.inputs().today());
        var reason = new TextField(deviation ? "Reason" : "Reason (optional)");
        reason.setId("exception-reason");
        reason.setMaxLength(LONGEST_REASON);
        reason.setAutofocus(true);
        var expires = new DateField(deviation ? "End date" : "Expiry date (optional)");
        expires.setId("exception-expires");
        expires.setPlaceholder("e.g. " + DateField.format(assessed.plusMonths(6)));
        expires.setHelperText("The rule applies again after this day.");
        reason.setRequiredIndicatorVisible(deviation);
        expires.setRequiredIndicatorVisible(deviation);
        var error = new ActionStatus();
        Div fields = Pieces.div("exemption-fields", reason, expires);
        boolean inFile = rules.stream().anyMatch(state.inputs()::enforcesStandard);
        if (inFile) {
            add(new Paragraph("This is part of the server's policy, so the exception belongs in its file."));
        }
        var entry = new Div();
        entry.getElement().setAttribute("role", "status");
        add(fields, error, entry);
        String verb = deviation ? "Accept" : "Disable rule";
        var confirm = Controls.button(inFile ? "Show the entry" : verb, "primary", () -> {
            if (FormField.faults(expires).isPresent()) {
                return;
            }
            if (deviation && reason.getValue().isBlank()) {
                reason.setErrorMessage("Enter why the deviation is acceptable.");
                reason.setInvalid(true);
                reason.focus();
                return;
            }
            if (expires.getOptionalValue().map(assessed::isAfter).orElse(deviation)) {
                expires.setErrorMessage("Enter " + DateField.format(assessed) + " or a later date.");
                expires.setInvalid(true);
                expires.focus();
                return;
            }
            List<RuleExemption> added = rules.stream()
                    .map(rule -> new RuleExemption(rule, reason.getValue(), expires.getOptionalValue(), cluster))
                    .toList();
            if (inFile) {
                boolean first = state.inputs()
                        .standard()
                        .orElseThrow()
                        .file()
                        .exemptions()
                        .isEmpty();
                entry.removeAll();
                entry.add(
                        new Paragraph("Ask the administrator to add this " + (first ? "to" : "under off: in")
                                + " the policy file, and to restart" + " the server."
                                + (cluster.isEmpty() ? " It names no cluster, so it applies to every scenario." : "")),
                        Pieces.in(new Pre((first ? "off:\n" : "") + ExemptionText.entries(added)), "rule-source"));
            } else {
                state.edit(scenario -> scenario.withAddedExemptions(added)).ifPresentOrElse(error::fail, this::close);
            }
        });
        getFooter().add(confirm);
    }

    /// Removes the exceptions that disable a rule for the selected cluster, and returns the reason if that is refused.
    public static Optional<String> enable(FlowState state, String rule) {
        String cluster = state.inputs().cluster();
        Optional<LocalDate> today = Optional.of(state.inputs().today());
        if (state.inputs().standard().stream()
                .flatMap(standard -> standard.exemptionsFor(cluster).stream())
                .anyMatch(entry -> entry.rule().equals(rule) && entry.isInForce(today))) {
            return Optional.of(
                    "The server's policy file disables this rule. Ask the administrator to remove the entry.");
        }
        return state.edit(scenario -> scenario.withExemptions(scenario.exemptions().stream()
                .filter(entry -> !(entry.rule().equals(rule) && entry.concerns(cluster)))
                .toList()));
    }
}
