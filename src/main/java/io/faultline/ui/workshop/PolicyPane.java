package io.faultline.ui.workshop;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.Scenario;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.form.FormValidation;
import io.faultline.ui.advisor.form.PolicyForm;
import io.faultline.ui.advisor.text.ExemptionWords;
import io.faultline.ui.advisor.text.Spoken;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The policy of a workshop: a form for the facilitator and a summary for participants.
final class PolicyPane extends Div {

    private final WorkshopContext context;
    private @Nullable PolicyInputs shown;
    private Runnable saveEdits = () -> {};

    private record PolicyInputs(OrganizationPolicy policy, List<RuleExemption> exemptions, Optional<LocalDate> date) {

        static PolicyInputs of(Scenario scenario) {
            return new PolicyInputs(scenario.policy(), scenario.exemptions(), scenario.assessmentDate());
        }
    }

    PolicyPane(WorkshopContext context) {
        this.context = context;
        addClassName("ask");
    }

    /// Redraws only if the stored policy has changed, so that unsaved entries survive other edits.
    void show(Scenario given) {
        if (!PolicyInputs.of(given).equals(shown)) {
            shown = PolicyInputs.of(given);
            removeAll();
            add(Controls.section("Policy", context.facilitating() ? form(given) : summary(given)));
        }
    }

    private static Component summary(Scenario given) {
        List<String> lines = Stream.concat(
                        given.policy().describe().stream().map(Spoken::title),
                        given.exemptions().stream().map(ExemptionWords::of))
                .toList();
        return lines.isEmpty() ? new Paragraph("None.") : Controls.list(lines);
    }

    private Component form(Scenario given) {
        var form = new PolicyForm(given);
        var status = new ActionStatus();
        Runnable save = () -> {
            if (FormValidation.focusInvalid(form).isEmpty()) {
                shown = PolicyInputs.of(form.applyTo(given));
                status.attempt("Saved.", () -> context.editScenario(form::applyTo));
            } else {
                status.fail("Correct the highlighted fields.");
            }
        };
        form.onFileOpened(save);
        saveEdits = () -> {
            if (!FormValidation.focusInvalid(form).isEmpty()
                    || !PolicyInputs.of(form.applyTo(given)).equals(shown)) {
                save.run();
            }
        };
        return new Div(form, Pieces.div("workshop-row", Controls.button("Save policy", "primary", save), status));
    }

    /// Saves the form if it differs from the stored policy.
    void saveEdits() {
        saveEdits.run();
    }
}
