package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.CommandLine;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.Opening;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.model.Purpose;
import io.faultline.workbench.model.Subscription;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Only what has changed, only to who watches, at most four a second.
class PublishingTest {
    private final TestBench bench = TestBench.inMemory();
    private final AttemptId id = bench.open(TestBench.TASK);
    private final Screen screen = new Screen();

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void theFirstViewIsFullAndComesAtOnceAndAlone() {
        bench.attempt(id).subscribe(true, screen);
        assertThat(screen.views).hasSize(1);
        assertThat(screen.last().full()).isTrue();
        assertThat(screen.last().state().vms()).isNotEmpty();
        bench.pass(Duration.ofSeconds(6));
        assertThat(screen.last().full()).isFalse();
    }

    @Test
    void aFabricInWhichNothingMovesIsToldEveryFiveSeconds() {
        bench.attempt(id).subscribe(true, screen);
        bench.pass(Duration.ofSeconds(10));
        screen.take();
        bench.pass(Duration.ofSeconds(50));
        assertThat(screen.take()).isBetween(9, 11);
    }

    @Test
    void aCommandAndItsEffectComeInOneView() {
        bench.attempt(id).subscribe(true, screen);
        screen.take();

        var _ = bench.attempt(id).submit("Stop-VM -Name WEB01 -TurnOff");
        bench.pass(Duration.ofMillis(100));

        assertThat(screen.views).hasSize(1);
        assertThat(screen.last().newEvents()).isNotEmpty();
        assertThat(screen.last().newConsole())
                .extracting(ConsoleEntry::typed)
                .containsExactly("Stop-VM -Name WEB01 -TurnOff");
    }

    @Test
    void aSlowCommitHoldsBackOnlyTheConsoleEntryAfterAQuarterOfASecond() {
        bench.attempt(id).subscribe(true, screen);
        screen.take();
        bench.commits = false;

        var _ = bench.attempt(id).submit("Stop-VM -Name WEB01 -TurnOff");
        bench.pass(Duration.ofMillis(200));
        assertThat(screen.views).isEmpty();
        bench.pass(Duration.ofMillis(50));

        assertThat(screen.last().newEvents()).isNotEmpty();
        assertThat(screen.last().newConsole()).isEmpty();
    }

    @Test
    void whileSomethingMovesThereAreThreeOrFourASecondAndNeverMore() {
        bench.attempt(id).subscribe(true, screen);
        bench.attempt(id).submit("Move-ClusterVirtualMachineRole -Name SQL01 -Node HV02 -MigrationType Live");
        bench.pass(Duration.ofSeconds(10));
        screen.take();
        for (int second = 0; second < 5; second++) {
            bench.pass(Duration.ofSeconds(1));
            assertThat(screen.take()).isBetween(3, 4);
        }
    }

    @Test
    void progressIsSentOnceASecondAboveAHundredOpenAttempts() {
        bench.attempt(id).subscribe(true, screen);
        for (int open = 1; open < 100; open++) {
            bench.attempt(bench.open(TestBench.TASK));
        }
        bench.attempt(id).submit("Move-ClusterVirtualMachineRole -Name SQL01 -Node HV02 -MigrationType Live");
        bench.pass(Duration.ofSeconds(4));
        screen.take();
        bench.pass(Duration.ofSeconds(3));
        assertThat(screen.take()).isBetween(9, 12);

        bench.attempt(bench.open(TestBench.TASK));
        bench.pass(Duration.ofSeconds(2));
        screen.take();
        bench.pass(Duration.ofSeconds(4));
        assertThat(screen.take()).isEqualTo(4);
    }

    @Test
    void whatTheLearnerDoesIsShownWithoutWaitingForASlot() {
        bench.attempt(id).subscribe(true, screen);
        bench.pass(Duration.ofSeconds(10));
        screen.take();
        bench.attempt(id).submit("Stop-VM -Name WEB01");
        bench.commit();
        assertThat(screen.last().newEvents()).isNotEmpty();
    }

