package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// The Replica view does not answer the question of how much data a failover would lose.
@NullMarked
class ReplicaPredictionFlowTest extends BrowserlessFlow {
    private static final String LOSS = "Determine how much data is lost if you fail over now.";

    ReplicaPredictionFlowTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void theViewIsClosedOnlyWhileThePredictionIsOpen() {
        SimulatedBrowser learner = newLearner("Rea Replica").open("/?lab=the-site-is-gone&mode=guided");
        learner.await(() -> assertThat(learner.texts("replica-grounds")).hasSize(1));
        assertThat(learner.texts(".replica-withheld")).isEmpty();

        while (!position(learner).equals(List.of(LOSS))) {
            skipOrContinue(learner);
        }
        learner.press("Replica");
        learner.await(() -> assertThat(learner.texts(".replica-withheld")).hasSize(1));
        assertThat(learner.texts("replica-grounds")).isEmpty();

        skipOrContinue(learner);
        learner.await(() -> assertThat(learner.texts("replica-grounds")).hasSize(1));
        assertThat(learner.texts(".replica-withheld")).isEmpty();
    }

    @Test
    void theViewIsClosedUntilTheLearnerHasMeasuredTheDataLoss() {
        SimulatedBrowser learner = newLearner("Mia Measure").open("/?lab=recover-at-a-second-site&mode=guided");
        learner.await(() -> assertThat(position(learner)).isNotEmpty());
        learner.enterCommand("Set-VMReplicationServer -ComputerName HV11 -ReplicationEnabled $true"
                + " -AllowedAuthenticationType Kerberos -ReplicationAllowedFromAnyServer $true"
                + " -DefaultStorageLocation D:\\Replicas;"
                + " Enable-NetFirewallRule -CimSession HV11 -DisplayName 'Hyper-V Replica*';"
                + " Enable-VMReplication ERP01 HV11.contoso.com 80 Kerberos -ComputerName HV01");
        learner.await(() -> assertThat(learner.texts("fabric-map").getFirst()).contains("ERP01@HV11"));
        while (!position(learner).equals(List.of("Measure the data loss."))) {
            skipOrContinue(learner);
        }
        learner.press("Replica");
        learner.await(() -> assertThat(learner.texts(".replica-withheld")).hasSize(1));
        assertThat(learner.texts("replica-grounds")).isEmpty();

        skipOrContinue(learner);
        learner.await(() -> assertThat(learner.texts(".replica-withheld")).isEmpty());
    }

    private static void skipOrContinue(SimulatedBrowser learner) {
        List<String> before = position(learner);
        if (!learner.texts(".step-wait").isEmpty()) {
            learner.press("Skip open tasks and start this step");
        } else if (!learner.texts(".now").isEmpty()) {
            learner.press("Skip this task: " + learner.texts(".now .task-words").getFirst());
            if (learner.text().contains("You cannot answer a skipped question later.")) {
                learner.press("Skip question");
            }
        } else {
            learner.press(learner.texts(".go-on").getFirst());
        }
        learner.await(() -> assertThat(position(learner)).isNotEmpty().isNotEqualTo(before));
    }

    private static List<String> position(SimulatedBrowser learner) {
        return Stream.of(".step-wait", ".now .task-words", ".go-on")
                .map(learner::texts)
                .filter(texts -> !texts.isEmpty())
                .findFirst()
                .orElse(List.of());
    }
}
