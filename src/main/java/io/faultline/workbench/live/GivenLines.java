package io.faultline.workbench.live;

import io.faultline.console.ConsoleOptions;
import io.faultline.console.SavedVariables;
import io.faultline.console.ScriptHost;
import io.faultline.console.ScriptLimits;
import io.faultline.console.ScriptStep;
import io.faultline.console.Shell;
import io.faultline.console.Variables;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.DirectoryCommand;
import io.faultline.fabric.event.Event;
import io.faultline.grading.WrongRepairs;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.Notice;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.model.Write;
import io.faultline.workbench.replay.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What was given to one attempt, line by line, and the carrying out of the next. A line that breaks our own
/// code is kept, marked as ours, and skipped from then on.
public final class GivenLines {
    private static final Logger LOG = LoggerFactory.getLogger(GivenLines.class);

    private final AttemptId attempt;
    private final List<JournalLine> lines;
    private final Notices notices;
    private final ScriptHost host;
    private final CommandHistoryLimit limit;
    private final Variables variables;
    private final Variables prompt;
    private final LateAnswers answers = new LateAnswers();
    private final LateFailures failures = new LateFailures();
    private final PredictionGuard predictions = new PredictionGuard();
    private TypedLine line = TypedLine.none();
    private long changes;
    private Supplier<Optional<String>> restriction = Optional::empty;

    public GivenLines(AttemptId attempt, List<JournalLine> before, Notices notices, ScriptHost host) {
        this(attempt, before, notices, host, ConsoleOptions.DEFAULT);
    }

    /// @param options of the prompt; menus and scheduled tasks always have the default options
    GivenLines(AttemptId attempt, List<JournalLine> before, Notices notices, ScriptHost host, ConsoleOptions options) {
        this.host = host;
        this.limit = new CommandHistoryLimit(host, before);

        this.prompt = new Variables(host, ScriptLimits.STANDARD, options);
        this.variables = newVariables();
        this.attempt = attempt;
        this.lines = new ArrayList<>(before);
        this.notices = notices;
    }

    /// Ends a script that was still computing when the attempt stopped accepting commands.
    void restrictBy(AccessGate gate) {
        restriction = gate::refusal;
    }

    /// Returns a console that shares the processor time and memory of this attempt.
    Variables newVariables() {
        return new Variables(host, ScriptLimits.STANDARD, prompt.options().unattended());
    }

    Optional<SavedVariables> saveVariables() {
        return SavedVariables.of(prompt);
    }

    void restoreVariables(SavedVariables saved) {
        saved.restoreInto(prompt);
    }

    /// Returns how many commands the simulator has accepted, apart from those that only open or close a session.
    long changes() {
        return changes;
    }

    List<JournalLine> all() {
        return List.copyOf(lines);
    }

    public int count() {
        return lines.size();
    }

    /// A line that somebody has typed, as far as it goes before it waits. While one is not over, the next is done
    /// beside it and waits for nothing.
    ///
    /// @param writes takes what must be in the journal before the outcome may be told
    public Outcome carryOut(Run run, String typed, List<Write> writes) {
        if (isRunning() || (line.isAtPrompt() && isAwaited(run))) {
            return whole(run, typed, "", variables, writes);
        }
        line = new TypedLine(variables, typed);
        return goOn(run, writes);
    }

    /// Starts a line that was entered at the prompt, which must be free.
    Outcome enter(Run run, String typed, List<Write> writes) {
        line = new TypedLine(prompt, typed, true);
        return goOn(run, writes);
    }

    /// Whether the prompt is taken by a line that runs, waits or asks.
    boolean holdsPrompt(Run run) {
        return isRunning() || isAwaited(run);
    }

    /// Whether the current line blocks as on Windows, and so leaves a paused clock alone.
    boolean isBlocking() {
        return line.isAtPrompt() && prompt.options().interactive();
    }

    /// Whether a blocking line waits for an operation in the simulator, and does not just sleep.
    boolean isBlockedByOperation(Run run) {
        return isBlocking() && isAwaited(run) && !line.awaited().begun().isEmpty();
    }

    boolean isAsking() {
        return line.isAsking();
    }

    String question() {
        return line.question();
    }

    boolean readsLine() {
        return line.readsLine();
    }

    /// Answers the confirmation of the current line.
    void reply(String answer) {
        line.reply(answer);
    }

    /// Describes what the current line waits for.
    Notice progress(Run run) {
        return line.progress().toNotice(run);
    }

    /// The next step of the line that is not over.
    Outcome goOn(Run run, List<Write> writes) {
        return next(line, run, "", step -> give(line, step, run, "", writes));
    }

