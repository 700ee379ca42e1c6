package io.faultline.ui.environment;

import com.vaadin.flow.component.UI;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.planning.workshop.analysis.FailureSweeps;
import io.faultline.planning.workshop.analysis.FailureSweeps.Subscription;
import io.faultline.planning.workshop.analysis.SweepProgress;
import io.faultline.ui.work.BusyRetry;
import io.faultline.ui.work.PageWork;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// Follows the sweeps of several subjects for one component. Use it in the page's session.
public final class SweepFollower {

    private static final long REFRESH_MILLIS = 200;

    private final List<AnalysisSubject> subjects;
    private final FailureSweeps sweeps;
    private final Runnable refresh;
    private final AtomicBoolean refreshPending = new AtomicBoolean();
    private List<Subscription> subscriptions = List.of();
    private boolean following;
    private final BusyRetry retry = new BusyRetry();
    private Runnable resubscribe = () -> {};

    /// @param refresh is called in the page's session when more may be known
    public SweepFollower(List<AnalysisSubject> subjects, FailureSweeps sweeps, Runnable refresh) {
        this.subjects = subjects;
        this.sweeps = sweeps;
        this.refresh = refresh;
    }

    /// Starts following the sweeps.
    ///
    /// @param all whether to simulate every failure, or only those that are requested
    public void start(UI ui, boolean all) {
        stop();
        following = true;
        IntFunction<Subscription> subscribe = index ->
                sweeps.subscribe(PageWork.request(WorkKind.FAILURE_SWEEP), subjects.get(index), all, _ -> push(ui));
        resubscribe = () -> follow(
                index -> subscriptions.get(index).canRetry() ? subscribe.apply(index) : subscriptions.get(index));
        follow(subscribe);
    }

    private void follow(IntFunction<Subscription> subscription) {
        subscriptions =
                IntStream.range(0, subjects.size()).mapToObj(subscription).toList();
        retryIfRefused();
        refresh.run();
    }

    private void retryIfRefused() {
        if (following && subscriptions.stream().anyMatch(Subscription::canRetry)) {
            retry.schedule(resubscribe);
        }
    }

    /// Combines results that follow each other closely, and keeps the page's work off the simulation's thread.
    private void push(UI ui) {
        if (refreshPending.compareAndSet(false, true)) {
            CompletableFuture.delayedExecutor(REFRESH_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                    .execute(() -> {
                        refreshPending.set(false);
                        ui.accessLater(this::refreshIfFollowing, () -> {}).run();
                    });
        }
    }

    private void refreshIfFollowing() {
        if (following) {
            refresh.run();
        }
    }

    public void stop() {
        following = false;
        retry.cancel();
        subscriptions.forEach(Subscription::cancel);
    }

    public boolean isFollowing() {
        return following;
    }

    /// Returns whether the server was too busy for a sweep, which is then requested again.
    public boolean isRefused() {
        return retry.isPending();
    }

    public void request(int subject, SingleFailure failure) {
        subscriptions.get(subject).request(failure);
        retryIfRefused();
    }

    /// Returns the progress of each subject, in order.
    public List<SweepProgress> progress() {
        return subscriptions.stream().map(Subscription::progress).toList();
    }
}