    @Test
    void aPausedFabricIsToldOnlyWhenSomethingChanges() {
        bench.attempt(id).subscribe(true, screen);
        bench.attempt(id).change(Pace::paused);
        bench.pass(Duration.ofSeconds(10));
        screen.take();
        bench.pass(Duration.ofSeconds(10));
        assertThat(screen.take()).isZero();
        bench.attempt(id).submit("Get-VM");
        bench.pass(Duration.ofSeconds(1));
        assertThat(screen.take()).isPositive();
    }

    @Test
    void whenTicksComeLateEverybodyIsToldOnceASecond() {
        bench.attempt(id).subscribe(true, screen);
        bench.attempt(id).submit("Move-ClusterVirtualMachineRole -Name SQL01 -Node HV02 -MigrationType Live");
        bench.pass(Duration.ofSeconds(5));
        bench.around.overload().waited(bench.nanos, bench.nanos + 200_000_000L);
        screen.take();
        bench.pass(Duration.ofSeconds(4));
        assertThat(screen.take()).isBetween(3, 5);
    }

    /// The console shows a line once it is in the journal, which is one view more.
    @Test
    void whenTicksComeLateAnAnswerIsShownAtOnceAllTheSame() {
        bench.attempt(id).subscribe(true, screen);
        bench.pass(Duration.ofSeconds(5));
        bench.around.overload().waited(bench.nanos, bench.nanos + 200_000_000L);
        for (int line = 1; line <= 6; line++) {
            screen.take();
            bench.attempt(id).submit("Get-VM");
            bench.commit();
            assertThat(screen.last().newConsole())
                    .extracting(ConsoleEntry::number)
                    .containsExactly((long) line);
        }
    }

    @Test
    void attemptsDoNotAllPushAtOnce() {
        Screen other = new Screen();
        bench.attempt(id).subscribe(true, screen);
        bench.attempt(bench.open(TestBench.TASK)).subscribe(true, other);
        bench.pass(Duration.ofSeconds(10));
        screen.take();
        other.take();
        int together = 0;
        for (int tick = 0; tick < 200; tick++) {
            bench.pass(Duration.ofMillis(50));
            together += screen.take() > 0 & other.take() > 0 ? 1 : 0;
        }
        assertThat(together).isZero();
    }

    @Test
    void whoeverHasLeftIsToldNothing() {
        Subscription subscription = bench.attempt(id).subscribe(true, screen);
        subscription.close();
        subscription.close();
        screen.take();
        bench.pass(Duration.ofSeconds(5));
        assertThat(screen.take()).isZero();
    }

    @Test
    void eventsAndCommandsComeOnceEachInOrder() {
        bench.attempt(id).subscribe(true, screen);
        for (String line :
                new String[] {"Stop-VM -Name WEB01", "Start-VM -Name WEB01", "Invoke-Fault -PowerLoss HV01"}) {
            bench.attempt(id).submit(line);
            bench.pass(Duration.ofSeconds(20));
        }
        var events = screen.events();
        for (int i = 0; i < events.size(); i++) {
            assertThat(events.get(i).seq()).isEqualTo(i + 1);
        }
        assertThat(screen.views.stream()
                        .flatMap(view -> view.newCommands().stream())
                        .map(CommandLine::number))
                .containsExactly(1, 2, 3);
        assertThat(screen.views.stream()
                        .flatMap(view -> view.newConsole().stream())
                        .map(ConsoleEntry::number))
                .containsExactly(1L, 2L, 3L);
    }

    @Test
    void toLookIsNotToWatch() {
        bench.pass(Duration.ofSeconds(5));
        Opening opening = bench.attempt(id).opening();
        Attempt attempt = new Attempt(
                bench.attempts,
                opening,
                Optional.of(bench.attempt(id).beginning()),
                Optional.empty(),
                Optional.empty(),
                Purpose.PRACTICE);
        assertThat(attempt.look().join()).satisfies(view -> {
            assertThat(view.full()).isTrue();
            assertThat(view.state().vms()).isNotEmpty();
        });
        bench.pass(Duration.ofSeconds(5));
        assertThat(attempt.look().join().now().seconds())
                .as("no clock went on for it")
                .isZero();
        assertThat(bench.attempt(id).presence().isOwnerThere()).isFalse();
    }
}