    /// Ends the line that is not over.
    ///
    /// @return whether there was one
    boolean interrupt(Run run) {
        boolean any = holdsPrompt(run);
        line.interrupt();
        return any;
    }

    /// A line from its beginning to its end, without any time between.
    ///
    /// @param by a comment that names the scheduled task that typed it; empty for a person
    Outcome whole(Run run, String typed, String by, Variables known, List<Write> writes) {
        TypedLine whole = new TypedLine(known, typed);
        return toEnd(whole, run, by, step -> give(whole, step, run, by, writes));
    }

    /// Gives a command that moves a scheduled task on. It cannot be refused or stopped, or the task would stay due.
    Outcome control(Run run, Command command, String by, List<Write> writes) {
        return toEnd(
                new TypedLine(new Variables(), Shell.print(command)),
                run,
                by,
                step -> carryOut(
                        run,
                        step,
                        step.commands().stream()
                                .map(one -> step.print(one) + by)
                                .toList(),
                        "",
                        ScriptHost.STANDALONE,
                        writes));
    }

    private Outcome toEnd(TypedLine whole, Run run, String by, Function<ScriptStep, TypedLine.Given> give) {
        List<Outcome> outcomes = new ArrayList<>();
        while (!whole.isOver()) {
            outcomes.addAll(next(whole, run, by, give).all());
            if (whole.awaited().begun().isEmpty() && !whole.awaited().isOver(run)) {
                whole.end(); // it sleeps
            }
        }
        return outcomes.size() == 1 ? outcomes.getFirst() : new Outcome.Several(outcomes);
    }

    /// Gives the commands of a step, unless one of them could not be stored.
    private TypedLine.Given give(TypedLine typed, ScriptStep step, Run run, String by, List<Write> writes) {
        Optional<String> restricted = by.isEmpty() ? restriction.get() : Optional.empty();
        if (restricted.isPresent()) {
            typed.end();
            return new TypedLine.Given(new Outcome.Told(restricted.get()), step.commands());
        }
        Optional<String> forfeit = by.isEmpty() ? predictions.check(run, step.commands()) : Optional.empty();
        if (forfeit.isPresent()) {
            typed.end();
            notices.add(Notice.Kind.PREDICTION, run.now(), forfeit.get());
            return new TypedLine.Given(new Outcome.Told(forfeit.get()), step.commands());
        }
        List<String> canonical = new ArrayList<>();
        long characters = 0;
        for (Command command : step.commands()) {
            String text = step.print(command) + by;
            canonical.add(text);
            characters += text.length();
            Optional<Outcome> refusal = !host.checkpoint()
                    ? Optional.of(TypedLine.STOPPED)
                    : limit.refusal(text, typed.countCommand(), canonical.size(), characters)
                            .map(Outcome.Failed::new);
            if (refusal.isPresent()) {
                typed.end();
                return new TypedLine.Given(refusal.get(), step.commands());
            }
        }
        boolean unattended =
                by.isEmpty() && !typed.isAtPrompt() && step.patience().isZero();
        long position = unattended ? LateFailures.position(run, step.commands()) : 0;
        TypedLine.Given given = carryOut(run, step, canonical, typed.quote(step.cmdlet()), host, writes);
        if (unattended) {
            List<Command> accepted = new ArrayList<>(step.commands());
            accepted.removeAll(given.refused());
            failures.watch(accepted, position, step.source());
        }
        return given;
    }

    private Outcome next(TypedLine typed, Run run, String by, Function<ScriptStep, TypedLine.Given> give) {
        try {
            Outcome outcome = typed.next(run, give);
            if (by.isEmpty()) {
                answers.expect(typed.text(), typed.answers(), run.now());
            }
            return outcome;
        } catch (RuntimeException fault) {
            typed.end();
            return ourFault(typed.text(), run.now(), fault);
        }
    }

    /// What a line that has returned by now shows, if any has.
    Optional<Outcome> answers(Run run) {
        return failures.next(run, prompt.options()).or(() -> answers.next(run, line.text()));
    }

    /// Whether the Ctrl+C that interrupted the script is still in force, and would stop its `finally` blocks too.
    boolean isStopPending() {
        return line.isCleaningUp() && !host.checkpoint();
    }

    /// Whether a script has more to do.
    boolean isRunning() {
        return !line.isOver();
    }

    /// Whether a line has not come back yet.
    boolean isAwaited(Run run) {
        return !line.awaited().isOver(run);
    }

    /// Returns the latest time until which the current line waits.
    SimTime awaitedUntil() {
        return line.awaited().until();
    }

    /// Ends the current line without running its `finally` blocks.
    void abandon() {
        line.end();
    }

    /// When it wakes up, if it sleeps.
    Optional<SimTime> wakesAt(Run run) {
        return isAwaited(run) && line.awaited().begun().isEmpty()
                ? Optional.of(line.awaited().until())
                : Optional.empty();
    }

