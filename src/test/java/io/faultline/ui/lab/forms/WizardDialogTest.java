package io.faultline.ui.lab.forms;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.UI;
import io.faultline.fabric.ClusterId;
import io.faultline.fabric.cluster.ClusterProperty;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.kernel.SimTime;
import io.faultline.testing.Fabrics;
import io.faultline.testing.Story;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormModal;
import io.faultline.ui.form.FormSpec;
import io.faultline.ui.lab.actions.Action;
import io.faultline.ui.lab.pane.Glances;
import io.faultline.ui.lab.pane.QuietBench;
import io.faultline.ui.lab.wizards.CommandWizard;
import io.faultline.ui.lab.wizards.QuorumWizard;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WizardDialogTest {
    private static final FieldSpec<String> NAME =
            FormFields.text("name", "Name").withDefault("A");
    private static final CommandWizard RESTART = new CommandWizard(
            "Restart",
            "Finish",
            FormSpec.of(NAME),
            (values, _) -> List.of("Stop-VM " + values.get(NAME), "Start-VM " + values.get(NAME)));

    private final UI ui = new UI();
    private final QuietBench bench = new QuietBench();
    private final Story story = Story.of(Fabrics.cluster(2));

    @BeforeEach
    void setCurrentUi() {
        UI.setCurrent(ui);
    }

    @AfterEach
    void clearCurrentUi() {
        UI.setCurrent(null);
    }

    @Test
    void validInputRunsOnceEvenAfterADoubleClick() {
        FormModal dialog = open(RESTART);
        dialog.panel().setValues(RESTART.defaults().with(NAME, ""));
        assertThat(dialog.submitButton().isEnabled()).isFalse();
        dialog.panel().setValues(RESTART.defaults().with(NAME, "B"));
        dialog.submitButton().click();
        dialog.submitButton().click();
        assertThat(bench.typed).containsExactly("Stop-VM B", "Start-VM B");
        assertThat(dialog.isOpened()).isFalse();
    }

    @Test
    void aScriptIsEnteredAsAWhole() {
        open(RESTART.runAsScript()).submitButton().click();
        assertThat(bench.typed).containsExactly("Stop-VM A\nStart-VM A");
    }

    @Test
    void nothingRunsOnAPageThatIsOrBecomesReadOnly() {
        FormModal dialog = open(RESTART);
        bench.locked = Optional.of("The exam is paused.");
        dialog.submitButton().click();
        assertThat(bench.typed).isEmpty();
        assertThat(dialog.panel().getElement().getTextRecursively()).contains("The exam is paused.");
        assertThat(open(RESTART).submitButton().isEnabled()).isFalse();
    }

    @Test
    void aChoiceStartsAtTheCurrentValueAndRunsOnlyAChange() {
        ClusterId cluster = story.state().clusters().getFirst().id();
        List<Action.Value> levels = Stream.of(1, 2)
                .map(level -> new Action.Value(
                        "Level " + level,
                        "",
                        new OperatorCommand.SetClusterProperty(cluster, ClusterProperty.RESILIENCY_LEVEL, level),
                        level == 2))
                .toList();
        FormModal dialog =
                open(ActionWizards.of(new Action.Choose("Level…", "", "Level", levels, ""), story.state(), SimTime.ZERO)
                        .orElseThrow());
        assertThat(dialog.submitButton().isEnabled()).isFalse();
        dialog.panel().setValues(dialog.panel().values().enter("Setting", "Level 1"));
        dialog.submitButton().click();
        assertThat(bench.typed).containsExactly("(Get-Cluster -Name CLU1).ResiliencyLevel = 1");
    }

    @Test
    void aPageDoesNotReportTheBlankFieldOfALaterPage() {
        FormModal dialog = open(QuorumWizard.of(
                story.state(), story.state().clusters().getFirst().id()));
        assertThat(preview(dialog)).isEqualTo("Select Next to continue.");
        assertThat(dialog.submitButton().isEnabled()).isFalse();

        dialog.panel().focus(dialog.panel().values().form().field("File share path"));

        assertThat(preview(dialog)).isEqualTo("File share path: Enter a value.");
    }

    @Test
    void aPropertySheetReportsTheErrorOfAnyPage() {
        FormSpec form = FormSpec.propertySheet().page("General", NAME).page("Storage", FormFields.text("path", "Path"));

        assertThat(preview(open(new CommandWizard("Settings", "OK", form, (_, _) -> List.of()))))
                .isEqualTo("Path: Enter a value.");
    }

    private static String preview(FormModal dialog) {
        return dialog.getFooter().getElement().getChild(0).getTextRecursively();
    }

    private FormModal open(CommandWizard wizard) {
        WizardDialog dialog = new WizardDialog(bench, Glances.of(story), wizard);
        dialog.open();
        return dialog.dialog();
    }
}
