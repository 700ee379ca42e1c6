package io.faultline.ui.lab.forms;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.shared.Registration;
import io.faultline.fabric.state.FabricState;
import io.faultline.ui.fabric.Glyph;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.form.FormModal;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.wizards.CommandWizard;
import io.faultline.ui.lab.wizards.WizardPrerequisite;
import io.faultline.workbench.view.Aid;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Shows a wizard below its prerequisites. It gives way to the wizard of a fix, and returns afterward.
///
/// While a prerequisite is not met, the wizard is rebuilt whenever the results change, because its defaults depend on
/// them.
public final class PrerequisiteDialog {
    private final Bench bench;
    private final Function<FabricState, CommandWizard> factory;
    private Glance latest;
    private Registration registration = () -> {};
    private List<WizardPrerequisite> shown = List.of();

    /// Null while the dialog of a fix is open.
    private @Nullable FormModal dialog;

    private PrerequisiteDialog(Bench bench, Glance glance, Function<FabricState, CommandWizard> factory) {
        this.bench = bench;
        this.latest = glance;
        this.factory = factory;
    }

    /// Opens the wizard, with its prerequisites if it has any.
    public static void open(Bench bench, Glance glance, Function<FabricState, CommandWizard> factory) {
        CommandWizard wizard = factory.apply(glance.view().state());
        if (wizard.prerequisites().isEmpty() || !bench.allows(Aid.FORECASTS)) {
            new WizardDialog(bench, glance, wizard).open();
            return;
        }
        var flow = new PrerequisiteDialog(bench, glance, factory);
        flow.registration = bench.onChange(flow::update);
        flow.show(wizard);
    }

    private void update(Glance glance) {
        latest = glance;
        if (dialog != null && !problems(shown).isEmpty()) {
            CommandWizard wizard = factory.apply(glance.view().state());
            if (!problems(wizard.prerequisites()).equals(problems(shown))) {
                show(wizard);
            }
        }
    }

    private static List<String> problems(List<WizardPrerequisite> prerequisites) {
        return prerequisites.stream()
                .filter(each -> !each.isMet())
                .map(WizardPrerequisite::problem)
                .toList();
    }

    private void show(CommandWizard wizard) {
        hide();
        shown = wizard.prerequisites();
        if (shown.isEmpty()) { // It no longer applies to any object.
            registration.remove();
            return;
        }
        var list = new UnorderedList();
        shown.forEach(each -> list.add(item(each)));
        var section = new Div(new H3("Prerequisites"), list);
        section.addClassName("wizard-prerequisites");
        FormModal next = new WizardDialog(bench, latest, wizard).dialog();
        next.addComponentAsFirst(section);
        next.addOpenedChangeListener(change -> {
            if (!change.isOpened() && next.equals(dialog)) {
                registration.remove();
            }
        });
        dialog = next;
        next.open();
    }

    private void hide() {
        FormModal open = dialog;
        dialog = null;
        if (open != null) {
            open.close();
        }
    }

    private ListItem item(WizardPrerequisite prerequisite) {
        var text = new Div(new Span(prerequisite.condition()));
        if (prerequisite.isMet()) {
            return new ListItem(new Glyph(Mark.DONE), text, new Span("Met"));
        }
        text.add(new Paragraph(
                prerequisite.problem() + (prerequisite.required() ? "" : " You can continue without it.")));
        prerequisite.fix().ifPresent(fix -> {
            var button = new NativeButton(fix.label(), _ -> openFix(fix));
            button.addClassNames("btn", "small");
            text.add(button);
        });
        return new ListItem(new Glyph(prerequisite.required() ? Mark.DOWN : Mark.ISOLATED), text, new Span("Not met"));
    }

    private void openFix(WizardPrerequisite.Fix fix) {
        if (dialog == null) {
            return;
        }
        hide();
        CommandWizard wizard = fix.wizard().apply(latest.view().state());
        if (!wizard.prerequisites().isEmpty()) { // It is another procedure, which replaces this one.
            registration.remove();
            open(bench, latest, fix.wizard());
            return;
        }
        FormModal fixDialog = new WizardDialog(bench, latest, wizard).dialog();
        fixDialog.addOpenedChangeListener(change -> {
            if (!change.isOpened()) {
                show(factory.apply(latest.view().state()));
            }
        });
        fixDialog.open();
    }
}
