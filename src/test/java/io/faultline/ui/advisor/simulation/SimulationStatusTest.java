package io.faultline.ui.advisor.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.UI;
import io.faultline.planning.workshop.analysis.CardFocus;
import io.faultline.planning.workshop.link.Founding;
import io.faultline.testing.Screens;
import io.faultline.ui.advisor.AnswerFixture;
import org.junit.jupiter.api.Test;

@ViewPackages(classes = SimulationStatusTest.class)
class SimulationStatusTest extends BrowserlessTest {

    @Test
    void aStoppedSimulationCanBeResumedAndIsHiddenOnceFinished() {
        var fixture = new AnswerFixture();
        var status =
                new SimulationStatus(fixture.open(Founding.STORAGE_MOVE.scenario()), CardFocus.RECOMMENDED, () -> {});
        UI.getCurrent().add(status);

        AnswerFixture.press(status, "Stop");
        fixture.simulate();
        assertThat(Screens.text(status)).contains("Simulation stopped.");

        AnswerFixture.press(status, "Simulate");
        fixture.simulate();
        assertThat(status.isVisible()).isFalse();
    }
}
