package io.faultline.ui.lab.tries;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.notification.Notification;
import io.faultline.grading.task.TaskList;
import io.faultline.lab.Lab;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.units.Plural;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.UndoPoint;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Takes back the last command or wait that changed something, without asking.
@NullMarked
public final class UndoButton extends NativeButton implements Pane {
    private final Workbench workbench;
    private final Attempt attempt;
    private final Consumer<AttemptId> open;
    private boolean working;

    /// Creates the button.
    ///
    /// @param open shows the try that takes the place of this one
    public UndoButton(Workbench workbench, Attempt attempt, Consumer<AttemptId> open) {
        super("Undo");
        this.workbench = workbench;
        this.attempt = attempt;
        this.open = open;
        addClassNames("btn", "undo");
        boolean incident = attempt.lab().filter(Lab::isIncident).isPresent();
        setTitle("Take back the last command or wait"
                + (incident ? ". The incident then counts as solved with help." : ""));
        addClickListener(_ -> undo(Optional.empty()));
    }

    /// Starts to undo, unless it is doing so already.
    ///
    /// @param target empty for the last command or wait
    public void undo(Optional<UndoPoint> target) {
        if (!working && attempt.canUndo()) {
            setWorking(true);
            RetryDialogs.follow(UI.getCurrent(), workbench.undo(attempt.id(), target), open, () -> setWorking(false));
        }
    }

    /// Says how many finished tasks an undo has opened again, if any.
    public static void report(TaskList.Count before, TaskList.Count after) {
        int reopened = before.finished() - after.finished();
        if (reopened > 0) {
            Notification.show("Undo took back "
                    + Plural.of(reopened, before.ofSteps() ? "finished step" : "finished task") + ".");
        }
    }

    /// Returns whether this page has started the try that is replacing its own.
    public boolean isWorking() {
        return working;
    }

    private void setWorking(boolean now) {
        working = now;
        getElement().setAttribute("aria-busy", Boolean.toString(now));
    }

    /// The button stays focusable without anything to undo, so that the keyboard keeps its place.
    @Override
    public void show(Glance glance) {
        setVisible(!attempt.view().isSubmitted() && (working || !glance.view().isReplaced()));
        pass(glance);
    }

    @Override
    public void pass(Glance later) {
        getElement().setAttribute("aria-disabled", Boolean.toString(!attempt.canUndo()));
    }

    @Override
    public void showConsole(Glance later) {
        pass(later);
    }
}