    /// An answer, a hint, or handing in.
    Write say(Run run, JournalLine.Kind kind, String text) {
        JournalLine line = next(run, kind, text, "");
        run.say(line);
        return new Write.AddLine(attempt, line);
    }

    /// A line of the past turned out to break our own code now.
    Write spoil(int index, SimTime now, RuntimeException fault) {
        JournalLine line = lines.get(index).spoiledBy(fault);
        lines.set(index, line);
        ourFault(line.text(), now, fault);
        return new Write.Spoil(attempt, line);
    }

    private TypedLine.Given carryOut(
            Run run, ScriptStep step, List<String> canonical, String quote, ScriptHost pace, List<Write> writes) {
        List<Command> commands = step.commands();
        List<String> given = new ArrayList<>();
        boolean stopped = false;
        List<Recorded<Event>> events = new ArrayList<>();
        List<Command> refused = new ArrayList<>();
        List<Outcome> faults = new ArrayList<>();
        for (int i = 0; i < commands.size(); i++) {
            stopped = stopped || !pace.checkpoint();
            if (stopped && i > 0 && !isSessionCommand(commands.get(i))) {
                refused.add(commands.get(i));
                continue;
            }
            given.add(canonical.get(i));
            int guesses = wrongRepairs(run);
            JournalLine line = next(run, JournalLine.Kind.COMMAND, canonical.get(i), quote);
            try {
                List<Recorded<Event>> next = run.submit(commands.get(i), line.text(), quote);
                next.forEach(recorded -> events.add(disclose(recorded)));
                if (next.stream().anyMatch(recorded -> recorded.event() instanceof Event.CommandRefused)) {
                    refused.add(commands.get(i));
                } else if (!next.isEmpty() && !isSessionCommand(commands.get(i))) {
                    changes++;
                }
            } catch (RuntimeException fault) {
                faults.add(ourFault(line.text(), run.now(), fault));
                refused.add(commands.get(i));
                line = line.spoiledBy(fault);
                lines.set(lines.size() - 1, line);
            }
            writes.add(new Write.AddLine(attempt, line));
            if (wrongRepairs(run) > guesses) {
                writes.add(say(run, JournalLine.Kind.HINT, WrongRepairs.STEP + "#" + (guesses + 1)));
            }
        }
        return new TypedLine.Given(
                faults.isEmpty() ? new Outcome.Accepted(given, events, step.source()) : faults.getLast(), refused);
    }

    private static int wrongRepairs(Run run) {
        return run.stage()
                .grader()
                .map(grader -> WrongRepairs.count(grader.hints()))
                .orElse(0);
    }

    private Recorded<Event> disclose(Recorded<Event> entry) {
        if (!(entry.event() instanceof Event.CommandRefused refused)) {
            return entry;
        }
        List<Refusal> shown =
                refused.reported().stream().map(prompt.options()::disclose).toList();
        return new Recorded<>(
                entry.seq(),
                entry.at(),
                new Event.CommandRefused(refused.subject(), shown, refused.attempted()),
                entry.cause(),
                entry.line());
    }

    /// These come in pairs, so Ctrl+C does not skip them.
    private static boolean isSessionCommand(Command command) {
        return command instanceof DirectoryCommand.EnterSession || command instanceof DirectoryCommand.LeaveSession;
    }

    private JournalLine next(Run run, JournalLine.Kind kind, String text, String typed) {
        JournalLine line = new JournalLine(lines.size() + 1, run.now(), kind, text, "", typed);
        limit.added(line);
        lines.add(line);
        return line;
    }

    private Outcome ourFault(String text, SimTime now, RuntimeException fault) {
        // The journal has the command. It may name the VMs of a confidential inventory, so the log does not.
        LOG.error("Attempt {} at {}: a command caused an internal error and was skipped", attempt, now, fault);
        notices.add(
                Notice.Kind.OUR_FAULT,
                now,
                "“" + text + "” caused an internal simulator error. The command was skipped and does not affect "
                        + "your score. The error has been logged.");
        return new Outcome.OurFault(fault.toString());
    }

    /// Gives the note on a missing cluster or host, unless a line got it before the attempt was reopened.
    void explainMissingTargetOnce(List<ConsoleEntry> earlier) {
        prompt.setExplainsMissingTarget(true);
        var check = Shell.newTargetCheck(false);
        for (ConsoleEntry entry : earlier) {
            if (prompt.explainsMissingTarget()
                    && entry.typed().length() < 1_000
                    && !check.apply(entry.typed()).isEmpty()) {
                prompt.setExplainsMissingTarget(false);
            }
        }
    }
}
