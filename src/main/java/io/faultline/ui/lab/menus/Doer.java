package io.faultline.ui.lab.menus;

import io.faultline.console.Shell;
import io.faultline.ui.course.Question;
import io.faultline.ui.lab.actions.Action;
import io.faultline.ui.lab.forms.ActionWizards;
import io.faultline.ui.lab.forms.CpuTable;
import io.faultline.ui.lab.forms.ForecastPanel;
import io.faultline.ui.lab.forms.LogonTable;
import io.faultline.ui.lab.forms.PrerequisiteDialog;
import io.faultline.ui.lab.forms.ReplicationHealthDialog;
import io.faultline.ui.lab.forms.WizardDialog;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.wizards.DisplayedCommands;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.view.Aid;
import java.util.List;

/// Carries out what was chosen in a menu: at once, or after a question. Whatever is done is typed into the console.
public final class Doer {
    private final Bench bench;

    public Doer(Bench bench) {
        this.bench = bench;
    }

    /// Adds the entries to a menu, as far as they may be shown, and carries out the one that is selected.
    void offer(MenuPopup menu, List<MenuEntry> entries, Glance glance) {
        menu.showCommands(bench.allows(Aid.EXPLANATIONS));
        List<MenuEntry> shown = bench.allows(Aid.FORECASTS) ? entries : ForecastFilter.withoutMatrices(entries);
        menu.entries(
                bench.allows(Aid.SIMULATOR_HELP) ? shown : ForecastFilter.forExam(shown),
                chosen -> begin(chosen, glance));
    }

    public void begin(Action action, Glance glance) {
        switch (action) {
            case Action.Plain plain -> bench.type(line(plain, glance));
            case Action.Risky risky -> confirm(risky.warning().title(), risky.warning(), List.of(line(risky, glance)));
            case Action.Wizard wizard -> PrerequisiteDialog.open(bench, glance, wizard.wizard());
            case Action.Choose _, Action.Move _, Action.MoveVolume _, Action.MoveHost _, Action.SaveScript _ ->
                ActionWizards.of(action, glance.view().state(), glance.view().now())
                        .ifPresent(wizard -> new WizardDialog(bench, glance, wizard).open());
            case Action.ViewReplicationHealth health -> new ReplicationHealthDialog(glance.view(), health).open();
            case Action.Logons all ->
                LogonTable.of(glance.view().state())
                        .dialog("Migration authentication matrix", LogonTable.INTRO, "migration.kerberos")
                        .open();
            case Action.Processors of -> {
                CpuTable table =
                        CpuTable.of(glance.view().state(), glance.view().state().vm(of.vm()));
                table.matrix()
                        .dialog("Processor compatibility matrix for " + of.vm().title(), table.intro(), "cpu.features")
                        .open();
            }
        }
    }

    /// The same for several things: one question at most, and a line for each.
    public void begin(List<Action> alike, Glance glance) {
        Action risky = alike.stream()
                .filter(Action.Risky.class::isInstance)
                .findFirst()
                .orElse(null);
        if (alike.size() > 1 && risky instanceof Action.Risky first) {
            confirm(
                    first.words() + ": apply to " + alike.size() + " VMs?",
                    first.warning(),
                    alike.stream().map(action -> line(action, glance)).toList());
        } else {
            alike.forEach(action -> begin(action, glance));
        }
    }

    /// Begins actions that the user did not pick from a menu. One that would run at once first shows its command.
    public void propose(String title, String effect, List<Action> alike, Glance glance) {
        if (alike.getFirst() instanceof Action.Plain) {
            List<String> lines =
                    alike.stream().map(action -> line(action, glance)).toList();
            new Question(title, new AskedText(effect, lines), "Cancel", "Run", () -> lines.forEach(bench::type))
                    .primary()
                    .open();
        } else {
            begin(alike.getFirst(), glance);
        }
    }

    /// In a fabric where a VM may have a namesake, the line says on which host it is.
    public static String line(Action action, Glance glance) {
        BenchView view = glance.view();
        return switch (action) {
            case Action.Plain plain -> DisplayedCommands.print(view.state(), view.now(), plain.command());
            case Action.Risky risky -> DisplayedCommands.print(view.state(), view.now(), risky.command());
            case Action.Choose choose ->
                Shell.withTarget(
                        choose.line(), view.state(), choose.values().getFirst().command());
            default -> action.line();
        };
    }

    private void confirm(String title, Action.Warning warning, List<String> lines) {
        var content = new AskedText(warning.text(), lines);
        if (!warning.forecast().isEmpty() && bench.allows(Aid.FORECASTS)) {
            content.addComponentAtIndex(1, new ForecastPanel(() -> List.of(warning.forecast())));
        }
        new Question(title, content, warning.refuse(), warning.act(), () -> lines.forEach(bench::type)).open();
    }
}
