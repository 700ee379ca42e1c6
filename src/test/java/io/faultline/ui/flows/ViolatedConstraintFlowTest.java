package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// The message about a violated constraint names Undo, and stays until Undo has removed the violation.
class ViolatedConstraintFlowTest extends BrowserlessFlow {
    private static final String MESSAGE = ".notices .error";

    ViolatedConstraintFlowTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void theMessageOutlastsTheUndoOfALaterCommand() {
        SimulatedBrowser learner = newLearner("Vic Violation").open("/?lab=patch-a-host-without-downtime&mode=guided");
        learner.await(() -> assertThat(learner.texts(".task")).isNotEmpty());
        learner.enterCommand(
                "Get-ClusterNode | ForEach-Object { Get-VM -ComputerName $_.Name } | Stop-VM -TurnOff -Force");
        learner.await(() ->
                assertThat(learner.texts(MESSAGE)).singleElement().asString().contains("Undo"));

        learner.enterCommand("Set-VMHost -ComputerName HV01 -MaximumVirtualMachineMigrations 4");
        learner.await(() -> assertThat(learner.text()).contains("MaximumVirtualMachineMigrations 4"));
        learner.press("Undo");
        learner.await(() -> assertThat(learner.text()).doesNotContain("MaximumVirtualMachineMigrations 4"));
        learner.await(() -> assertThat(learner.texts(MESSAGE)).hasSize(1));

        learner.press("Undo");
        learner.await(() -> assertThat(learner.texts(MESSAGE)).isEmpty());
    }

    @Test
    void undoSaysHowManyFinishedTasksItTookBack() {
        SimulatedBrowser learner =
                newLearner("Una Undo").open("/?lab=migrate-between-processor-generations&mode=guided");
        learner.await(() -> assertThat(learner.texts(".task")).isNotEmpty());
        learner.enterCommand("Move-ClusterVirtualMachineRole -Name APP01 -Node HV03 -MigrationType Live -Cluster CLU1");
        learner.await(() -> assertThat(learner.text()).contains("What happens when you live migrate it"));

        learner.press("Undo");

        learner.await(() -> assertThat(learner.text()).contains("Undo took back 1 finished task."));
    }
}
