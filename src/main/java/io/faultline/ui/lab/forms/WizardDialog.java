package io.faultline.ui.lab.forms;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.ui.form.FormError;
import io.faultline.ui.form.FormModal;
import io.faultline.ui.form.FormValues;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.CommandCode;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.wizards.CommandWizard;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.view.Aid;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Shows a wizard with a live preview of its PowerShell commands, and runs exactly those in the console.
public final class WizardDialog {
    private static final String UNCHANGED = "No settings have been changed.";

    private final Bench bench;
    private final BenchView view;
    private final CommandWizard wizard;
    private final FormModal dialog;
    private final Div preview = new Div();
    private List<String> lines = List.of();

    public WizardDialog(Bench bench, Glance glance, CommandWizard wizard) {
        this.bench = bench;
        this.view = glance.view();
        this.wizard = wizard;
        dialog = new FormModal(
                wizard.title(),
                wizard.finishLabel(),
                (bench.allows(Aid.SIMULATOR_HELP) && bench.allows(Aid.BEYOND_WINDOWS)
                                ? wizard.form()
                                : wizard.form().withoutAdvice())
                        .defaults(),
                _ -> run());
        preview.addClassName("asked-lines");
        preview.getElement()
                .setAttribute("role", "group")
                .setAttribute("aria-label", "PowerShell preview")
                .setAttribute("aria-live", "polite")
                .setAttribute("tabindex", "0");
        dialog.setSummary(preview);
        onChange(this::showPreview);
        wizard.forecast().filter(_ -> bench.allows(Aid.FORECASTS)).ifPresent(this::addForecast);
    }

    private void addForecast(Function<FormValues, List<String>> forecast) {
        var panel = new ForecastPanel(() -> {
            FormValues values = dialog.panel().values();
            return values.isValid() ? forecast.apply(values) : List.of("Complete the form to get a forecast.");
        });
        withDetails(panel).onChange(_ -> panel.refresh());
    }

    /// Adds a component below the fields, such as a forecast that [#onChange] keeps up to date.
    public WizardDialog withDetails(Component details) {
        dialog.add(details);
        return this;
    }

    /// Calls the listener now and after each change, whether or not the values are valid.
    public WizardDialog onChange(Consumer<FormValues> listener) {
        dialog.panel().onChange(listener);
        listener.accept(dialog.panel().values());
        return this;
    }

    /// Places the dialog at the side, so that the page stays visible, and runs `onClose` however it is closed.
    public WizardDialog beside(Runnable onClose) {
        dialog.addClassName("beside");
        dialog.addOpenedChangeListener(change -> {
            if (!change.isOpened()) {
                onClose.run();
            }
        });
        return this;
    }

    /// Opens with the focus on the field with this key, if the form has it.
    public WizardDialog startAt(String key) {
        wizard.form().fields().stream()
                .filter(field -> field.key().equals(key))
                .findFirst()
                .ifPresent(dialog::startAt);
        return this;
    }

    public FormModal dialog() {
        return dialog;
    }

    public void open() {
        dialog.open();
    }

    private void showPreview(FormValues values) {
        lines = bench.isReadOnly() ? List.of() : wizard.lines(view.state(), view.now(), values);
        preview.removeAll();
        for (String line : lines) {
            CommandCode code = new CommandCode(line);
            code.addClassName("asked-line");
            preview.add(code);
        }
        if (lines.isEmpty()) {
            Paragraph reason = new Paragraph(
                    bench.locked().or(dialog.panel()::errorSummary).orElse(UNCHANGED));
            reason.addClassName("asked-not");
            preview.add(reason);
        }
        dialog.submitButton().setEnabled(!lines.isEmpty());
    }

    private List<FormError> run() {
        Optional<String> locked = bench.locked();
        if (locked.isPresent()) {
            return List.of(FormError.general(locked.get()));
        }
        if (wizard.asScript()) {
            bench.runScript(String.join("\n", lines));
        } else {
            lines.forEach(bench::type);
        }
        return List.of();
    }
}
