package io.faultline.workbench.live;

import io.faultline.console.ConsoleOptions;
import io.faultline.console.SavedVariables;
import io.faultline.console.ScriptHost;
import io.faultline.kernel.SimTime;
import io.faultline.rehearsal.Play;
import io.faultline.workbench.model.Beginning;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.Keepsake;
import io.faultline.workbench.model.Mark;
import io.faultline.workbench.model.Notice;
import io.faultline.workbench.model.Notice.Kind;
import io.faultline.workbench.model.Opening;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.model.Receipt;
import io.faultline.workbench.model.Speed;
import io.faultline.workbench.model.Stretch;
import io.faultline.workbench.model.Write;
import io.faultline.workbench.model.Written;
import io.faultline.workbench.replay.Branch;
import io.faultline.workbench.replay.Run;
import io.faultline.workbench.replay.WayBack;
import io.faultline.workbench.store.Journal;
import io.faultline.workbench.tries.UndoStack;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What an attempt does when its mailbox lets it: one turn after the other, each from one thread. Time comes first,
/// then what was asked for, then whoever must be told.
public final class Turns implements AttemptRole {

    private static final Logger LOG = LoggerFactory.getLogger(Turns.class);

    private final Opening opening;
    private final Beginning beginning;
    private final Surroundings around;
    private final Consumer<Runnable> post;
    private final Journal.Writer journal;
    private final Showing showing;
    private final Presence presence;
    private final Notices notices = new Notices();
    private final CommandInput input;
    private final ClockStops stops = new ClockStops(notices);
    private final ClockMarks marks;
    private final ConsoleSide console;
    private final UndoRecorder undo;
    private final Written written;
    private final GivenLines given;
    private final LabSide lab;
    private final TaskTyping tasks;
    private final Pacer pacer;
    private final TurnSchedule schedule;
    private Run run;
    private boolean stepQueued;
    private volatile long dueAt = Long.MAX_VALUE;

    /// @param post asks for another turn, in which a letter is read
    Turns(
            Opening opening,
            Beginning beginning,
            Surroundings around,
            Loaded loaded,
            Showing showing,
            Presence presence,
            ScriptHost host,
            Journal.Writer journal,
            Consumer<Runnable> post) {
        this.journal = journal;
        this.opening = opening;
        this.beginning = beginning;
        this.around = around;
        this.post = post;
        this.showing = showing;
        this.presence = presence;
        this.run = loaded.run();
        this.written = loaded.written();
        ConsoleOptions options = beginning.play().map(Play::consoleOptions).orElse(ConsoleOptions.INTERACTIVE);
        this.given = new GivenLines(opening.id(), written.lines(), notices, host, options);
        given.explainMissingTargetOnce(loaded.typed());
        ConsoleLog log = new ConsoleLog(loaded.typed());
        this.undo = new UndoRecorder(opening.id(), given, log, loaded.undo());
        this.console = new ConsoleSide(opening.id(), given, log, showing, undo, this::write, post);
        this.lab = new LabSide(opening, beginning, given, around.wall(), presence.gate());
        given.restrictBy(presence.gate());
        this.tasks = new TaskTyping(opening.id(), given, lab::refusal, log, console::typed);
        this.input = new CommandInput(given, console, lab, notices);
        this.marks =
                new ClockMarks(opening.id(), written.lastMark(), around.wall().nanos());
        this.pacer = new Pacer(
                isArchived() ? written.pace(beginning).paused() : written.pace(beginning),
                true,
                around.wall().nanos());
        this.schedule = new TurnSchedule(pacer, marks, showing, notices, presence);
        notices.loaded(written, journal.acknowledged()::isSubmitted);
        loaded.variables().ifPresentOrElse(given::restoreVariables, () -> console.begin(run, loaded.typed()));
        setReplaced(opening.replaced());
        if (written.why() == Mark.Why.UNWATCHED) {
            notices.unwatched(run.now());
        }
    }

