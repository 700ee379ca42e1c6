package io.faultline.ui.workshop.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.ScenarioField;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowFixture;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ApplicationContext;

@NullMarked
class ScenarioAnswerCardTest extends FlowFixture {

    ScenarioAnswerCardTest(ApplicationContext beans) {
        super(beans);
    }

    @ParameterizedTest
    @CsvSource({
        "Host maintenance, Use Live Migration, 1, patch-a-host-without-downtime",
        "Host failure, Use Failover Clustering, 2, build-it-and-prove-it",
        "Site failure, Replica, 3, recover-at-a-second-site",
        "No external SAN, Use Storage Spaces Direct, 4, no-san",
        "Storage migration, Use Storage Live Migration, 5, move-a-running-vm-to-new-storage"
    })
    void oneClickGivesTheTechnologyWithItsChapterAndLab(String situation, String headline, int chapter, String lab) {
        SimulatedBrowser browser =
                awaitDesigns(newLearner("Sam " + chapter).open("/advisor").check(situation));

        assertThat(browser.texts(".answer-card h2"))
                .singleElement()
                .asString()
                .startsWith("Use ")
                .endsWith(headline);
        assertThat(browser.texts(".answer-card dt")).hasSize(3);
        assertThat(browser.text()).contains("Describe environment").doesNotContain("Unknown", "assumed", "provisional");
        List<String> links = browser.attributes(".technology-links a", "href");
        assertThat(browser.attributes(".technology-links a", "target")).containsOnly("_blank");
        assertThat(links).endsWith("/?lab=" + lab);
        assertThat(browser.open(links.getFirst()).text()).contains("Chapter " + chapter + " of 5");
    }

    @Test
    void theHardwareIsTheSecondQuestion() {
        SimulatedBrowser browser =
                awaitDesigns(newBrowser().open("/advisor").check("Host failure").check("Site failure"));
        assertThat(browser.texts(".answer-card summary")).hasSize(2);
        assertThat(browser.texts(".answer-design")).containsExactly("Together: Cluster with Replica");
        assertThat(browser.texts(".recommendation-results li")).isEmpty();

        awaitDesigns(browser.press("Describe environment").fill(ScenarioField.HOSTS.label(), "3"))
                .press("Close");

        assertThat(browser.texts(".recommendation-results li")).hasSize(2);
        assertThat(browser.texts(".hardware-offer")).isEmpty();
    }
}
