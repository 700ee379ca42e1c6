package io.faultline.ui.workshop;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.server.VaadinService;
import com.vaadin.flow.server.VaadinSession;
import io.faultline.coordination.gate.LoadSignal;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.coordination.gate.TestGates;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.testing.Screens;
import io.faultline.ui.advisor.AnswerFixture;
import io.faultline.ui.advisor.simulation.CalculationStatus;
import io.faultline.ui.work.BusyRetry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

@ViewPackages(classes = Screens.class)
class CalculationStatusTest extends BrowserlessTest {

    @Test
    void refusedWorkIsRepeatedUntilItIsCancelled() {
        Deque<Runnable> work = new ArrayDeque<>();
        WorkGate gate = TestGates.overload(TestGates.executing(work::add));
        var status = new CalculationStatus("assessment", () -> gate);
        UI.getCurrent().add(status);
        status.start(_ -> "Result", status::add);
        retry();
        assertThat(Screens.text(status)).contains(ServerBusyException.MESSAGE).doesNotContain("Result");

        AnswerFixture.press(status, "Cancel assessment");
        gate.setLoadSignal(LoadSignal.IDLE);
        retry();
        assertThat(work).isEmpty();

        TestGates.overload(gate);
        AnswerFixture.press(status, "Restart assessment");
        gate.setLoadSignal(LoadSignal.IDLE);
        retry();
        assertThat(work).hasSize(1);
        assertThat(Screens.text(status)).contains("is running");
    }

    private static void retry() {
        BusyRetry.runPending(UI.getCurrent());
        VaadinService.getCurrent().runPendingAccessTasks(VaadinSession.getCurrent());
    }

    @Test
    void cancelStopsTheWorkAndRestartRepeatsIt() {
        Deque<Runnable> work = new ArrayDeque<>();
        var status = new CalculationStatus("assessment", () -> TestGates.executing(work::add));
        var steps = new AtomicInteger();
        UI.getCurrent().add(status);
        status.start(
                progress -> {
                    for (int step = 0; step < 10; step++) {
                        progress.report(step, 10);
                        if (steps.incrementAndGet() == 3) {
                            AnswerFixture.press(status, "Cancel assessment");
                        }
                    }
                    return "done";
                },
                _ -> {});

        work.remove().run();
        assertThat(steps).hasValue(3);
        assertThat(Screens.text(status)).contains("The assessment was cancelled.");

        AnswerFixture.press(status, "Restart assessment");
        assertThat(Screens.text(status)).contains("is running");
        work.remove().run();
        assertThat(steps).hasValue(13);
    }
}