    /// What came out of the journal.
    ///
    /// @param variables those of the console, which only Undo keeps
    public record Loaded(
            Run run, Written written, List<ConsoleEntry> typed, UndoStack undo, Optional<SavedVariables> variables) {}

    /// Returns whether the attempt had been submitted when it was loaded. Nothing of it is written again.
    private boolean isArchived() {
        return opening.handedIn().isPresent();
    }

    UndoRecorder undo() {
        return undo;
    }

    WayBack wayBack() {
        return new WayBack(
                opening.id(),
                beginning,
                written.with(given.all()),
                run.now(),
                undo.stack().points());
    }

    TryMemory memory() {
        return new TryMemory(
                Branch.Knowledge.of(opening.id(), run),
                undo.stack(),
                console.log().all(),
                pacer.pace().running());
    }

    @Override
    public List<Stretch> stretches() {
        return written.stretches();
    }

    LabSide lab() {
        return lab;
    }

    @Override
    public Run run() {
        return run;
    }

    @Override
    public long dueAt() {
        return dueAt;
    }

    /// Returns the console's input, for something that the learner does now.
    CommandInput input() {
        act();
        return input;
    }

    void say(JournalLine.Kind kind, String text, Runnable committed) {
        act();
        UndoRecorder.Position before = undo.position(run);
        List<Write> writes = new ArrayList<>(lab.say(run, kind, text));
        if (kind == JournalLine.Kind.SKIP && !writes.isEmpty() && isAction(text)) {
            writes.addAll(undo.afterSkip(before));
        }
        write(writes, committed);
    }

    private boolean isAction(String check) {
        return beginning
                .play()
                .flatMap(play -> play.lab().check(check))
                .filter(found -> found.tense().isDeed())
                .isPresent();
    }

    void handIn(Map<String, String> drafts, Consumer<Receipt> committed) {
        act();
        input.clearQueue();
        LabSide.HandedIn handedIn = lab.handIn(run, drafts);
        if (journal.acknowledged().isSubmitted()) {
            committed.accept(handedIn.receipt());
        } else { // a repeated request has no writes, but waits for those of the first
            journal.append(handedIn.writes(), () -> committed.accept(handedIn.receipt()));
        }
        if (pacer.pace().running()) {
            setPace(pacer.pace().paused(), Mark.Why.PACE, () -> {});
        }
    }

    /// Stops its script and its clock, and makes it read-only.
    void replace(Runnable committed) {
        interrupt();
        setReplaced(true);
        setPace(pacer.pace().paused(), Mark.Why.PACE, committed);
    }

    void setReplaced(boolean replaced) {
        run.setReplaced(replaced);
        notices.set(
                Kind.REPLACED,
                Optional.of(new Notice(Kind.REPLACED, run.now(), Notices.REPLACED))
                        .filter(_ -> replaced));
        showing.changed();
    }

    void change(UnaryOperator<Pace> pace, Runnable committed) {
        act();
        Pace wanted = pace.apply(pacer.pace());
        if (wanted.isFast() && !pacer.pace().isFast() && !run.isReadOnly()) {
            undo.beginWait(run);
            write(undo.afterWaiting(undo.position(run)), () -> {});
        }
        setPace(run.isReadOnly() ? wanted.paused() : wanted, Mark.Why.PACE, committed);
    }

    /// Stops the clock and moves to the next event.
    ///
    /// @param continuesWait whether Undo takes it back together with the step before it
    /// @param limit a time that it does not pass
    void step(boolean continuesWait, Optional<SimTime> limit, Runnable committed) {
        await(continuesWait, () -> stops.step(run, given.wakesAt(run), limit, this::passTo), committed);
    }

    /// Stops the clock and moves to a later time, past all events on the way.
    void skipTo(boolean continuesWait, SimTime target, Runnable committed) {
        await(continuesWait, () -> passTo(target.isAfter(run.now()) ? target : run.now()), committed);
    }

