package io.faultline.ui.lab.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.migration.MigrationType;
import io.faultline.testing.Fabrics;
import io.faultline.testing.Story;
import io.faultline.testing.VmPlan;
import io.faultline.ui.lab.pane.Glances;
import io.faultline.ui.lab.pane.QuietBench;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class MigrationCardTest {
    @ParameterizedTest
    @CsvSource({"HV01, true", "HV02, false"})
    void theReportDisappearsOnlyIfTheMigratedVmCrashes(String failedHost, boolean visible) {
        Story story = Story.of(Fabrics.cluster(3, VmPlan.vm("WEB01").on("HV01")));
        var card = new MigrationCard(new QuietBench());
        story.moves("WEB01", "HV02", MigrationType.LIVE).settle();
        card.show(Glances.of(story));
        assertThat(card.isVisible()).isTrue();

        story.failsPower(failedHost);
        card.show(Glances.of(story));
        assertThat(card.isVisible()).isEqualTo(visible);
    }
}
