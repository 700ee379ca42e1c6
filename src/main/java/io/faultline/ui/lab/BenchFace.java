package io.faultline.ui.lab;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.shared.Registration;
import io.faultline.lab.Step;
import io.faultline.lab.reader.TaughtCommand;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.lab.tries.RetryDialogs;
import io.faultline.ui.lab.tries.RetryStepButton;
import io.faultline.ui.lab.tries.UndoButton;
import io.faultline.ui.shell.Later;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.UndoPoint;
import io.faultline.workbench.view.LearnerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What fills the screen of a bench: panes that are told what is, and what stands in the bar above them.
abstract sealed class BenchFace extends Div implements Bench permits BenchPage, IncidentPage, SituationBench {
    private final Attempt attempt;
    private @Nullable BenchLayout layout;
    private final List<Pane> panes = new ArrayList<>();
    private final List<Consumer<Glance>> listeners = new ArrayList<>();
    private @Nullable Glance last;
    private int preparedCommands;
    private @Nullable Typing typing;
    private Optional<RetryStepButton> retryStep = Optional.empty();
    private Set<String> excludedChecks = Set.of();
    private Optional<UndoButton> undo = Optional.empty();
    private Optional<Supplier<List<TaughtCommand>>> taughtCommands = Optional.empty();

    BenchFace(Attempt attempt) {
        this.attempt = attempt;
        addClassName("open-bench");
    }

    /// What stands in the bar above it.
    abstract Component head();

    /// What there is to do about it, there.
    abstract Component act();

    Attempt attempt() {
        return attempt;
    }

    BenchLayout layout() {
        if (layout == null) {
            layout = new BenchLayout();
            addComponentAsFirst(layout);
        }
        return layout;
    }

    Optional<Glance> last() {
        return Optional.ofNullable(last);
    }

    /// It is told what is.
    <P extends Pane> P slot(P part) {
        panes.add(part);
        return part;
    }

    /// Before it is shown for the first time.
    void resume(Typing typed) {
        typing = typed;
    }

    /// Offers to retry each step. Call this before it is shown for the first time.
    void offerRetries(RetryDialogs dialogs) {
        retryStep = attempt.lab().map(_ -> slot(new RetryStepButton(this, dialogs)));
    }

    @Override
    public Optional<Component> stepAction(Step step) {
        return retryStep.map(button -> button.forStep(step));
    }

    /// Offers the commands that the course has taught. Call this before it is shown for the first time.
    void offerCommands(Supplier<List<TaughtCommand>> commands) {
        taughtCommands = Optional.of(commands);
    }

    @Override
    public Optional<Supplier<List<TaughtCommand>>> taughtCommands() {
        return taughtCommands;
    }

    /// Marks checks as excluded from the grade. Call this before it is shown for the first time.
    void exclude(Set<String> checks) {
        excludedChecks = checks;
    }

    @Override
    public boolean isExcluded(String check) {
        return excludedChecks.contains(check);
    }

    /// Puts Undo before the other buttons of the top bar. Call this before it is shown for the first time.
    void offerUndo(UndoButton button) {
        undo = Optional.of(slot(button));
        act().getElement().insertChild(0, button.getElement());
    }

    boolean offersUndo() {
        return undo.isPresent();
    }

    @Override
    public void undoTo(UndoPoint point) {
        undo.ifPresent(button -> button.undo(Optional.of(point)));
    }

    /// Returns the controls of the clock that are in the menu.
    List<Component> clockMenuItems() {
        return List.of();
    }

    /// Attributes the first commands to the preparation of a rehearsal instead of the user.
    void markPrepared(int commands) {
        preparedCommands = commands;
        last = last().map(glance -> glance.withPrepared(commands)).orElse(null);
        showAgain();
    }

    void show(BenchView view) {
        Glance before = last;
        Glance now = Glance.after(before, view).withPrepared(preparedCommands);
        last = now;
        if (before != null && now.isOnlyLaterThan(before)) {
            panes.forEach(pane -> pane.pass(now));
        } else if (before != null && now.isSameExceptForTimeAndConsole(before)) {
            panes.forEach(pane -> pane.showConsole(now));
        } else {
            showAgain();
        }
    }

    /// Something that is no view has changed what the panes show.
    void showAgain() {
        last().ifPresent(glance -> {
            panes.forEach(pane -> pane.show(glance));
            List.copyOf(listeners).forEach(listener -> listener.accept(glance));
        });
    }

    @Override
    public void refresh() {
        showAgain();
    }

    @Override
    public LearnerView view() {
        return attempt.view();
    }

    @Override
    public Registration onChange(Consumer<Glance> listener) {
        return Registration.addAndRemove(listeners, listener);
    }

    @Override
    public void answer(String check, String value, Consumer<Boolean> stored) {
        var result = attempt().answer(check, value).handle((_, failure) -> failure == null);
        getUI().ifPresentOrElse(ui -> Later.show(ui, result, stored), () -> result.thenAccept(stored));
    }

    @Override
    public String draft(String check) {
        return typing == null ? "" : typing.at(check);
    }

    @Override
    public void keepDraft(String check, String typed) {
        if (typing != null && !isReadOnly()) {
            typing.keep(check, typed);
        }
    }

    @Override
    public void pass(String check) {
        if (!isReadOnly()) {
            attempt().pass(check);
        }
    }

    @Override
    public void skip(String check) {
        if (!isReadOnly()) {
            attempt().skip(check);
        }
    }

    @Override
    public void hint(String step, int number) {
        if (!isReadOnly()) {
            attempt().hint(step, number);
        }
    }

    @Override
    public Optional<String> locked() {
        if (attempt.isReadOnly()) {
            return Optional.of("Read-only view. Only the owner of this attempt can make changes.");
        }
        if (last().filter(glance -> glance.view().isReplaced()).isPresent()) {
            return Optional.of("A later try has replaced this one. Open the current try to make changes.");
        }
        AttemptAccess access = attempt.access();
        if (access.state() == AttemptAccess.State.READ_ONLY) {
            return access.refusal();
        }
        return view().isSubmitted() || attempt.handedIn().isPresent()
                ? Optional.of("This attempt has been submitted. Start a new attempt to continue practicing.")
                : Optional.empty();
    }
}
