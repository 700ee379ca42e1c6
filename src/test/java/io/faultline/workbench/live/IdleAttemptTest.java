package io.faultline.workbench.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.SimTime;
import io.faultline.workbench.Screen;
import io.faultline.workbench.TestBench;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Mark;
import io.faultline.workbench.model.Speed;
import io.faultline.workbench.model.Task;
import java.time.Duration;
import java.util.HashSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// How often a running attempt is stored and shown.
class IdleAttemptTest {
    private final TestBench bench = TestBench.inMemory();
    private final AttemptId id = bench.open(new Task.FreeBench("four-nodes-san"));
    private final Screen screen = new Screen();

    @BeforeEach
    void openPage() {
        bench.attempt(id).subscribe(true, screen);
        bench.pass(Duration.ofSeconds(2));
        screen.take();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void anIdleMinuteIsStoredSixTimesAndShownTwelveTimes() {
        assertThat(countStoredTimes(60)).isBetween(6, 7);
        assertThat(screen.views).hasSizeBetween(11, 13);
    }

    @Test
    void aFastClockIsStoredAndShownEverySecond() {
        var _ = bench.attempt(id).change(pace -> pace.at(Speed.X60));

        assertThat(countStoredTimes(20)).isGreaterThanOrEqualTo(19);
        assertThat(screen.views).hasSizeGreaterThanOrEqualTo(19);
    }

    @Test
    void everyEventThatWasShownIsStoredWithinASecond() {
        var _ = bench.attempt(id).submit("Invoke-Fault -PowerLoss HV02");
        long shown = 0;
        for (int i = 0; i < 300; i++) {
            bench.pass(Duration.ofMillis(1_200));
            assertThat(stored().events()).isGreaterThanOrEqualTo(shown);
            shown = screen.views.stream()
                    .flatMap(view -> view.newEvents().stream())
                    .mapToLong(event -> event.seq())
                    .max()
                    .orElse(0);
        }
        assertThat(shown).isGreaterThan(10);
    }

    @Test
    void theTimeOfAQueryIsStored() {
        bench.pass(Duration.ofSeconds(3));
        var _ = bench.attempt(id).submit("Get-Date");
        bench.pass(Duration.ofMillis(1_200));

        assertThat(stored().at().seconds()).isGreaterThanOrEqualTo(5);
    }

    @Test
    void theTimeAtWhichAScriptPrintsAfterASleepIsStored() {
        var _ = bench.attempt(id).submit("Start-Sleep 5; Get-Date");
        bench.pass(Duration.ofMillis(6_300));

        assertThat(stored().at().seconds()).isGreaterThanOrEqualTo(7);
    }

    private int countStoredTimes(int seconds) {
        var times = new HashSet<SimTime>();
        for (int i = 0; i < seconds; i++) {
            bench.pass(Duration.ofSeconds(1));
            times.add(stored().at());
        }
        return times.size();
    }

    private Mark stored() {
        return bench.around.lines().lastMark(id).orElseThrow();
    }
}
