package io.faultline.ui.lab.pane;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.shared.Registration;
import io.faultline.fabric.VmId;
import io.faultline.lab.Step;
import io.faultline.lab.reader.TaughtCommand;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.workbench.model.UndoPoint;
import io.faultline.workbench.tries.DeadEndAdvice;
import io.faultline.workbench.view.Aid;
import io.faultline.workbench.view.LearnerView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// What the parts of the bench may ask of it. Where nothing can be done, what would do something does nothing.
public interface Bench {
    /// Runs the command of a menu or form at once, and echoes it in the console.
    void type(String line);

    /// Runs a command at the prompt, where it may be queued, block or ask for confirmation.
    default void enter(String line) {
        type(line);
    }

    /// Runs the lines of a wizard at the prompt, where each waits for the one before it.
    default void runScript(String lines) {
        enter(lines);
    }

    /// Calls the listener whenever the environment changes, until the registration is removed.
    default Registration onChange(Consumer<Glance> listener) {
        return () -> {};
    }

    /// Starts the clock if it is paused.
    default void resume() {}

    /// Puts a line into the command line, to be read, changed and sent.
    void copy(String line);

    /// Answers a question of the lab, and then reports on the page's thread whether the answer is stored.
    void answer(String check, String value, Consumer<Boolean> stored);

    /// Lets the lab go on without a task.
    default void skip(String check) {}

    /// Returns whether an instructor has excluded a check from the grade.
    default boolean isExcluded(String check) {
        return false;
    }

    /// Passes a check that an upgrade has made impossible.
    void pass(String check);

    /// What was typed at a question and not given before the page went; empty when nothing was.
    default String draft(String check) {
        return "";
    }

    /// Keeps what is being typed at a question, which answers nothing yet.
    default void keepDraft(String check, String typed) {}

    /// Reads a hint of the lab.
    void hint(String step, int number);

    /// Why nothing can be done here; empty when it can.
    Optional<String> locked();

    default boolean isReadOnly() {
        return locked().isPresent();
    }

    /// Returns what the viewer may see of the tasks and results.
    LearnerView view();

    default boolean allows(Aid aid) {
        return view().allows(aid);
    }

    /// Another step of the lab is read now.
    default void turned(Step step) {}

    /// Opens a panel without moving the focus. Does nothing if the page has no such panel or withholds it.
    default void openPanel(Step.Panel panel) {}

    /// Updates all panes after a change that is not part of the simulation, such as a closed card.
    default void refresh() {}

    /// Advances the clock until a task gets its result or nothing more is under way; see [TaskWait].
    ///
    /// @param ended is called on the page's thread
    default void waitForTask(boolean untilResult, Runnable ended) {}

    /// Looks in the background whether the instructions still lead to the goal of a check's task.
    ///
    /// @param remaining the commands of its step that are still to be run
    /// @param found receives, on the page's thread, the moment to undo to if they do not
    default void findWayBack(String check, List<String> remaining, Consumer<DeadEndAdvice> found) {}

    default void undoTo(UndoPoint point) {}

    /// Returns the source of **Commands so far**, if the page offers that list.
    default Optional<Supplier<List<TaughtCommand>>> taughtCommands() {
        return Optional.empty();
    }

    /// Returns the button to show below a step, if there is one.
    default Optional<Component> stepAction(Step step) {
        return Optional.empty();
    }

    /// Whether time passes here, and it makes sense to say when something was.
    default boolean hasClock() {
        return true;
    }

    /// Selects a thing in the map, in the list and in the inspector.
    void select(Optional<Thing> thing);

    Optional<Thing> selected();

    /// Returns the time of day at which the timeline expects each VM that is down to be online.
    default Map<VmId, String> expectedReturns(Glance glance) {
        return Map.of();
    }
}
