package io.faultline.workbench.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.SimTime;
import io.faultline.rehearsal.guidance.NotableTimers;
import io.faultline.workbench.Screen;
import io.faultline.workbench.TestBench;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Notice;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.model.Speed;
import io.faultline.workbench.model.Subscription;
import io.faultline.workbench.model.Task;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Wall time and virtual time.
class TimeTest {
    private final TestBench bench = TestBench.inMemory();
    private final AttemptId id = bench.open(TestBench.TASK);
    private final Screen screen = new Screen();

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void aMinuteAtSixtyTimesIsAnHour() {
        bench.attempt(id).subscribe(true, screen);
        bench.attempt(id).change(pace -> pace.at(Speed.X60));
        bench.pass(Duration.ofMinutes(1));
        bench.attempt(id).change(Pace::paused);
        bench.pass(Duration.ofSeconds(1));
        assertThat(screen.last().now()).isEqualTo(SimTime.ofSeconds(3_600));
    }

    @Test
    void whatIsDueFromTheBeginningComesOnABenchToo() {
        AttemptId shipped = bench.open(new Task.FreeBench("second-site"));
        bench.attempt(shipped).subscribe(true, screen);
        bench.attempt(shipped).change(pace -> pace.at(Speed.X60));
        bench.pass(Duration.ofSeconds(10));
        assertThat(screen.last().state().replicas().get(1).log().arrived().seconds())
                .isGreaterThanOrEqualTo(300);
    }

    @Test
    void nobodyWatchingForAMinuteStopsTheClockAndTheViewSaysSo() {
        Subscription subscription = bench.attempt(id).subscribe(true, screen);
        bench.pass(Duration.ofSeconds(10));
        subscription.close();
        bench.pass(Duration.ofMinutes(5));
        Screen again = new Screen();
        bench.attempt(id).subscribe(true, again);
        assertThat(again.last().pace().running()).isFalse();
        assertThat(again.last().now().seconds()).isBetween(69.0, 72.0);
        assertThat(again.last().notices()).singleElement().satisfies(notice -> {
            assertThat(notice.kind()).isEqualTo(Notice.Kind.PAUSED_UNWATCHED);
            assertThat(notice.text()).contains("not open in a browser");
        });
        bench.attempt(id).change(Pace::started);
        bench.pass(Duration.ofSeconds(1));
        assertThat(again.last().notices()).isEmpty();
    }

    @Test
    void aFastClockStopsSoonAfterTheOwnerLeaves() {
        Subscription subscription = bench.attempt(id).subscribe(true, screen);
        bench.attempt(id).change(pace -> pace.at(Speed.X60));
        subscription.close();
        bench.pass(Duration.ofMinutes(5));

        bench.attempt(id).subscribe(true, screen);

        assertThat(screen.last().now().seconds()).isBetween(300.0, 420.0);
    }

    @Test
    void anInstructorWhoLooksInDoesNotKeepTheClockGoing() {
        Subscription subscription = bench.attempt(id).subscribe(true, screen);
        bench.attempt(id).subscribe(false, new Screen());
        subscription.close();
        bench.pass(Duration.ofMinutes(5));
        bench.attempt(id).subscribe(true, screen);
        assertThat(screen.last().now().seconds()).isLessThan(62);
    }

    @Test
    void aStepStopsTheClockAtTheNextEvent() {
        bench.attempt(id).subscribe(true, screen);
        bench.attempt(id).submit("Invoke-Fault -PowerLoss HV02");
        bench.pass(Duration.ofSeconds(1));
        screen.take();
        bench.attempt(id).step();
        bench.pass(Duration.ofSeconds(1));
        assertThat(screen.last().pace().running()).isFalse();
        assertThat(screen.last().now().seconds()).isBetween(19.0, 21.0);
        assertThat(screen.views.stream().mapToInt(v -> v.newEvents().size()).sum())
                .isPositive();
    }

    @Test
    void aLineWithWaitStartsTheClockAndComesBackWhenItIsDone() {
        bench.attempt(id).subscribe(true, screen);
        bench.attempt(id).change(Pace::paused);
        bench.attempt(id).submit("Move-ClusterVirtualMachineRole SQL01 HV02 -Wait 600");
        bench.pass(Duration.ofSeconds(1));
        assertThat(screen.last().pace().running()).isTrue();
        assertThat(screen.last().notices()).extracting(Notice::kind).containsExactly(Notice.Kind.WAITING);
        bench.pass(Duration.ofMinutes(2));
        assertThat(screen.last().notices()).isEmpty();
        assertThat(screen.last().state().migrations().isEmpty()).isTrue();
    }

