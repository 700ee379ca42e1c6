package io.faultline.ui.builder;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.blueprint.edit.InvalidEditException;
import io.faultline.coordination.gate.BudgetExceededException;
import io.faultline.ui.advisor.simulation.ProgressIndicator;
import io.faultline.ui.lab.pane.CommandCode;
import io.faultline.ui.work.PageTask;
import io.faultline.units.Plural;
import io.faultline.workbench.SandboxReplay;
import io.faultline.workbench.SandboxReplays;
import io.faultline.workbench.SavedEnvironments;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.RestrictedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Offers to run the commands of the earlier sandbox, and reports those that fail before a sandbox is created.
final class SandboxReplayDialog extends Dialog {
    private static final int PAGE_SIZE = 50;

    private final SandboxReplays replays;
    private final SavedEnvironments.Stored environment;
    private final Consumer<Supplier<AttemptId>> start;
    private final Paragraph status = new Paragraph();
    private final ProgressIndicator progress = new ProgressIndicator("Running commands");
    private final NativeButton cancel = BuilderControls.button("Back to editor", this::close);
    private final NativeButton run = BuilderControls.button("Start and run commands", this::run, "primary");
    private final Div actions;
    private final PageTask task = new PageTask(this);
    private boolean closed;

    /// Creates the dialog.
    ///
    /// @param start opens the supplied sandbox, or shows why it was refused
    SandboxReplayDialog(
            SandboxReplays replays,
            SavedEnvironments.Stored environment,
            SavedEnvironments.EarlierSandbox earlier,
            int commands,
            Supplier<AttemptId> emptySandbox,
            Consumer<Supplier<AttemptId>> start) {
        this.replays = replays;
        this.environment = environment;
        this.start = start;
        addClassName("replay-dialog");
        setHeaderTitle("Run your earlier commands?");
        setWidth("min(100%, 640px)");
        setCloseOnOutsideClick(false);
        status.getElement().setAttribute("role", "status");
        status.setText("You ran " + Plural.of(commands, "command")
                + " there, including those from wizards and menus. Run them again to rebuild your"
                + " configuration on the edited hardware. Injected faults are repeated too.");
        progress.setVisible(false);
        var link = new Anchor("/bench/" + earlier.id(), earlier.title());
        link.setRouterIgnore(true); // loading the page also closes the dialog
        add(
                new Paragraph(
                        new Text("This starts a new sandbox. Your earlier sandbox, "),
                        link,
                        new Text(", stays as it is.")),
                status,
                progress);
        actions = BuilderControls.actions(
                cancel, BuilderControls.button("Start without commands", () -> finish(emptySandbox)), run);
        getFooter().add(actions);
        addOpenedChangeListener(change -> {
            closed = !change.isOpened();
            task.cancel();
        });
        addDetachListener(_ -> closed = true);
        run.focus();
    }

    private void run() {
        run.setEnabled(false);
        cancel.focus();
        task.start(this::replay, status::setText, result -> {
            if (result.isCompletedExceptionally()) {
                showError(result.exceptionNow());
            } else {
                showResult(result.resultNow());
            }
        });
    }

    private CompletableFuture<SandboxReplay> replay() {
        status.setText("Running the commands…");
        progress.setVisible(true);
        var bar = progress.restart();
        try {
            return replays.run(environment, bar::report);
        } catch (InvalidEditException | RestrictedException refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    private void showError(Throwable error) {
        progress.setVisible(false);
        run.setEnabled(true);
        boolean expected = error instanceof InvalidEditException
                || error instanceof RestrictedException
                || error instanceof BudgetExceededException;
        status.setText("The environment was not started. " + (expected ? error.getMessage() : ""));
        if (!expected) {
            throw new CompletionException(error);
        }
    }

    private void showResult(SandboxReplay replay) {
        int failed = replay.failures().size();
        if (failed == 0) {
            finish(() -> replays.start(replay));
            return;
        }
        progress.setVisible(false);
        setHeaderTitle(Plural.of(failed, "command") + (failed == 1 ? " no longer applies" : " no longer apply"));
        status.setText(Plural.of(replay.applied(), "command") + " succeeded and " + failed + " failed."
                + (replay.skipped() == 0 ? "" : " Skipped: " + replay.skipped() + " that the earlier sandbox refused.")
                + (failed == 1 ? "" : " Later errors may follow from the first.")
                + " Change the environment, or start anyway and finish in the sandbox.");
        var list = new OrderedList();
        list.getElement().setAttribute("tabindex", "0").setAttribute("aria-label", "Failed commands");
        add(list);
        showMore(list, replay.failures());
        actions.replace(
                run, BuilderControls.button("Start anyway", () -> finish(() -> replays.start(replay)), "primary"));
    }

    private void showMore(OrderedList list, List<SandboxReplay.Failure> remaining) {
        remaining.stream()
                .limit(PAGE_SIZE)
                .forEach(failure ->
                        list.add(new ListItem(new CommandCode(failure.command()), new Paragraph(failure.reason()))));
        if (remaining.size() > PAGE_SIZE) {
            var more = new ListItem();
            more.add(BuilderControls.button("Show more", () -> {
                list.remove(more);
                list.getElement().callJsFunction("focus");
                showMore(list, remaining.subList(PAGE_SIZE, remaining.size()));
            }));
            list.add(more);
        }
    }

    private void finish(Supplier<AttemptId> sandbox) {
        if (!closed) {
            close();
            start.accept(sandbox);
        }
    }
}
