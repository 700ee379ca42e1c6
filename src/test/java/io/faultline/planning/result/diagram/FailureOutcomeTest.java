package io.faultline.planning.result.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.diagram.DesignDiagram.Role;
import io.faultline.planning.result.diagram.DiagramState.Vms;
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
    void aPendingFailureClaimsNothing() {
        FailureOutcome host = FailureOutcome.of(CLUSTER, FailedPart.HOST);

        assertThat(host.source()).isEqualTo(Source.PENDING);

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
        assertThat(outcome.text()).startsWith("1 of 6 VMs restarts;");
    }

    @Test
    void vmsThatStayDownComeFirstAndHaveNoTime() {
        var down = new StoppedVm(
                "VM2", "", Location.NOWHERE, "", Optional.empty(), Optional.empty(), "No host has the memory.", false);
        FailureOutcome partly = hostFailure(restarted(Duration.ofMinutes(1)), down);

        assertThat(partly.failed()).isTrue();
        assertThat(partly.text()).isEqualTo("1 of 6 VMs stays down; 1 restarts");
        assertThat(partly.details()).contains("No host has the memory.");
        assertThat(new UntargetedRecovery(CLUSTER, impact(down)).rto()).isEmpty();
    }

    @Test
    void aFailureWithoutATargetHasItsSimulatedTimeRoundedUp() {
        var recovery = new UntargetedRecovery(CLUSTER, impact(restarted(Duration.ofMillis(398_200))));
        assertThat(recovery.rto().orElseThrow().value()).isEqualTo(Duration.ofSeconds(399));
        assertThat(recovery.rpo().orElseThrow().value()).isZero();
    }

    private static StoppedVm restarted(Duration downtime) {
        return new StoppedVm(
                "VM1", "", Location.PRIMARY_SITE, "HV02", Optional.of(downtime), Optional.of(Duration.ZERO), "", false);
    }

    private static FailureOutcome hostFailure(StoppedVm... stopped) {
        return FailureOutcome.of(CLUSTER.withImpacts(List.of(impact(stopped))), FailedPart.HOST);
    }

    private static FailureImpact impact(StoppedVm... stopped) {
        return new FailureImpact(
                new SingleFailure(Kind.HOST, "HV01"),
                6,
                List.of(stopped),
                false,
                Quorum.PRIMARY_SITE,
                Basis.SIMULATED,
                "");
    }
}
