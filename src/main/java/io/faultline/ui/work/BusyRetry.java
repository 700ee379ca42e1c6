package io.faultline.ui.work;

import com.vaadin.flow.component.ComponentUtil;
import com.vaadin.flow.component.UI;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.ui.shell.Later;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Repeats refused work after a few seconds. All retries of a page share one timer. Use it in the page's session.
public final class BusyRetry {

    private record Pending(Set<BusyRetry> retries) {}

    private @Nullable Runnable action;

    /// Runs the action later in the page's session, in place of any that is pending.
    public void schedule(Runnable retry) {
        action = retry;
        UI ui = UI.getCurrent();
        Pending pending = ComponentUtil.getData(ui, Pending.class);
        if (pending == null) {
            pending = new Pending(new LinkedHashSet<>());
            ComponentUtil.setData(ui, Pending.class, pending);
            long millis = ServerBusyException.retryDelay().toMillis();
            Later.show(
                    ui,
                    new CompletableFuture<UI>().completeOnTimeout(ui, millis, TimeUnit.MILLISECONDS),
                    BusyRetry::runPending);
        }
        pending.retries.add(this);
    }

    public boolean isPending() {
        return action != null;
    }

    public void cancel() {
        action = null;
    }

    /// Runs the pending retries of a page, each as a task of its own so that one failure does not lose the others.
    public static void runPending(UI ui) {
        Pending pending = ComponentUtil.getData(ui, Pending.class);
        if (pending != null) {
            ComponentUtil.setData(ui, Pending.class, null);
            pending.retries.forEach(retry -> {
                var _ = ui.access(retry::run);
            });
        }
    }

    private void run() {
        Runnable due = action;
        action = null;
        if (due != null) {
            due.run();
        }
    }
}
