package io.faultline.ui.workshop.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.ui.advisor.link.Founding;
import io.faultline.ui.flows.SimulatedBrowser;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

class LinkFlowStateTest extends FlowFixture {

    LinkFlowStateTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void goingBackToAStepKeepsLaterEdits() {
        SimulatedBrowser browser =
                goTo(awaitSimulation(advisor("case=host-failure", FlowStep.TODAY)), FlowStep.REQUIREMENTS);
        String earlier = browser.path();
        act(goTo(browser, FlowStep.OPTIONS), state -> state.edit(scenario -> scenario.withName("Lyon")));

        assertThat(state(browser.follow(earlier)).inputs().given().name()).isEqualTo("Lyon");
        assertThat(state(browser.follow("/advisor?case=host-failure")).inputs().given())
                .isEqualTo(Founding.HOST_FAILURE.scenario());
    }
}
