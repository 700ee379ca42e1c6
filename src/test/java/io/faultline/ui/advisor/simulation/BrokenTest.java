package io.faultline.ui.advisor.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.html.NativeButton;
import io.faultline.advisor.Scenario;
import io.faultline.planning.simulation.Breaker;
import io.faultline.testing.Screens;
import io.faultline.ui.advisor.AnswerFixture;
import org.junit.jupiter.api.Test;

/// What a person reads of a search for the least that breaks a design.
@ViewPackages(classes = BrokenTest.class)
class BrokenTest extends BrowserlessTest {
    private static final Scenario TWO_HOSTS = Scenario.of("test.yaml", """
            format: faultline/scenario/1
            needs: { unplannedHostFailure: { rto: 5m } }
            have: { hosts: 2, sharedStorage: yes, witness: yes }
            """);

    private final Broken broken = search();

    private static Broken search() {
        var breaker = Breaker.of(AnswerFixture.calculated(TWO_HOSTS).design().design());
        while (breaker.next()) {
            // each step strikes once
        }
        return new Broken(breaker, breaker.found(), null);
    }

    @Test
    void theWorstIsToldFirstWithWhatWasAsked() {
        assertThat(Screens.text(broken))
                .contains(
                        "1 single failure exceeds the test limit.",
                        "The storage SAN1 fails",
                        "Test limit: RTO 5 min",
                        "did not recover")
                .contains("Most effective mitigations", "Add one host", "Mirror SAN1")
                .doesNotContain("a target", "Target:");
    }

    @Test
    void aCellTellsItsStory() {
        var cell = Screens.all(broken, NativeButton.class).stream()
                .filter(button -> button.getText().equals("4:25"))
                .findFirst()
                .orElseThrow();
        Screens.click(cell);
        assertThat(Screens.text(broken)).contains("HV01 loses power", " was down for 4 min 25 s", "all VMs online");
    }
}
