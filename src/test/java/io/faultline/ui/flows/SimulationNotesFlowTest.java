package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// A visitor looks up what is simulated.
class SimulationNotesFlowTest extends BrowserlessFlow {
    SimulationNotesFlowTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void theNotesAreFilteredByStatusAndText() {
        SimulatedBrowser visitor = newBrowser().open("/ledger");
        visitor.press(visitor.texts(".counts button").stream()
                .filter(name -> name.contains("Not simulated"))
                .findFirst()
                .orElseThrow());
        assertThat(visitor.texts(".entry .st")).containsOnly("Not simulated");

        visitor.fill("Search the simulation notes", "preemption");
        assertThat(visitor.texts(".ledger .count")).singleElement().asString().matches("[1-9] of \\d+ notes");
    }
}
