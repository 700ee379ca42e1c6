package io.faultline.ui.advisor.simulation;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.function.SerializableRunnable;
import io.faultline.coordination.gate.BudgetExceededException;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.planning.workshop.analysis.BackgroundCalculation;
import io.faultline.planning.workshop.analysis.CalculationProgress;
import io.faultline.ui.shell.Later;
import io.faultline.ui.work.BusyRetry;
import io.faultline.ui.work.PageWork;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Shows the progress of background work, with a button to cancel and restart it. It is hidden when there is none.
/// Its owner calls [#stop()] when the result is no longer needed.
public final class CalculationStatus extends Div {

    private static final Duration BRIEF_WAIT = Duration.ofSeconds(1);

    private final String subject;
    private final Supplier<WorkGate> gate;
    private final BusyRetry retry = new BusyRetry();
    private final Span text = new Span();
    private final ProgressIndicator bar;
    private final NativeButton action = new NativeButton("", _ -> cancelOrRestart());
    private @Nullable CompletableFuture<?> running;
    private Runnable restart = () -> {};

    /// Changes whenever work is stopped, so that a result which was already on its way is ignored.
    private int generation;

    /// @param subject a noun in lower case, such as `assessment`
    public CalculationStatus(String subject) {
        this(subject, PageWork::gate);
    }

    public CalculationStatus(String subject, Supplier<WorkGate> gate) {
        this.subject = subject;
        this.gate = gate;
        bar = new ProgressIndicator("Progress of the " + subject);
        addClassName("calculation-status");
        text.getElement().setAttribute("role", "status");
        action.addClassNames("btn", "small");
        add(text, bar, action);
        setVisible(false);
    }

    /// Replaces the work in progress.
    ///
    /// @param show is called in the page's session, unless the work has been stopped
    public <T> void start(Function<CalculationProgress, T> work, Consumer<T> show) {
        start(work, show, Duration.ZERO);
    }

    private <T> void start(Function<CalculationProgress, T> work, Consumer<T> show, Duration wait) {
        stop();
        restart = () -> start(work, show);
        int started = generation;
        showPosition(0);
        action.setText("Cancel " + subject);
        bar.setVisible(true);
        setVisible(true);
        CompletableFuture<T> result = BackgroundCalculation.start(
                work, listener(started), gate.get(), PageWork.advisorRequest(WorkKind.CALCULATION));
        running = result;
        CompletableFuture<Boolean> ended = result.handle((_, _) -> true);
        if (ServerBusyException.ended(result)
                || (wait.isPositive()
                        && ended.copy()
                                .completeOnTimeout(false, wait.toMillis(), TimeUnit.MILLISECONDS)
                                .join())) {
            finish(result, show);
            return;
        }
        Later.show(UI.getCurrent(), ended, _ -> {
            if (generation == started) {
                finish(result, show);
            }
        });
    }

    /// Replaces the work in progress and waits up to a second, so that a quick result arrives with the page.
    public <T> void startAndWaitBriefly(Function<CalculationProgress, T> work, Consumer<T> show) {
        start(work, show, BRIEF_WAIT);
    }

    private <T> void finish(CompletableFuture<T> result, Consumer<T> show) {
        stop();
        if (ServerBusyException.ended(result)) {
            text.setText(ServerBusyException.MESSAGE);
            bar.setVisible(false);
            setVisible(true);
            retry.schedule(restart);
            return;
        }
        Optional<String> exceeded = BudgetExceededException.messageOf(result);
        if (exceeded.isPresent()) {
            offerRestart(exceeded.get() + " Use fewer VMs or workloads, or run faultline advise.");
            return;
        }
        if (result.isCompletedExceptionally()) {
            offerRestart("The " + subject + " failed.");
        }
        show.accept(result.join());
    }

    private CalculationProgress listener(int started) {
        CalculationProgress steps = bar.restart();
        var latest = new AtomicInteger();
        SerializableRunnable draw = () -> {
            if (generation == started) {
                showPosition(latest.get());
            }
        };
        Runnable push = UI.getCurrent().accessLater(draw, () -> {});
        IntConsumer moved = position -> {
            if (latest.getAndSet(position) != position) {
                Thread.startVirtualThread(push);
            }
        };
        return CalculationProgress.of(
                (done, total) -> {
                    moved.accept(0);
                    steps.report(done, total);
                },
                moved);
    }

    private void showPosition(int position) {
        text.setText("The " + subject
                + (position == 0 ? " is running…" : " is waiting: position " + position + " in the queue."));
    }

    public void stop() {
        generation++;
        retry.cancel();
        if (running != null) {
            running.cancel(false);
            running = null;
        }
        setVisible(false);
    }

    private void cancelOrRestart() {
        if (running == null && !retry.isPending()) {
            restart.run();
        } else {
            stop();
            offerRestart("The " + subject + " was cancelled.");
        }
    }

    private void offerRestart(String message) {
        text.setText(message);
        action.setText("Restart " + subject);
        bar.setVisible(false);
        setVisible(true);
    }
}
