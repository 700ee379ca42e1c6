package io.faultline.ui.advisor.simulation;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.source.Problem;
import io.faultline.ui.work.PageTask;
import io.faultline.workbench.model.AttemptId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Stays open while a simulated run is replayed into a sandbox, and then goes there. Closing it cancels.
final class RunReplayDialog extends Dialog {

    private final Paragraph status = new Paragraph();
    private final PageTask task = new PageTask(this);

    RunReplayDialog() {
        setHeaderTitle("Replay in the sandbox");
        status.getElement().setAttribute("role", "status");
        add(status);
        var cancel = new NativeButton("Cancel", _ -> close());
        cancel.addClassName("btn");
        getFooter().add(cancel);
        addOpenedChangeListener(change -> {
            if (!change.isOpened()) {
                task.cancel();
            }
        });
    }

    void start(Supplier<CompletableFuture<AttemptId>> sandbox) {
        task.start(
                () -> {
                    var opened = sandbox.get();
                    status.setText("Opening the sandbox…");
                    open();
                    return opened;
                },
                status::setText,
                this::finish);
    }

    private void finish(CompletableFuture<AttemptId> opened) {
        List<String> problems = PageTask.problemsOf(opened, Problem::message);
        if (problems.isEmpty()) {
            close();
            UI.getCurrent().navigate("bench/" + opened.join());
        } else {
            status.setText("The sandbox was not opened. " + problems.getFirst());
        }
    }
}
