package io.faultline.ui.lab.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.SimTime;
import io.faultline.workbench.Seat;
import io.faultline.workbench.model.BenchView;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@NullMarked
class FastForwardTest {
    private final Seat seat = Seat.at("patch-a-host-without-downtime");

    @AfterEach
    void close() {
        seat.close();
    }

    @Test
    void aSleepEndsAndARunningClockGoesOn() {
        var _ = seat.attempt().start();
        var _ = seat.attempt().enter("Start-Sleep 600");
        seat.pass(Duration.ofSeconds(1));

        BenchView after = skip();

        assertThat(after.isScriptBusy()).isFalse();
        assertThat(after.now()).isBetween(SimTime.ofSeconds(600), SimTime.ofSeconds(602));
        assertThat(after.pace().running()).isTrue();
    }

    @Test
    void aMigrationEndsInOneSkipAndAPausedClockStaysPaused() {
        var _ = seat.attempt().answer("stand-still", "blink");
        var _ = seat.attempt().submit("Move-ClusterVirtualMachineRole SQL01 HV02 -Wait 0");
        var _ = seat.attempt().pause();
        assertThat(look().state().migrations()).hasSize(1);

        BenchView after = skip();

        assertThat(after.state().migrations()).isEmpty();
        assertThat(after.pace().running()).isFalse();
    }

    @Test
    void withoutACommandItStopsAtTheAnnouncedEventAndNotAtTheEndOfTheFailover() {
        var _ = seat.attempt().submit("Invoke-Fault -PowerLoss HV04");
        var _ = seat.attempt().pause();
        long announced = TimeBar.nextEvent(look()).orElseThrow().micros();

        BenchView after = skip();

        assertThat(after.now().micros()).isEqualTo(announced);
        assertThat(TimeBar.nextEvent(after)).isPresent();
    }

    private BenchView skip() {
        FastForward.run(seat.attempt(), () -> seat.pass(Duration.ofMillis(50)));
        return look();
    }

    private BenchView look() {
        return seat.attempt().look().resultNow();
    }
}
