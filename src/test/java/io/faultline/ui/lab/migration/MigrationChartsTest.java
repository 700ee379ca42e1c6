package io.faultline.ui.lab.migration;

import static io.faultline.testing.VmPlan.vm;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.event.MigrationEvent;
import io.faultline.fabric.migration.MigrationType;
import io.faultline.testing.Fabrics;
import io.faultline.testing.Sizes;
import io.faultline.testing.Story;
import io.faultline.ui.fabric.view.MigrationChartView;
import io.faultline.ui.fabric.view.MigrationChartView.State;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Glances;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A migration is drawn with what is to be expected, and told with what it cost.
class MigrationChartsTest {
    private final Story story = Story.of(Fabrics.cluster(
            3,
            vm("SQL01").memory(Sizes.gib(16)).writing(Sizes.gib(2), 120e6),
            vm("WEB01").on("HV02")));

    @Test
    void aMigrationUnderWayIsDrawnWithWhatIsToBeExpected() {
        story.moves("SQL01", "HV02", MigrationType.LIVE).advance(Duration.ofSeconds(10));

        MigrationChartView chart = chart();

        assertThat(chart.passes().getFirst())
                .extracting(MigrationChartView.Pass::state)
                .isEqualTo(State.NOW);
        assertThat(chart.passes().getFirst().sent()).isPositive().isLessThan(4_194_304);
        assertThat(chart.passes().getLast().name()).isEqualTo("blackout");
        assertThat(chart.passes().getLast().state()).isEqualTo(State.FORECAST);
        assertThat(chart.rate()).isEqualTo("954 MB/s");
        assertThat(chart.say()).contains("of 4,194,304 pages left in pass 1. Estimated blackout: ", " ms.");
    }

    @Test
    void theCurveHasAPointAfterATenthOfWhatWasLeftAndWhereItIsNow() {
        story.moves("SQL01", "HV02", MigrationType.LIVE);
        Curve curve = new Curve();
        List<MigrationChartView.Sample> points = List.of();
        for (int view = 0; view < 150; view++) {
            story.advance(Duration.ofMillis(100));
            Glance now = Glances.of(story);
            points = curve.of(
                    now.view(),
                    MigrationStory.last(now.events(), Optional.empty()).orElseThrow());
        }
        assertThat(points).hasSizeBetween(15, 60);
        assertThat(points.getLast().seconds()).isEqualTo(15);
        for (int i = 1; i < points.size() - 1; i++) {
            assertThat(points.get(i).left())
                    .isGreaterThan(0.8 * points.get(i - 1).left());
        }
    }

    @Test
    void theForecastOfThePassesIsWhatThenHappens() {
        story.moves("SQL01", "HV02", MigrationType.LIVE).advance(Duration.ofSeconds(10));
        List<String> expected =
                chart().passes().stream().map(MigrationChartView.Pass::name).toList();

        story.settle();

        assertThat(chart().passes()).extracting(MigrationChartView.Pass::name).isEqualTo(expected);
        assertThat(chart().passes()).extracting(MigrationChartView.Pass::state).containsOnly(State.DONE);
    }

    @Test
    void aReportSaysWhatItCost() {
        story.moves("SQL01", "HV02", MigrationType.LIVE).settle();
        var done = story.first(MigrationEvent.LiveMigrationCompleted.class);

        MigrationStory told = MigrationStory.last(Glances.of(story).events(), Optional.empty())
                .orElseThrow();
        assertThat(chart().say()).isEqualTo("The migration converged: the remaining pages fit into a short blackout.");
        assertThat(MigrationReport.facts(told, story.state()))
                .containsEntry("Blackout", done.blackoutMillis() + " ms")
                .hasEntrySatisfying("Memory", words -> assertThat(words).contains(done.passes() + " passes"));
    }

    private MigrationChartView chart() {
        Glance glance = Glances.of(story);
        return MigrationCharts.of(
                glance.view(),
                MigrationStory.last(glance.events(), Optional.empty()).orElseThrow(),
                List.of());
    }
}
