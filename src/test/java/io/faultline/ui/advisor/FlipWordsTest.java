package io.faultline.ui.advisor;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.html.NativeButton;
import io.faultline.advisor.Flip;
import io.faultline.advisor.Flip.Change;
import io.faultline.advisor.Flip.Side;
import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.testing.Screens;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// What would turn an answer, as a person reads it.
@ViewPackages(classes = FlipWordsTest.class)
class FlipWordsTest extends BrowserlessTest {

    private static final Map<Need, Technology> NOW = Map.of(Need.SITE_DISASTER, Technology.HYPER_V_REPLICA);

    @Test
    void aSideIsSaidOfWhatIsThereAndATargetSaysItItself() {
        var scenario = Founding.SITE_DISASTER.scenario();
        var line = new Flip(
                List.of(new Change("betweenSites", Side.DOWN), new Change("azure", Side.HERE)),
                scenario.with("betweenSites", "100Mbit/s").with("azure", "yes"),
                Map.of(Need.SITE_DISASTER, Technology.AZURE_SITE_RECOVERY));
        assertThat(FlipWords.condition(line))
                .isEqualTo("WAN link between the sites: 100 Mbit/s or less, and Azure may be used: yes");
        assertThat(FlipWords.result(line, NOW)).isEqualTo("“Site failure” is met by Azure Site Recovery");
        var target = new Flip(List.of(new Change("siteDisaster", Side.DOWN)), scenario, Map.of());
        assertThat(FlipWords.condition(target)).isEqualTo("Site failure: RPO 15 min, RTO 1 h");
        assertThat(FlipWords.result(target, NOW)).isEqualTo("“Site failure” is not met");
    }

    @Test
    void itStandsAtTheFieldOfItsFact() {
        var strip = new Strip(Founding.SITE_DISASTER.scenario(), _ -> {});
        strip.mark(Map.of("betweenSites", List.of("WAN link between the sites: 100 Mbit/s or less: it turns")));
        var fact = Screens.all(strip, NativeButton.class).stream()
                .filter(button -> button.hasClassName("turns"))
                .toList();
        assertThat(fact)
                .singleElement()
                .satisfies(one -> assertThat(Screens.text(one)).contains("WAN link between the sites"));
        Screens.click(fact.getFirst());
        assertThat(Screens.text(Screens.all(strip, FactField.class).getFirst()))
                .contains("100 Mbit/s or less: it turns");
    }
}
