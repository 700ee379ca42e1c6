package io.faultline.ui.lab.map;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testing.Fabrics;
import io.faultline.testing.Story;
import io.faultline.testing.TwoSites;
import io.faultline.ui.lab.pane.Glances;
import io.faultline.ui.lab.words.Facts;
import java.time.LocalTime;
import org.junit.jupiter.api.Test;

/// Where a host stands is said when there are several places.
class SitesTest {
    private final Story story = TwoSites.story();
    private final Story onePlace = Story.of(Fabrics.cluster(3));

    @Test
    void theMapTheCardAndTheListSayWhereAHostStands() {
        var host = story.state().host(story.host("HV02"));
        assertThat(MapViews.of(Glances.of(story), LocalTime.MIDNIGHT).hosts().get("HV02"))
                .extracting(view -> view.site())
                .isEqualTo("Turin");
        assertThat(Facts.of(story.state(), host)).containsEntry("Site", "Turin");
        assertThat(ListRows.nodes(Glances.of(story)).getFirst().cells().toString())
                .contains("In Lyon", "4 of 96 GB");
    }

    @Test
    void oneSiteIsNotWorthAWord() {
        var host = onePlace.state().hosts().getFirst();
        assertThat(MapViews.of(Glances.of(onePlace), LocalTime.MIDNIGHT).hosts().values())
                .allSatisfy(view -> assertThat(view.site()).isNull());
        assertThat(Facts.of(onePlace.state(), host)).doesNotContainKey("Site");
    }
}
