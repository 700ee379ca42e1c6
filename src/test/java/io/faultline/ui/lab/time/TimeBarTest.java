package io.faultline.ui.lab.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.SimTime;
import io.faultline.lab.view.UserOutages;
import io.faultline.testing.Fabrics;
import io.faultline.testing.Story;
import io.faultline.testing.VmPlan;
import io.faultline.ui.lab.pane.Glances;
import io.faultline.workbench.Screen;
import io.faultline.workbench.TestBench;
import io.faultline.workbench.model.BenchView;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TimeBarTest {
    @Test
    void stepIsEnabledUntilASleepingScriptEnds() {
        try (TestBench bench = TestBench.inMemory()) {
            var attempt = bench.attempt(bench.open(TestBench.TASK));
            var screen = new Screen();
            attempt.subscribe(true, screen);
            var submitted = attempt.submit("Start-Sleep 30");
            bench.pass(Duration.ofSeconds(1));
            assertThat(submitted).isCompleted();
            assertThat(TimeBar.nextEvent(screen.last())).isEmpty();
            assertThat(TimeBar.stepTime(screen.last())).isPresent();

            bench.pass(Duration.ofSeconds(31));
            assertThat(TimeBar.stepTime(screen.last())).isEmpty();
        }
    }

    @Test
    void aPendingLabFaultIsAnnouncedSoThatStepIsEnabled() {
        BenchView idle =
                Glances.view(Story.of(Fabrics.cluster(2, VmPlan.vm("SQL01").on("HV01"))));
        assertThat(TimeBar.nextEvent(idle)).isEmpty();

        BenchView waiting = new BenchView(
                idle.attempt(),
                idle.seq(),
                idle.full(),
                idle.now(),
                idle.pace(),
                idle.state(),
                idle.newEvents(),
                idle.pending(),
                Optional.of(SimTime.ofSeconds(90)),
                idle.flows(),
                idle.speeds(),
                idle.sheet(),
                idle.notices(),
                idle.newCommands(),
                idle.newConsole(),
                UserOutages.NONE);
        assertThat(TimeBar.nextEvent(waiting))
                .contains(new TimeBar.NextEvent("the next change in this lab", 90_000_000L));
    }
}
