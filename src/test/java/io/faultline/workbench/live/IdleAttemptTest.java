package io.faultline.workbench.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.SimTime;
import io.faultline.workbench.Screen;
import io.faultline.workbench.TestBench;
import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Mark;
import io.faultline.workbench.model.Speed;
import io.faultline.workbench.model.Subscription;
import io.faultline.workbench.model.Task;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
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
    void anIdleAttemptRunsOnlyToBeShownOrStoredAndLosesNoTime() {
        assertThat(countTurnsInAMinute(true)).isLessThanOrEqualTo(20);
        assertThat(countTurnsInAMinute(false)).isGreaterThanOrEqualTo(55);
    }

    @Test
    void aSuspensionKeepsTheTimeThatHasPassedSinceTheLastTurn() {
        bench.pass(Duration.ofSeconds(2));
        setAccess(AttemptAccess.paused("Paused", Optional.empty()));
        bench.pass(Duration.ofSeconds(3));

        assertThat(screen.last().now().seconds()).isBetween(3.95, 4.05);
        assertThat(stored().at().seconds()).isBetween(3.95, 4.05);
    }

    @Test
    void theEndOfAnExamIsNoticedWithinASecond() {
        setAccess(AttemptAccess.until(Optional.of(bench.around.wall().instant().plusMillis(1_500))));
        bench.pass(Duration.ofMillis(1_400));
        screen.take();
        bench.pass(Duration.ofMillis(1_200));

        assertThat(screen.last().pace().running()).isFalse();
        assertThat(screen.last().now().seconds()).isLessThanOrEqualTo(3.5);
    }

    private void setAccess(AttemptAccess access) {
        bench.attempt(id).presence().gate().set(access);
        bench.attempt(id).stir();
    }

    @Test
    void anIdleMinuteIsShownSixTimesAboveAHundredOpenAttempts() {
        for (int open = 1; open <= 100; open++) {
            bench.attempt(bench.open(TestBench.TASK));
        }

        assertThat(countStoredTimes(60)).isBetween(6, 7);
        assertThat(screen.views).hasSizeBetween(6, 7);
    }

    /// An attempt whose owner is absent has to notice when to pause.
    private static int countTurnsInAMinute(boolean watchedByOwner) {
        try (TestBench counted = TestBench.inMemory()) {
            var turns = new AtomicInteger();
            Executor counting = turn -> {
                turns.incrementAndGet();
                turn.run();
            };
            counted.live(counting, () -> counted.nanos);
            AttemptId attempt = counted.open(TestBench.TASK);
            var page = new Screen();
            Subscription owner = counted.attempt(attempt).subscribe(true, page);
            if (!watchedByOwner) {
                counted.attempt(attempt).subscribe(false, page);
                owner.close();
            }
            turns.set(0);
            counted.pass(Duration.ofSeconds(59));
            int count = turns.get();
            var _ = counted.attempt(attempt).submit("Get-Date");
            counted.pass(Duration.ofMillis(50));
            assertThat(page.last().now().seconds()).isBetween(59.0, 59.1);
            return count;
        }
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
