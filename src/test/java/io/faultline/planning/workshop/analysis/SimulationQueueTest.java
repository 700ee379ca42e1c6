package io.faultline.planning.workshop.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.coordination.gate.TestGates;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkLimits;
import io.faultline.coordination.gate.WorkRequest;
import io.faultline.planning.workshop.analysis.SimulationQueue.Status;
import io.faultline.planning.workshop.analysis.SimulationQueue.Subscription;
import io.faultline.ui.advisor.AnswerFixture;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class SimulationQueueTest {
    private final AnswerFixture fixture = new AnswerFixture();

    @Test
    void fiftyPagesOfOneScenarioShareOneSimulation() {
        AnswerFixture alone = new AnswerFixture();
        alone.open(scenario(0)).subscribe(request("visitor"), CardFocus.RECOMMENDED, () -> {});
        int stepsForOnePage = alone.runOldest();

        Set<Integer> notified = new HashSet<>();
        List<Subscription<CardFocus>> pages = IntStream.range(0, 50)
                .mapToObj(page -> fixture.open(scenario(0))
                        .subscribe(request("visitor " + page), CardFocus.RECOMMENDED, () -> notified.add(page)))
                .toList();

        assertThat(pages).extracting(Subscription::status).containsOnly(Status.RUNNING);
        assertThat(fixture.running()).isOne();
        assertThat(fixture.runOldest()).isEqualTo(stepsForOnePage);
        assertThat(pages).extracting(Subscription::status).containsOnly(Status.FINISHED);
        assertThat(notified).hasSize(50);
        assertThat(subscribe(0, "latecomer").status()).isEqualTo(Status.FINISHED);
        assertThat(fixture.running()).isZero();
    }

    @Test
    void aPageThatThrowsDoesNotKeepItsSlot() {
        ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger(SimulationQueue.class))
                .setLevel(ch.qos.logback.classic.Level.OFF);
        Subscription<CardFocus> page = fixture.open(scenario(0))
                .subscribe(request("visitor"), CardFocus.RECOMMENDED, () -> {
                    throw new AssertionError("planted");
                });
        fixture.runOldest();
        assertThat(page.status()).isEqualTo(Status.FINISHED);
        assertThat(fixture.running()).isZero();
    }

    @Test
    void differentScenariosWaitInOrder() {
        occupyAllSlots();
        Subscription<CardFocus> first = subscribe(10, "Ada");
        Subscription<CardFocus> second = subscribe(11, "Grace");
        assertThat(List.of(first, second)).extracting(Subscription::status).containsOnly(Status.WAITING);
        assertThat(List.of(first, second)).extracting(Subscription::position).containsExactly(0, 1);

        fixture.runOldest();

        assertThat(List.of(first, second))
                .extracting(Subscription::status)
                .containsExactly(Status.RUNNING, Status.WAITING);
        assertThat(second.position()).isZero();
        assertThat(fixture.running()).isEqualTo(3);
    }

    @Test
    void aVisitorHasALimitThatDoesNotAffectOthers() {
        IntStream.range(0, 3).forEach(number -> subscribe(number, "Ada"));

        assertThat(subscribe(10, "Ada").status()).isEqualTo(Status.SERVER_BUSY);
        assertThat(subscribe(0, "Ada").status()).as("joining costs nothing").isEqualTo(Status.RUNNING);
        assertThat(subscribe(11, "Grace").status()).isIn(Status.WAITING, Status.RUNNING);
        fixture.runOldest();
        assertThat(subscribe(10, "Ada").status()).isIn(Status.WAITING, Status.RUNNING);
    }

    @Test
    void aScenarioLeavesTheQueueWithItsLastPage() {
        occupyAllSlots();
        Subscription<CardFocus> leaving = subscribe(10, "Ada");
        Subscription<CardFocus> staying = subscribe(11, "Grace");

        leaving.cancel();

        assertThat(staying.position()).isZero();
    }

    @Test
    void aSimulationPausesWithoutPagesAndResumes() {
        subscribe(0, "Ada").cancel();
        assertThat(fixture.runOldest()).isOne();
        assertThat(fixture.open(scenario(0)).analysis().isFinished()).isFalse();

        Subscription<CardFocus> again = subscribe(0, "Ada");
        fixture.runOldest();
        assertThat(again.status()).isEqualTo(Status.FINISHED);
    }

    @Test
    void aGateThatRefusesIsReportedAsBusy() {
        ScenarioAnalyses queue = new ScenarioAnalyses(
                new SimulationQueue(new WorkGate().withLimits(WorkKind.DESIGN_SIMULATION, WorkLimits.of(0, 0, 3))));
        assertThat(queue.open(Advisor.shipped(), scenario(0), CalculationProgress.NONE)
                        .subscribe(request("Ada"), CardFocus.RECOMMENDED, () -> {})
                        .status())
                .isEqualTo(Status.SERVER_BUSY);
    }

    private void occupyAllSlots() {
        IntStream.range(0, 3).forEach(number -> subscribe(number, "visitor " + number));
    }

    private Subscription<CardFocus> subscribe(int number, String visitor) {
        return fixture.open(scenario(number)).subscribe(request(visitor), CardFocus.RECOMMENDED, () -> {});
    }

    private static Scenario scenario(int number) {
        return AnswerFixture.scenario("needs: { storageMoveWithoutDowntime: yes }\nhave: { secondVolume: yes, vmCount: "
                + (number + 1) + " }");
    }

    private static WorkRequest request(String visitor) {
        return TestGates.request(WorkKind.DESIGN_SIMULATION, visitor);
    }
}
