package io.faultline.ui.work;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.shared.Registration;
import io.faultline.coordination.gate.BudgetExceededException;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.ui.shell.Later;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs one piece of background work at a time for a component. It repeats the work while the server is busy, and
/// cancels it when the component leaves the page. Use it in the page's session.
public final class PageTask {

    private final Component owner;
    private final BusyRetry retry = new BusyRetry();
    private @Nullable Registration detach;
    private @Nullable CompletableFuture<?> running;

    public PageTask(Component owner) {
        this.owner = owner;
    }

    /// Replaces the work in progress.
    ///
    /// @param work starts the work and shows that it is running; it is called again for each retry
    /// @param showBusy receives the message to show until the retry
    /// @param ended receives the future once it has a result or has failed, unless it was refused or cancelled
    @SuppressWarnings("ReferenceEquality") // only the latest run may show its result
    public <T> void start(
            Supplier<CompletableFuture<T>> work, Consumer<String> showBusy, Consumer<CompletableFuture<T>> ended) {
        cancel();
        CompletableFuture<T> result = begin(work);
        running = result;
        detach = owner.addDetachListener(_ -> cancel());
        Runnable finish = () -> {
            if (ServerBusyException.ended(result)) {
                showBusy.accept(ServerBusyException.MESSAGE);
                retry.schedule(() -> start(work, showBusy, ended));
            } else {
                cancel();
                ended.accept(result);
            }
        };
        if (result.isDone()) {
            finish.run();
        } else {
            Later.show(UI.getCurrent(), result.handle((_, _) -> true), _ -> {
                if (result == running) {
                    finish.run();
                }
            });
        }
    }

    private static <T> CompletableFuture<T> begin(Supplier<CompletableFuture<T>> work) {
        try {
            return work.get();
        } catch (ServerBusyException busy) {
            return CompletableFuture.failedFuture(busy);
        }
    }

    /// Returns whether work has been started and has not ended.
    public boolean isActive() {
        return running != null;
    }

    /// Returns whether refused work waits for its retry.
    public boolean isRefused() {
        return retry.isPending();
    }

    public void cancel() {
        retry.cancel();
        if (running != null) {
            running.cancel(false);
            running = null;
        }
        if (detach != null) {
            detach.remove();
            detach = null;
        }
    }

    /// Returns what to tell the user if work has failed because of its input or its budget; otherwise nothing.
    public static List<String> problemsOf(CompletableFuture<?> work, Function<Problem, String> wording) {
        return work.isCompletedExceptionally() && work.exceptionNow() instanceof ProblemException invalid
                ? invalid.problems().stream().map(wording).toList()
                : BudgetExceededException.messageOf(work).stream().toList();
    }
}
