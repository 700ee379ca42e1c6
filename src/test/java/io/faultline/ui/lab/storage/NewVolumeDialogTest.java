package io.faultline.ui.lab.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Blueprints;
import io.faultline.fabric.storage.DriveCondition;
import io.faultline.pool.VolumePlan;
import io.faultline.spaces.Resiliency;
import io.faultline.testing.Pools;
import io.faultline.testing.Story;
import io.faultline.ui.form.FormModal;
import io.faultline.ui.lab.pane.Glances;
import io.faultline.ui.lab.pane.QuietBench;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewVolumeDialogTest {
    private final Story story = Story.of(Blueprints.shipped("four-nodes-no-san").state());
    private Optional<VolumePlan> previewed = Optional.empty();

    @Test
    void theEnteredVolumeIsPreviewedWithItsFootprintAndTolerance() {
        FormModal dialog = dialog(true);
        enter(dialog, "Size", "2 TB");
        assertThat(forecast(dialog)).contains("2 TB", "6 TB", "Two servers", "yes");
        enter(dialog, "Resiliency", "Dual parity");
        assertThat(previewed).map(VolumePlan::resiliency).contains(Resiliency.DUAL_PARITY);
    }

    @Test
    void theToleranceIsWithheldWhileALabAsksForIt() {
        assertThat(forecast(dialog(false))).contains("3 TB").doesNotContain("Two servers");
    }

    @Test
    void aFailedDriveLowersTheToleranceUntilItIsReplaced() {
        story.when(Pools.strikes(story, "HV02-1", DriveCondition.DEAD)).settle();
        assertThat(forecast(dialog(true))).contains("drive replaced", "Two serversonly if it includes HV02yes");
    }

    @ParameterizedTest
    @CsvSource({"Size, 60 TB", "Size, 5 MB", "Name, volume1", "Name, ''", "Name, a\\b"})
    void anInvalidVolumeIsNeitherOfferedNorPreviewed(String label, String text) {
        FormModal dialog = dialog(true);
        enter(dialog, label, text);
        assertThat(dialog.panel().values().errorSummary().orElseThrow()).startsWith(label);
        assertThat(dialog.submitButton().isEnabled()).isFalse();
        assertThat(previewed).isEmpty();
        assertThat(forecast(dialog)).isEmpty();
    }

    private FormModal dialog(boolean showsTolerance) {
        return NewVolumeDialog.of(new QuietBench(), Glances.of(story), plan -> previewed = plan, showsTolerance)
                .dialog();
    }

    private static void enter(FormModal dialog, String label, String text) {
        dialog.panel().setValues(dialog.panel().values().enter(label, text));
    }

    private static String forecast(FormModal dialog) {
        return dialog.getChildren()
                .filter(VolumeForecast.class::isInstance)
                .findFirst()
                .orElseThrow()
                .getElement()
                .getTextRecursively();
    }
}