    private void await(boolean continuesWait, Runnable advance, Runnable committed) {
        act();
        if (!continuesWait) {
            undo.beginWait(run);
        }
        UndoRecorder.Position before = undo.position(run);
        if (lab.acceptsInput(run)) {
            guarded(advance);
        }
        if (run.now().isAfter(before.at())) {
            write(undo.afterWaiting(before), () -> {});
        }
        setPace(pacer.pace().paused(), Mark.Why.STEP, committed);
    }

    /// Ends the line that has not come back yet; what it has told the fabric is done all the same.
    void interrupt() {
        act();
        input.clearQueue();
        console.interrupt(run);
    }

    /// Ends what tasks were typing when it was last in memory.
    void interruptTasks() {
        tasks.interrupt(run);
    }

    boolean isTyping() {
        return tasks.isRunning(run);
    }

    /// The owner is in front of it, and its clock may run.
    void release() {
        pacer.release(around.wall().nanos());
    }

    /// Leaves a last mark and what can be read without a model.
    void rest(Runnable committed) {
        if (pacer.isMoving()) {
            mark(pacer.pace(), Mark.Why.CLOCK, () -> {});
        }
        pacer.hold();
        keepLastView();
        journal.append(List.of(), committed);
    }

    private void keepLastView() {
        if (!isArchived()) {
            around.writeIfPossible(() -> around.attempts().keep(opening.id(), Keepsake.of(run)));
        }
    }

    /// Shows the reloaded attempt in full, with the reason if there is one to give.
    void reloaded(Optional<String> reason) {
        reason.ifPresent(message -> notices.add(Notice.Kind.RELOADED, run.now(), message));
        showing.audience().refresh();
        showing.answered();
    }

    /// Updates the screens in the middle of a turn, while a script computes.
    ///
    /// @param announce whether to say that a script is running, which offers Ctrl+C
    void showProgress(boolean announce) {
        if (announce && !notices.has(Kind.RUNNING)) {
            notices.add(Kind.RUNNING, run.now(), "A script is running.");
            showing.answered();
        }
        if (announce || showing.audience().hasFresh()) {
            showing.publish(around.wall().nanos(), run, pacer, notices, console.log());
        }
    }

    @Override
    public void turn(Runnable letter) {
        long wall = around.wall().nanos();
        followGate(wall);
        SimTime target = pacer.target(run.now(), wall);
        if (target.isAfter(run.now())) {
            long before = run.events();
            Optional<SimTime> deadline = ClockStops.deadline(run);
            guarded(() -> advanceClock(target));
            if (run.events() != before || !deadline.equals(ClockStops.deadline(run))) {
                showing.changed();
                marks.changed();
            }
        }
        letter.run();
        if (!pacer.isSuspended()) {
            tasks.type(run);
        }
        // Only one next step is queued. If every turn added one, Ctrl+C would wait behind an ever longer queue.
        if (!stepQueued && !pacer.isSuspended() && (console.goOn(run) || startQueued())) {
            stepQueued = true;
            post.accept(() -> stepQueued = false); // whoever waits comes first
        }
        console.answer(run);
        showPrompt();
        if (notices.has(Kind.RUNNING)) {
            notices.drop(Kind.RUNNING);
            showing.answered();
        }
        lab.sheet(run).ifPresent(write -> write(List.of(write), () -> {}));
        if (pacer.isMoving()) {
            keepTime(wall);
        }
        showing.publish(wall, run, pacer, notices, console.log());
        dueAt = schedule.nextTurn(wall, run, given.wakesAt(run));
    }

    /// Stops the clock, scripts and queued lines while the owner may not work.
    private void followGate(long wall) {
        boolean closed = presence.gate().refusal().isPresent();
        if (closed != pacer.isSuspended()) {
            if (pacer.isMoving()) {
                if (pacer.isInPlannedGap()) { // the page's own clock has already shown this time
                    guarded(() -> passTo(pacer.target(run.now(), wall)));
                }
                mark(pacer.pace(), Mark.Why.CLOCK, () -> {});
            }
            pacer.suspend(closed, wall);
            showing.answered();
        }
    }

