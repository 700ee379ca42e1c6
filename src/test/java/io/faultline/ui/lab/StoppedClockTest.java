package io.faultline.ui.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.SimTime;
import io.faultline.lab.Mode;
import io.faultline.lab.view.UserOutages;
import io.faultline.testing.Fabrics;
import io.faultline.testing.Story;
import io.faultline.testing.VmPlan;
import io.faultline.ui.lab.pane.Glances;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.ModeSeat;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.Notice;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.model.Purpose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Whoever does not see the clock hears that it stands.
class StoppedClockTest {
    private static final ConsoleEntry LINE = new ConsoleEntry(1, SimTime.ZERO, "Start-VM SQL01", Optional.empty());

    private final StoppedClock clock = new StoppedClock();

    @Test
    void aPauseIsToldOnceAndAgainToWhoeverGivesACommand() {
        assertThat(clock.news(view(Pace.START, List.of(), List.of()))).isEmpty();
        assertThat(clock.news(view(Pace.START.paused(), List.of(), List.of()))).contains("Clock paused");
        assertThat(clock.news(view(Pace.START.paused(), List.of(), List.of()))).isEmpty();
        assertThat(clock.news(view(Pace.START.paused(), List.of(), List.of(LINE))))
                .contains("The clock is still paused");
        assertThat(clock.news(view(Pace.START, List.of(), List.of(LINE)))).contains("Clock running");
        assertThat(clock.news(view(Pace.START, List.of(), List.of()))).isEmpty();
    }

    @Test
    void theReminderIsNotRepeatedByARedrawOrGivenWhileAScriptRuns() {
        assertThat(clock.news(view(Pace.START.paused(), List.of(), List.of()))).isPresent();
        BenchView typed = view(Pace.START.paused(), List.of(), List.of(LINE));
        assertThat(clock.news(typed)).isPresent();
        assertThat(clock.news(typed)).isEmpty();

        Notice running = new Notice(Notice.Kind.RUNNING, SimTime.ZERO, "A script is running.");
        assertThat(clock.news(view(Pace.START.paused(), List.of(running), List.of(LINE))))
                .isEmpty();
    }

    @Test
    void whoeverComesBackHearsWhyItStands() {
        Notice why = new Notice(Notice.Kind.PAUSED_UNWATCHED, SimTime.ZERO, "Paused, because nobody watched.");
        assertThat(clock.news(view(Pace.START.paused(), List.of(why), List.of(LINE))))
                .contains("Paused, because nobody watched");
    }

    @Test
    void theReminderIsReplacedWhenTheClockRunsAgain() {
        try (var seat = new ModeSeat("patch-a-host-without-downtime", Mode.GUIDED)) {
            Attempt attempt = seat.learner(Purpose.PRACTICE);
            List<String> said = new ArrayList<>();
            attempt.subscribe(view -> clock.news(view).ifPresent(said::add));
            var _ = attempt.pause();
            seat.pass(Duration.ofSeconds(1));
            seat.run("Get-ClusterNode");
            var _ = attempt.start();
            seat.run("Get-ClusterNode");

            assertThat(said).containsExactly("Clock paused", "The clock is still paused", "Clock running");
        }
    }

    private static BenchView view(Pace pace, List<Notice> notices, List<ConsoleEntry> typed) {
        BenchView view =
                Glances.view(Story.of(Fabrics.cluster(2, VmPlan.vm("SQL01").on("HV01"))));
        return new BenchView(
                view.attempt(),
                view.seq(),
                view.full(),
                view.now(),
                pace,
                view.state(),
                view.newEvents(),
                view.pending(),
                view.nextFault(),
                view.flows(),
                view.speeds(),
                view.sheet(),
                notices,
                view.newCommands(),
                typed,
                UserOutages.NONE);
    }
}
