package io.faultline.workbench.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.SimTime;
import io.faultline.workbench.Screen;
import io.faultline.workbench.TestBench;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.CommandLine;
import io.faultline.workbench.model.Notice;
import io.faultline.workbench.model.Outcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A script in a console: it takes its time, others may act meanwhile, and it ends with its console.
class ScriptTypingTest {
    private static final String SLOW = "Stop-VM SQL01 -TurnOff; Start-Sleep 60; Start-VM SQL01; 'done'";

    private final TestBench bench = TestBench.inMemory();
    private final AttemptId id = bench.open(TestBench.TASK);
    private Screen screen = new Screen();

    @BeforeEach
    void watch() {
        bench.attempt(id).subscribe(true, screen);
    }

    @AfterEach
    void close() {
        bench.close();
    }

    private List<String> given() {
        return screen.views.stream()
                .flatMap(view -> view.newCommands().stream())
                .map(CommandLine::text)
                .toList();
    }

    private List<String> told() {
        return screen.views.stream()
                .flatMap(view -> view.newConsole().stream())
                .flatMap(entry -> entry.outcome().stream())
                .flatMap(outcome -> outcome.all().stream())
                .filter(Outcome.Told.class::isInstance)
                .map(outcome -> ((Outcome.Told) outcome).text())
                .filter(text -> !text.isEmpty())
                .toList();
    }

    @Test
    void eachCommandIsInTheJournalWhenItIsGiven() {
        bench.attempt(id).submit(SLOW);
        bench.pass(Duration.ofSeconds(2));
        assertThat(given()).containsExactly("Stop-VM -Name SQL01 -TurnOff");
        assertThat(screen.last().notices()).extracting(Notice::kind).contains(Notice.Kind.WAITING);
        bench.pass(Duration.ofSeconds(70));
        assertThat(given()).containsExactly("Stop-VM -Name SQL01 -TurnOff", "Start-VM -Name SQL01");
        SimTime woke = screen.views.stream()
                .flatMap(view -> view.newCommands().stream())
                .toList()
                .getLast()
                .at();
        assertThat(woke.micros()).isBetween(60_000_000L, 60_100_000L);
        assertThat(told()).containsExactly("done");
        assertThat(screen.last().notices()).extracting(Notice::kind).doesNotContain(Notice.Kind.WAITING);
    }

    @Test
    void othersActBetweenTwoOfItsCommands() {
        bench.attempt(id).submit(SLOW);
        bench.pass(Duration.ofSeconds(5));
        bench.attempt(id).submit("Stop-VM WEB01 -TurnOff");
        bench.pass(Duration.ofSeconds(60));
        assertThat(given())
                .containsExactly(
                        "Stop-VM -Name SQL01 -TurnOff", "Stop-VM -Name WEB01 -TurnOff", "Start-VM -Name SQL01");
    }

    @Test
    void itEndsWhenItIsInterrupted() {
        bench.attempt(id).submit("while ($true) { Start-Sleep 5 }");
        bench.pass(Duration.ofSeconds(12));
        bench.attempt(id).interrupt();
        bench.pass(Duration.ofSeconds(2));
        assertThat(told()).containsExactly("^C");
        assertThat(screen.last().notices()).extracting(Notice::kind).doesNotContain(Notice.Kind.WAITING);
        bench.attempt(id).submit("'still here'");
        bench.pass(Duration.ofSeconds(1));
        assertThat(told()).endsWith("still here");
    }

    @Test
    void aRestartCutsItOffAndSaysSo() {
        bench.attempt(id).submit(SLOW);
        bench.pass(Duration.ofSeconds(5));
        again();
        bench.pass(Duration.ofSeconds(70));
        assertThat(told()).singleElement().asString().startsWith("The script was interrupted");
        assertThat(given()).containsExactly("Stop-VM -Name SQL01 -TurnOff");
    }

    @Test
    void variablesLiveAsLongAsTheConsole() {
        bench.attempt(id).submit("$vm = Get-VM SQL01");
        bench.attempt(id).submit("$vm.Name");
        bench.pass(Duration.ofSeconds(1));
        assertThat(told()).containsExactly("SQL01");
        again();
        bench.attempt(id).submit("\"<$vm>\"");
        bench.pass(Duration.ofSeconds(1));
        assertThat(told())
                .hasSize(2)
                .first()
                .asString()
                .contains("Variables from the previous session are no longer defined");
        assertThat(told()).last().isEqualTo("<>");
    }

    @Test
    void aJobGoesOnWhileOtherLinesCome() {
        bench.attempt(id)
                .submit("Stop-VM SQL01 -AsJob | Out-Null; (Get-Job).State\n"
                        + "Wait-Job 1 | ForEach-Object State; Receive-Job 1; Remove-Job 1; @(Get-Job).Count");
        bench.pass(Duration.ofSeconds(1));
        assertThat(told()).containsExactly("Running");
        bench.pass(Duration.ofMinutes(5));
        assertThat(told()).containsExactly("Running", "Completed\n0");
    }

    @Test
    void aJobThatTheFabricRefusesHasFailed() {
        bench.attempt(id).submit("$job = Resume-VM SQL01 -AsJob; $job.State");
        bench.pass(Duration.ofSeconds(1));
        assertThat(told()).last().isEqualTo("Failed");
    }

    @Test
    void aScriptThatEndedIsNotCalledInterrupted() {
        bench.attempt(id).submit(SLOW);
        bench.pass(Duration.ofSeconds(70));
        again();
        bench.pass(Duration.ofSeconds(1));
        assertThat(told()).isEmpty();
    }

    private void again() {
        bench.restart();
        screen = new Screen();
        bench.attempt(id).subscribe(true, screen);
    }
}