    @Test
    void aStepWhereNothingIsDueSaysSoAndMovesNothing() {
        bench.attempt(id).subscribe(true, screen);
        bench.attempt(id).step();
        bench.pass(Duration.ofSeconds(1));
        assertThat(screen.last().now()).isEqualTo(SimTime.ZERO);
        assertThat(screen.last().notices()).extracting(Notice::kind).containsExactly(Notice.Kind.NOTHING_DUE);
    }

    @Test
    void aStepWakesASleepingScriptWhenNoEventIsDue() {
        bench.attempt(id).subscribe(true, screen);
        bench.attempt(id).submit("Start-Sleep 30; Start-Sleep 40");

        assertThat(step()).isEqualTo(30);
        assertThat(screen.last().notices()).extracting(Notice::kind).containsExactly(Notice.Kind.WAITING);
        assertThat(step()).isEqualTo(70);
        assertThat(screen.last().notices()).isEmpty();
        assertThat(screen.last().pace().running()).isFalse();
    }

    @Test
    void aStepStopsAtTheEarlierOfTheNextEventAndTheEndOfASleep() {
        bench.attempt(id).subscribe(true, screen);
        bench.attempt(id).submit("Invoke-Fault -PowerLoss HV02");
        bench.attempt(id).submit("Start-Sleep 3; Start-Sleep 600");

        assertThat(step()).isEqualTo(3);
        assertThat(step()).isBetween(19.0, 21.0);
    }

    /// Steps once and returns the simulated time in seconds.
    private double step() {
        var stepped = bench.attempt(id).step();
        bench.pass(Duration.ofSeconds(1));
        assertThat(stepped).isCompleted();
        return screen.last().now().seconds();
    }

    @Test
    void aMachineThatSleptDoesNotLeapAhead() {
        bench.attempt(id).subscribe(true, screen);
        bench.pass(Duration.ofSeconds(1));
        bench.nanos += Duration.ofHours(8).toNanos();
        bench.pass(Duration.ofSeconds(1));
        assertThat(screen.last().now().seconds()).isLessThan(5);
    }

    @Test
    void anHourLeavesSixtyMarksAndNotThousands() {
        bench.attempt(id).subscribe(true, screen);
        bench.pass(Duration.ofHours(1));
        assertThat(bench.sql.queryForObject("select count(*) from attempt_mark", Integer.class))
                .isBetween(59, 62);
    }

    @Test
    void aStepPassesReplicationCyclesOnlyOnTheWayToAnAnnouncedEvent() {
        var attempt = bench.attempt(bench.open(new Task.FreeBench("second-site")));
        attempt.subscribe(true, screen);
        attempt.step();
        bench.pass(Duration.ofSeconds(1));
        assertThat(screen.last().now().seconds()).isLessThanOrEqualTo(300);

        attempt.submit("New-VHD D:\\NEW01.vhdx -SizeBytes 20GB -Fixed -ComputerName HV01");
        attempt.submit("New-VM NEW01 -ComputerName HV01 -VHDPath D:\\NEW01.vhdx");
        attempt.submit("Enable-VMReplication NEW01 HV02 80 Kerberos -ComputerName HV01");
        attempt.submit("Start-VMInitialReplication NEW01 -ComputerName HV01");
        attempt.step();
        bench.pass(Duration.ofSeconds(1));

        assertThat(screen.last().now().seconds()).isGreaterThan(900);
        assertThat(NotableTimers.first(screen.last().pending())).isEmpty();
    }

    @Test
    void aReloadKeepsTheTimeOfArrivalButABreakDoesNot() {
        var attempt = bench.attempt(id);
        Subscription page = attempt.subscribe(true, screen);
        var arrival = attempt.presence().ownerSince().orElseThrow();
        page.close();
        bench.pass(Duration.ofSeconds(5));
        page = attempt.subscribe(true, screen);
        assertThat(attempt.presence().ownerSince()).contains(arrival);

        page.close();
        bench.pass(Duration.ofSeconds(31));
        attempt.subscribe(true, screen);
        assertThat(attempt.presence().ownerSince().orElseThrow()).isAfter(arrival);
    }
}
