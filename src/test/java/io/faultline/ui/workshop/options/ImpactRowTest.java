package io.faultline.ui.workshop.options;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.HtmlComponent;
import io.faultline.advisor.Advisor;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.result.diagram.FailureOutcome;
import io.faultline.planning.workshop.analysis.ScenarioAnalysis;
import io.faultline.planning.workshop.link.Founding;
import io.faultline.testing.Screens;
import org.junit.jupiter.api.Test;

class ImpactRowTest {

    private final ScenarioAnalysis analysis =
            new ScenarioAnalysis(Advisor.shipped(), Founding.HOST_FAILURE.scenario(), new WorkGate());
    private final ImpactRow row = new ImpactRow(() -> {});

    @Test
    void theFigureStaysWhenTheRunsFinish() {
        show(false);
        assertThat(Screens.text(row)).contains("Simulating…", "about 5 min");
        assertThat(showsProgress()).isTrue();

        while (analysis.progress().designs().isEmpty()) {
            analysis.step();
        }
        show(false);
        assertThat(showsProgress()).isFalse();
        show(true);
        assertThat(Screens.text(row)).contains("restart", "Simulated", "about 5 min");
    }

    @Test
    void aStoppedSimulationShowsNoProgress() {
        show(true);

        assertThat(Screens.text(row)).contains("Simulation stopped");
        assertThat(showsProgress()).isFalse();
    }

    private void show(boolean stopped) {
        row.show("Cluster", FailureOutcome.of(analysis.designs().getFirst(), FailedPart.HOST), stopped);
    }

    private boolean showsProgress() {
        return Screens.all(row, HtmlComponent.class).stream()
                .anyMatch(part -> part.isVisible() && part.getElement().getTag().equals("progress"));
    }
}
