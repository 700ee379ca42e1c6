package io.faultline.planning.result.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.diagram.DesignDiagram.Role;
import io.faultline.planning.result.diagram.DiagramState.Vms;
import io.faultline.planning.result.diagram.FailureFigures.Figure;
import io.faultline.planning.result.diagram.FailureOutcome.Source;
import io.faultline.planning.result.failure.FailureImpact;
import io.faultline.planning.result.failure.FailureImpact.Basis;
import io.faultline.planning.result.failure.FailureImpact.Location;
import io.faultline.planning.result.failure.FailureImpact.Quorum;
import io.faultline.planning.result.failure.FailureImpact.StoppedVm;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.SingleFailure.Kind;
import io.faultline.ui.advisor.AnswerFixture;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FailureOutcomeTest {

    private static final DesignResult CLUSTER = AssessmentSummary.of(
                    AnswerFixture.calculated(AnswerFixture.scenario("""
                            needs: { unplannedHostFailure: { rto: 10m } }
                            have: { hosts: 2, hostMemory: 256GB, vmCount: 6, vmMemory: 48GB, sharedStorage: yes, witness: yes }
                            """))
                            .analysis()
                            .designs())
            .designs()
            .getFirst()
            .withImpacts(List.of());

    @Test
    void aPendingFailureShowsOnlyWhatIsCalculated() {
        FailureOutcome host = FailureOutcome.of(CLUSTER, FailedPart.HOST);

        assertThat(host.source()).isEqualTo(Source.PENDING);
        assertThat(downtime(host).text()).isEqualTo("about 6 min");
        assertThat(FailureOutcome.of(CLUSTER, FailedPart.STORAGE).figures()).isEmpty();
        assertThat(DiagramState.of(CLUSTER, FailedPart.STORAGE).at(Role.PRIMARY))
                .isEqualTo(Vms.IDLE);
    }

    @Test
    void aDesignThatCannotBeSimulatedDoesNotLookUnaffected() {
        DesignResult design = CLUSTER.withImpacts(List.of(FailureImpact.unavailable(Kind.STORAGE, "Too many hosts.")));
        FailureOutcome outcome = FailureOutcome.of(design, FailedPart.STORAGE);

        assertThat(outcome.text()).isEqualTo("Not simulated");
        assertThat(outcome.details()).containsExactly("Too many hosts.");
        assertThat(DiagramState.of(design, FailedPart.STORAGE).at(Role.PRIMARY)).isEqualTo(Vms.IDLE);
    }

    @Test
    void aMissingPartIsNotPending() {
        assertThat(FailureOutcome.of(CLUSTER, FailedPart.WAN_LINK).source()).isEqualTo(Source.NONE);
        assertThat(DiagramState.of(CLUSTER, FailedPart.WAN_LINK).at(Role.PRIMARY))
                .isEqualTo(Vms.RUNNING);
    }

    @Test
    void anOutageWithinItsTargetIsStillAnOutage() {
        FailureOutcome outcome = hostFailure(restarted(Duration.ofMinutes(1)));

        assertThat(outcome.failed()).isFalse();
        assertThat(outcome.text()).isEqualTo("1 of 6 VMs restarts");
        assertThat(downtime(outcome).text())
                .as("the calculation is worse than this run")
                .isEqualTo("about 6 min");
        assertThat(hostFailure(restarted(Duration.ofMinutes(10))).failed()).isFalse();
        assertThat(hostFailure(restarted(Duration.ofSeconds(601))).failed()).isTrue();
    }

    @Test
    void vmsThatStayDownComeFirstAndHaveNoTime() {
        var down = new StoppedVm(
                "VM2", "", Location.NOWHERE, "", Optional.empty(), Optional.empty(), "No host has the memory.", false);
        FailureOutcome partly = hostFailure(restarted(Duration.ofMinutes(1)), down);

        assertThat(partly.failed()).isTrue();
        assertThat(partly.text()).isEqualTo("1 of 6 VMs stays down; 1 restarts");
        assertThat(partly.details()).contains("No host has the memory.");
        assertThat(downtime(hostFailure(down)).text()).isEqualTo("Until repair");
    }

    @Test
    void aRunThatIsWorseThanTheCalculationDecides() {

        assertThat(downtime(hostFailure(restarted(Duration.ofMillis(398_200)))).text())
                .isEqualTo("about 7 min");
        assertThat(downtime(hostFailure(restarted(Duration.ofMillis(3_620_100))))
                        .text())
                .isEqualTo("about 65 min");
    }

    private static Figure downtime(FailureOutcome outcome) {
        return outcome.figures().orElseThrow().downtime();
    }

    private static StoppedVm restarted(Duration downtime) {
        return new StoppedVm(
                "VM1", "", Location.PRIMARY_SITE, "HV02", Optional.of(downtime), Optional.of(Duration.ZERO), "", false);
    }

    private static FailureOutcome hostFailure(StoppedVm... stopped) {
        var impact = new FailureImpact(
                new SingleFailure(Kind.HOST, "HV01"),
                6,
                List.of(stopped),
                false,
                Quorum.PRIMARY_SITE,
                Basis.SIMULATED,
                "");
        return FailureOutcome.of(CLUSTER.withImpacts(List.of(impact)), FailedPart.HOST);
    }
}
