package io.faultline.workbench.live;

import io.faultline.console.SavedVariables;
import io.faultline.fabric.host.Session;
import io.faultline.grading.Grader;
import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.UndoPoint;
import io.faultline.workbench.model.Write;
import io.faultline.workbench.replay.Run;
import io.faultline.workbench.tries.UndoStack;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Records an [UndoPoint] for each line and each wait, at the moment when it first changes something. A wait for a
/// line that holds the prompt belongs to that line.
@NullMarked
final class UndoRecorder {
    private static final long KEPT_VARIABLE_BYTES = 1 << 20;

    private final AttemptId attempt;
    private final GivenLines given;
    private final ConsoleLog log;
    private final List<UndoPoint> points;
    private final TreeMap<Long, SavedVariables> variables;
    private Optional<Action> promptLine = Optional.empty();
    private Optional<Action> currentWait = Optional.empty();
    private long lastNumber;
    private long linesAfterSkip = -1;
    private boolean lineHasChanged;
    private volatile boolean canUndo;

    /// A line or a wait, with the console as it was before.
    final class Action {
        private final long lastEntry = log.lastNumber();
        private final int earlierPoints = points.size();
        private final Optional<SavedVariables> saved = given.saveVariables();
        private boolean recorded;
    }

    /// What is compared after one step of an action.
    record Position(long lines, SimTime at, long changes, Session session, boolean sleeps, long decidedChecks) {}

    UndoRecorder(AttemptId attempt, GivenLines given, ConsoleLog log, UndoStack earlier) {
        this.attempt = attempt;
        this.given = given;
        this.log = log;
        this.points = new ArrayList<>(earlier.points());
        this.variables = new TreeMap<>(earlier.variables());
        this.lastNumber = earlier.lastNumber();
        this.canUndo = !points.isEmpty();
    }

    /// May be called from any thread.
    boolean canUndo() {
        return canUndo;
    }

    UndoStack stack() {
        return new UndoStack(points, variables, lastNumber);
    }

    Action beginLine(Run run) {
        var line = new Action();
        if (!given.holdsPrompt(run)) {
            promptLine = Optional.of(line);
        }
        currentWait = Optional.empty();
        return line;
    }

    /// Returns the line that has the prompt.
    Action promptLine() {
        return promptLine.orElseGet(Action::new);
    }

    void beginWait(Run run) {
        boolean partOfLine = given.holdsPrompt(run)
                && promptLine.filter(line -> line.recorded).isPresent();
        currentWait = partOfLine ? Optional.empty() : Optional.of(new Action());
    }

    Position position(Run run) {
        return new Position(
                given.count(),
                run.now(),
                given.changes(),
                run.state().directory().session(),
                given.wakesAt(run).isPresent(),
                run.stage().grader().map(Grader::decidedChecks).orElse(0L));
    }

    /// Returns the write of a line's point, if this step is the first to change something. A refused command counts
    /// only if it decides a task.
    List<Write> afterStep(Action line, Position before, Run run) {
        if (line.recorded) {
            return List.of();
        }
        Position now = position(run);
        boolean changed = now.changes() != before.changes()
                || !now.session().equals(before.session())
                || (now.sleeps() && !before.sleeps())
                || now.decidedChecks() != before.decidedChecks();
        lineHasChanged |= changed;
        return changed ? record(line, before) : List.of();
    }

    /// Returns the write of the current wait's point, unless it has one.
    List<Write> afterWaiting(Position before) {
        return currentWait
                .filter(wait -> !wait.recorded)
                .map(wait -> record(wait, before))
                .orElse(List.of());
    }

    /// Returns the write of the point before a skipped action. Skips with nothing between them are one change.
    List<Write> afterSkip(Position before) {
        boolean continues = linesAfterSkip == before.lines();
        linesAfterSkip = given.count();
        return continues ? List.of() : record(new Action(), before);
    }

    /// Returns whether a line has begun to change something since the last call.
    boolean takeChange() {
        boolean changed = lineHasChanged;
        lineHasChanged = false;
        return changed;
    }

    private List<Write> record(Action action, Position before) {
        action.recorded = true;
        // A line that waited for its confirmation must not take the lines after it out of the console.
        long lastEntry = action.earlierPoints == points.size() ? action.lastEntry : log.lastNumber();
        lastNumber++;
        var point = new UndoPoint(lastNumber, before.lines(), before.at(), lastEntry);
        points.add(point);
        canUndo = true;
        action.saved.ifPresent(saved -> variables.put(point.number(), saved));
        while (variables.values().stream().mapToLong(SavedVariables::bytes).sum() > KEPT_VARIABLE_BYTES) {
            variables.pollFirstEntry();
        }
        return List.of(new Write.AddUndoPoint(attempt, point));
    }
}
