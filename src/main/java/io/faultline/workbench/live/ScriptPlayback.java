package io.faultline.workbench.live;

import io.faultline.blueprint.Script;
import io.faultline.blueprint.ScriptFile.TimedCommand;
import io.faultline.blueprint.ScriptLine;
import io.faultline.blueprint.Wait;
import io.faultline.console.ScriptHost;
import io.faultline.kernel.SimTime;
import io.faultline.rehearsal.Rehearsal;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.replay.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Runs timed commands at full speed, and collects the journal and the console log of an attempt that is not stored
/// yet.
public final class ScriptPlayback {
    /// The real time that the script of an opened file may take.
    public static final Duration TIME_LIMIT = Duration.ofSeconds(20);

    /// The writes that name it are discarded.
    private static final AttemptId UNSTORED = new AttemptId(Long.MAX_VALUE);

    private final Run run;
    private final Runnable checkpoint;
    private final GivenLines given = new GivenLines(UNSTORED, List.of(), new Notices(), ScriptHost.STANDALONE);
    private final ConsoleLog console = new ConsoleLog(List.of());
    private final TaskTyping tasks = new TaskTyping(UNSTORED, given, (_, _) -> Optional.empty(), console, (_, _) -> {});

    /// @param checkpoint is called between steps, and throws to abort
    public ScriptPlayback(Run run, Runnable checkpoint) {
        this.run = run;
        this.checkpoint = checkpoint;
    }

    /// Runs a script with the timing of `simulate`. Commands that fail show their error in the console.
    public void play(Script script) {
        SimTime end = script.until().orElse(new SimTime(Long.MAX_VALUE));
        try {
            for (ScriptLine line : script.lines()) {
                SimTime start = startOf(line, end);
                if (start.isAfter(end) || !(line.hasCommand() ? runAt(start, line.command(), end) : reach(start))) {
                    break;
                }
            }
            script.until().ifPresent(this::advanceTo);
        } finally {
            given.abandon();
        }
    }

    private boolean reach(SimTime time) {
        advanceTo(time);
        return true;
    }

    private SimTime startOf(ScriptLine line, SimTime end) {
        return switch (line.when()) {
            case Wait.No _ -> run.now();
            case Wait.For wait -> run.now().plus(wait.length());
            case Wait.Until wait -> wait.at();
            case Wait.Settled _ -> {
                settle(end);
                yield run.now();
            }
        };
    }

    /// Advances until only periodic timers are left. Storage jobs extend the limit, as they do in `simulate`.
    private void settle(SimTime end) {
        SimTime latest = earlier(end, run.now().plus(Duration.ofDays(7)));
        SimTime before;
        do {
            before = run.now();
            var ahead = run.stage().fork(run.stage().snapshot());
            ahead.settle(earlier(latest, before.plus(Rehearsal.SETTLE)));
            advanceTo(ahead.now());
        } while (run.now().isAfter(before) && latest.isAfter(run.now()) && (isRepairing() || tasks.isRunning(run)));
    }

    private boolean isRepairing() {
        return run.state().storage().jobs().stream().anyMatch(job -> job.isUnderWay());
    }

    /// Returns false if the run ends while the command waits.
    private boolean runAt(SimTime time, String command, SimTime end) {
        submitAt(time, command);
        while (given.holdsPrompt(run)) {
            checkpoint.run();
            if (!given.isAwaited(run)) {
                console.add(run.now(), "", given.goOn(run, new ArrayList<>()));
                tasks.type(run);
            } else if (end.isAfter(run.now())) {
                SimTime limit = earlier(end, given.awaitedUntil());
                advanceTo(earlier(limit, run.stage().nextDue().orElse(limit)));
            } else {
                return false;
            }
        }
        return true;
    }

    /// Runs a command of a journal at its time. It does not wait, because the next command has its own time.
    public Outcome repeat(TimedCommand command) {
        try {
            return submitAt(command.at(), command.text());
        } finally {
            given.abandon();
        }
    }

    /// Starts a command at a time, or now if that has passed, without waiting for it.
    public Outcome submitAt(SimTime time, String command) {
        advanceTo(time);
        Outcome outcome = given.carryOut(run, command, new ArrayList<>());
        console.add(run.now(), command, outcome);
        tasks.type(run);
        return outcome;
    }

    public void advanceTo(SimTime time) {
        do {
            checkpoint.run();
            SimTime next = earlier(time, run.stage().nextDue().orElse(time));
            tasks.typeUntil(next.isAfter(run.now()) ? next : run.now(), run);
        } while (time.isAfter(run.now()));
    }

    private static SimTime earlier(SimTime one, SimTime other) {
        return one.isAfter(other) ? other : one;
    }

    public Run run() {
        return run;
    }

    public List<JournalLine> lines() {
        return given.all();
    }

    public List<ConsoleEntry> console() {
        console.committed(Long.MAX_VALUE);
        return console.since(0);
    }
}