    private void advanceClock(SimTime target) {
        if (pacer.pace().speed() == Speed.X1 || beginning.play().isEmpty()) {
            passTo(target);
        } else if (stops.fastForward(run, target, this::passTo)) {
            setPace(Pace.START.paused(), Mark.Why.PACE, () -> {});
        }
    }

    /// A script that sleeps wakes up on time.
    private void passTo(SimTime target) {
        for (Optional<SimTime> wakes = given.wakesAt(run);
                wakes.isPresent() && !wakes.get().isAfter(target);
                wakes = given.wakesAt(run)) {
            tasks.typeUntil(wakes.get(), run);
            console.goOn(run);
        }
        tasks.typeUntil(target, run);
    }

    /// Starts the oldest queued line if the prompt is free, and returns whether it did.
    private boolean startQueued() {
        if (!input.isQueuedCommandDue(run)) {
            return false;
        }
        console.answer(run);
        // As between two lines of a replay, the grader and the lab's faults catch up with the previous command.
        guarded(() -> passTo(run.now()));
        input.startQueued(run);
        return true;
    }

    private void showPrompt() {
        if (notices.has(Kind.WAITING)) {
            marks.changed(); // a script can print without an event
        }
        boolean resumes = undo.takeChange() && beginning.isGuidedLab() && !run.isReadOnly();
        if ((resumes || input.startsClock(run)) && !pacer.pace().running()) {
            setPace(pacer.pace().started(), Mark.Why.PACE, () -> {});
        }
        if (input.updateNotices(run)) {
            showing.changed();
        }
    }

    private void keepTime(long wall) {
        if (presence.isOwnerGoneFor(wall, pacer.unwatchedLimit())) {
            notices.unwatched(run.now());
            setPace(pacer.pace().paused(), Mark.Why.UNWATCHED, () -> {});
            keepLastView();
        } else if (wall >= marks.dueAt()
                && (!marks.isNeeded(run) || around.journal().isLate())) {
            marks.postpone(wall); // while the journal is late, they would only fill its queue
        } else if (wall >= marks.dueAt()) {
            run.keepSnapshot();
            mark(pacer.pace(), Mark.Why.CLOCK, () -> {});
        }
    }

    private void act() {
        showing.answered();
        marks.changed();
        notices.drop(Kind.NOTHING_DUE);
        notices.drop(Kind.PREDICTION);
    }

    private void setPace(Pace pace, Mark.Why why, Runnable committed) {
        if (pace.running()) {
            notices.drop(Kind.PAUSED_UNWATCHED);
            notices.drop(Kind.DEADLINE);
        }
        pacer.set(pace, around.wall().nanos());
        showing.changed();
        mark(pace, why, committed);
    }

    private void mark(Pace pace, Mark.Why why, Runnable committed) {
        write(isArchived() ? List.of() : List.of(marks.next(run, given.count(), pace, why, around.wall())), committed);
    }

    /// Where there is nothing to write, there is nothing to wait for.
    private void write(List<Write> writes, Runnable committed) {
        if (writes.isEmpty()) {
            committed.run();
        } else {
            journal.append(writes, committed);
        }
    }

    /// Runs what moves time. When our own code breaks on the way, the run is done again without the line to
    /// blame, or as far as it goes.
    private void guarded(Runnable move) {
        SimTime before = run.now();
        try {
            move.run();
        } catch (RuntimeException fault) {
            recover(before, run.now(), fault);
        }
    }

    private void recover(SimTime before, SimTime broke, RuntimeException fault) {
        int guilty = around.replay().blame(beginning, written.with(given.all()), broke);
        if (guilty >= 0) {
            write(List.of(given.spoil(guilty, before, fault)), () -> {});
            marks.forget();
        } else {
            LOG.error("Attempt {} cannot advance past {} because of an internal error", opening.id(), before, fault);
            notices.ourFault(before);
        }
        run = around.replay().of(beginning, written.with(given.all()), guilty < 0 ? before : broke);
        showing.audience().refresh();
        showing.changed();
        setPace(guilty < 0 ? pacer.pace().paused() : pacer.pace(), Mark.Why.PACE, () -> {});
    }
}
