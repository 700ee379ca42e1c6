package io.faultline.ui.lab.time;

import com.vaadin.flow.component.Component;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.kernel.SimTime;
import io.faultline.rehearsal.guidance.TaskWait;
import io.faultline.ui.work.PageTask;
import io.faultline.ui.work.PageWork;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Notice;
import io.faultline.workbench.view.LearnerView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Advances the clock to the end of a wait. Initial replication takes hours of simulated time, which is minutes even
/// at the highest speed.
///
/// The wait is the command that holds the prompt, or else the migrations in progress, or else the time until the event
/// that the clock announces. It also ends before the deadline of an open task.
public final class FastForward {
    private static final int MAX_STEPS = 20_000;

    private final Attempt attempt;
    private final PageTask task;

    public FastForward(Component owner, Attempt attempt) {
        this.task = new PageTask(owner);
        this.attempt = attempt;
    }

    private static boolean has(BenchView view, Notice.Kind kind) {
        return view.notices().stream().anyMatch(notice -> notice.kind() == kind);
    }

    /// Begins to step in the background, until the wait ends or the owner leaves the page.
    ///
    /// @param refused is called when the server is busy
    public void start(Runnable refused) {
        if (!task.isActive()) {
            task.start(
                    () -> PageWork.gate()
                            .submit(
                                    PageWork.request(WorkKind.FAST_FORWARD),
                                    permit -> run(attempt, permit::checkpoint)),
                    _ -> refused.run(),
                    CompletableFuture::join);
        }
    }

    /// Begins the wait of a guided lab in the background.
    void startForTask(boolean untilResult, Runnable ended) {
        task.start(
                () -> PageWork.gate()
                        .submit(
                                PageWork.request(WorkKind.FAST_FORWARD),
                                permit -> runForTask(attempt, untilResult, permit::checkpoint)),
                _ -> {},
                result -> {
                    ended.run();
                    result.join();
                });
    }

    /// Waits until a task gets a result, or else as [TaskWait] says. The output of a command that holds the prompt is
    /// the next thing to read, unless only the result is awaited.
    ///
    /// @param checkpoint as for [#run]
    public static BenchView runForTask(Attempt attempt, boolean untilResult, Runnable checkpoint) {
        BenchView first = attempt.look().join();
        List<Boolean> openBefore = openTasks(attempt.view());
        TaskWait wait = TaskWait.begin(first.agenda(), untilResult);
        boolean endsWithScript = first.isScriptBusy() && !untilResult;
        Predicate<BenchView> waiting = view -> openTasks(attempt.view()).equals(openBefore)
                && (view.isScriptBusy()
                        || (!endsWithScript && wait.nextLimit(view.agenda()).isPresent()));
        return waiting.test(first)
                ? advance(
                        attempt,
                        first,
                        waiting,
                        view -> view.isScriptBusy()
                                ? Optional.of(view.now().plus(Duration.ofDays(1)))
                                : wait.nextLimit(view.agenda()),
                        true,
                        checkpoint)
                : first;
    }

    private static List<Boolean> openTasks(LearnerView view) {
        return view.lab().steps().stream()
                .flatMap(step -> step.tasks().stream())
                .map(view::task)
                .flatMap(task -> Stream.of(task.progress().isFinished(), task.hasFailedAction()))
                .toList();
    }

    public boolean isRefused() {
        return task.isRefused();
    }

    /// Skips the current wait, and restarts the clock if it was running and no deadline is near.
    ///
    /// @param checkpoint is called while each step is stored, and throws if the work must stop
    static BenchView run(Attempt attempt, Runnable checkpoint) {
        BenchView first = attempt.look().join();
        return advance(
                attempt,
                first,
                waitOf(first),
                _ -> Optional.empty(),
                first.pace().running(),
                checkpoint);
    }

    /// @param limit a time that the next step must not pass
    /// @param restarts whether the clock runs afterward
    private static BenchView advance(
            Attempt attempt,
            BenchView first,
            Predicate<BenchView> waiting,
            Function<BenchView, Optional<SimTime>> limit,
            boolean restarts,
            Runnable checkpoint) {
        BenchView view = first;
        boolean stopped = false;
        for (int step = 0; step < MAX_STEPS && !stopped && (step == 0 || waiting.test(view)); step++) {
            BenchView before = view;
            CompletableFuture<Void> stored = attempt.step(step > 0, limit.apply(view));
            checkpoint.run();
            stored.join();
            view = attempt.look().join();
            if (has(view, Notice.Kind.DEADLINE) && (step > 0 || !view.notices().equals(before.notices()))) {
                return view;
            }
            // The awaited operation cannot end without an action, or the attempt accepts no input.
            stopped = view.now().equals(before.now())
                    && (has(view, Notice.Kind.NOTHING_DUE)
                            || (!has(view, Notice.Kind.RUNNING)
                                    && view.pending().equals(before.pending())));
        }
        if (restarts && !has(view, Notice.Kind.NOTHING_DUE)) {
            var _ = attempt.start();
        }
        return view;
    }

    private static Predicate<BenchView> waitOf(BenchView first) {
        if (first.isScriptBusy()) {
            return BenchView::isScriptBusy;
        }
        if (isMigrating(first)) {
            return view -> isMigrating(view) && view.nextFault().equals(first.nextFault());
        }
        SimTime end =
                TimeBar.nextEvent(first).map(next -> new SimTime(next.micros())).orElse(first.now());
        return view -> end.isAfter(view.now())
                && TimeBar.nextEvent(view)
                        .filter(next -> next.micros() <= end.micros())
                        .isPresent();
    }

    private static boolean isMigrating(BenchView view) {
        return !view.state().migrations().isEmpty()
                || !view.state().maintenance().moves().isEmpty();
    }
}
