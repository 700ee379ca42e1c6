package io.faultline.ui.lab.sandbox;

import com.vaadin.flow.component.Component;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkPermit;
import io.faultline.kernel.SimTime;
import io.faultline.ui.work.PageTask;
import io.faultline.ui.work.PageWork;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Notice;
import java.util.concurrent.CompletableFuture;

/// Steps through the events of a sandbox while a script waits. Initial replication takes hours of simulated time,
/// which is minutes even at the highest speed.
final class FastForward {

    private static final int MAX_STEPS = 20_000;

    private final Attempt attempt;
    private final PageTask task;

    FastForward(Component owner, Attempt attempt) {
        this.task = new PageTask(owner);
        this.attempt = attempt;
    }

    /// Returns whether a script holds the prompt without asking a question.
    static boolean isScriptBusy(BenchView view) {
        return view.notices().stream()
                .anyMatch(notice -> notice.kind() == Notice.Kind.WAITING || notice.kind() == Notice.Kind.RUNNING);
    }

    /// Begins to step in the background, until the script goes on or the owner leaves the page.
    ///
    /// @param refused is called when the server is busy
    void start(Runnable refused) {
        if (!task.isActive()) {
            task.start(
                    () -> PageWork.gate().submit(PageWork.request(WorkKind.FAST_FORWARD), this::run),
                    _ -> refused.run(),
                    CompletableFuture::join);
        }
    }

    boolean isRefused() {
        return task.isRefused();
    }

    private BenchView run(WorkPermit permit) {
        BenchView view = attempt.look().join();
        for (int step = 0; step < MAX_STEPS && isScriptBusy(view); step++) {
            permit.checkpoint();
            SimTime before = view.now();
            attempt.step().join();
            view = attempt.look().join();
            if (view.now().equals(before)
                    && view.notices().stream().anyMatch(notice -> notice.kind() == Notice.Kind.NOTHING_DUE)) {
                break; // the awaited operation cannot end without an action
            }
        }
        return view;
    }
}
