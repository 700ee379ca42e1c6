package io.faultline.ui.workshop.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.ui.advisor.link.Founding;
import io.faultline.ui.flows.SimulatedBrowser;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

class StoredFlowStateTest extends FlowFixture {

    StoredFlowStateTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void participantsFollowTheFacilitatorButNotTheReverse() {
        SimulatedBrowser facilitator = workshop(Founding.SITE_DISASTER.scenario(), FlowStep.OPTIONS);
        SimulatedBrowser ines = participant(facilitator, "Ines", FlowStep.OPTIONS);
        act(facilitator, state -> state.select(1));
        ines.await(() -> assertThat(state(ines).selectedIndex()).isEqualTo(1));

        act(ines, state -> state.select(0));
        assertThat(state(ines).selectedIndex()).isZero();
        awaitDesigns(facilitator.open(facilitator.path()));
        assertThat(state(facilitator).selectedIndex()).isEqualTo(1);

        act(facilitator, state -> state.selectFailure("site"));
        ines.await(() -> assertThat(state(ines).failure()).isEqualTo("site"));
        assertThat(state(ines).selectedIndex()).isEqualTo(1);
    }
}
