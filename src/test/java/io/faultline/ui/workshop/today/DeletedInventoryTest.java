package io.faultline.ui.workshop.today;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkOwner;
import io.faultline.coordination.gate.WorkRequest;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.workshop.analysis.RunbookSimulations;
import io.faultline.planning.workshop.analysis.WorkshopDesigns;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.WorkshopServices;
import io.faultline.ui.workshop.flow.FlowFixture;
import io.faultline.ui.workshop.flow.FlowStep;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

/// What was calculated from an inventory leaves the server's memory with it.
@NullMarked
class DeletedInventoryTest extends FlowFixture {

    private static final Scenario NEEDS = Scenario.of("test", """
            format: faultline/scenario/1
            needs: { plannedHostMaintenance: yes }
            have: { sharedStorage: yes, witness: yes }
            """);

    @Autowired
    DeletedInventoryTest(ApplicationContext beans) {
        super(beans);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itsRunbookAndAnalysisAreDropped(boolean runbookIsOpen) {
        SimulatedBrowser browser = workshop(TestInventories.cluster(2, 2), FlowStep.TODAY);
        act(
                browser,
                state -> assertThat(state.change(context -> context.editScenario(_ -> NEEDS)))
                        .isEmpty());
        awaitText(goTo(browser, FlowStep.DECISION), " procedures");
        WorkshopServices services = state(browser).services();
        WorkshopDesigns designs = state(browser).designs().orElseThrow();
        if (!runbookIsOpen) {
            goTo(browser, FlowStep.TODAY);
        }
        assertThat(kept(services, designs)).containsExactly(true, true);

        act(
                browser,
                state -> assertThat(
                                state.change(context -> context.facilitation().deleteInventory(context.id())))
                        .isEmpty());
        goTo(browser, FlowStep.TODAY);
        assertThat(kept(services, designs)).containsExactly(false, false);
    }

    /// Returns whether the server still has the runbook, and whether it has the analysis.
    private static List<Boolean> kept(WorkshopServices services, WorkshopDesigns designs) {
        var job = designs.job().orElseThrow();
        Scenario scenario = designs.inputs().scenario();
        var runbook = services.runbooks()
                .subscribe(
                        WorkRequest.of(WorkKind.RUNBOOK, WorkOwner.SERVER),
                        scenario,
                        job.analysis().assessment().recommended(),
                        designs.limits(),
                        () -> {});
        boolean finished = runbook.state() instanceof RunbookSimulations.Finished;
        runbook.cancel();
        return List.of(
                finished,
                services.analyses()
                        .open(services.advisors().current(), scenario, (_, _) -> {})
                        .equals(job));
    }
}
