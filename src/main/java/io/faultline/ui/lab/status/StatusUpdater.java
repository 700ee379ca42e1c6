package io.faultline.ui.lab.status;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.MigrationEvent;
import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Snapshot;
import io.faultline.planning.status.ResilienceStatus;
import io.faultline.planning.status.ResilienceTopic;
import io.faultline.planning.status.RunningCluster;
import io.faultline.source.Problem;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.shell.Later;
import io.faultline.ui.work.PageTask;
import io.faultline.ui.work.PageWork;
import io.faultline.workbench.Attempt;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Keeps the status of one cluster up to date. It runs one assessment at a time, and combines the changes that arrive
/// meanwhile into the next. Use it in the page's session.
final class StatusUpdater {
    /// With more VMs, failures are simulated only on request.
    static final int MOST_VMS_SIMULATED = 200;

    /// A command changes the cluster in several steps.
    private static final Duration FIRST_DELAY = Duration.ofMillis(150);
    /// Limits the cost of a cluster that keeps changing.
    private static final Duration REPEAT_DELAY = Duration.ofSeconds(1);
    /// Earlier results would only flicker.
    private static final Duration SHOW_PARTS_AFTER = Duration.ofMillis(700);

    /// An assessment, as far as it has come.
    ///
    /// @param remaining the topics that are still being simulated
    /// @param simulates false if nothing is simulated until that is requested
    record Result(ResilienceStatus status, SimTime at, List<ResilienceTopic> remaining, boolean simulates) {}

    /// Receives what the updater finds.
    interface Listener {
        void assessed(Result result);

        /// Reports why there is no status.
        void failed(String reason);

        /// Reports that the shown status no longer describes the cluster, with the reason for a delay if there is one.
        void outdated(String delay);
    }

    /// What is assessed.
    record Subject(String cluster, Advisor advisor, Scenario requirements) {
        RunningCluster at(Snapshot<FabricState> snapshot) {
            return new RunningCluster(snapshot, cluster, advisor, requirements);
        }
    }

    private final Component owner;
    private final Attempt attempt;
    private final Supplier<Optional<Subject>> subject;
    private final Listener listener;
    private final PageTask task;
    private boolean outdated = true;
    private boolean scheduled;
    private boolean requested;
    private long runs;

    /// Creates an updater.
    ///
    /// @param subject is asked before each assessment, and returns nothing while none may be shown
    StatusUpdater(Component owner, Attempt attempt, Supplier<Optional<Subject>> subject, Listener listener) {
        this.owner = owner;
        this.attempt = attempt;
        this.subject = subject;
        this.listener = listener;
        task = new PageTask(owner);
    }

    /// Returns whether a view brings a change that can affect the status. Replication cycles and the passes of a
    /// migration happen all the time, and change no verdict.
    static boolean isRelevant(Glance glance) {
        return glance.view().full()
                || !glance.view().newCommands().isEmpty()
                || glance.view().newEvents().stream().anyMatch(recorded -> !isRoutine(recorded.event()));
    }

    private static boolean isRoutine(Event event) {
        return event instanceof ReplicationEvent.ReplicationCycleStarted
                || event instanceof ReplicationEvent.ChangesReplicated
                || event instanceof MigrationEvent.MigrationPassStarted;
    }

    boolean isOutdated() {
        return outdated;
    }

    /// Notes that the cluster has changed, and plans an assessment.
    void invalidate() {
        outdated = true;
        listener.outdated("");
        if (requested) {
            // It would take long, and describe a cluster that no longer exists.
            requested = false;
            task.cancel();
        }
        if (!task.isActive()) {
            schedule(FIRST_DELAY);
        }
    }

    /// Assesses the cluster now, and simulates its failures whatever its size.
    void simulate() {
        requested = true;
        start();
    }

    private void schedule(Duration delay) {
        if (!scheduled) {
            scheduled = true;
            var timer =
                    new CompletableFuture<Boolean>().completeOnTimeout(true, delay.toMillis(), TimeUnit.MILLISECONDS);
            Later.show(UI.getCurrent(), timer, _ -> {
                scheduled = false;
                if (owner.isAttached() && !task.isActive()) {
                    start();
                }
            });
        }
    }

    private void start() {
        Subject current = subject.get().orElse(null);
        if (current == null) {
            return;
        }
        UI ui = UI.getCurrent();
        long run = ++runs;
        boolean always = requested;
        Consumer<Result> showPart = part -> Later.show(ui, CompletableFuture.completedFuture(part), _ -> {
            if (run == runs && task.isActive()) {
                listener.assessed(part);
            }
        });
        task.start(
                () -> {
                    outdated = false;
                    return PageWork.gate()
                            .submit(
                                    PageWork.request(always ? WorkKind.STATUS_SIMULATION : WorkKind.CLUSTER_STATUS),
                                    permit -> assess(current, always, showPart, permit::checkpoint));
                },
                listener::outdated,
                this::finish);
    }

    private Result assess(Subject current, boolean always, Consumer<Result> showPart, Runnable checkpoint) {
        long showFrom = System.nanoTime() + (always ? 0 : SHOW_PARTS_AFTER.toNanos());
        Snapshot<FabricState> snapshot = attempt.snapshot().join();
        RunningCluster cluster = current.at(snapshot);
        ResilienceStatus status = cluster.calculate();
        boolean simulates = always || snapshot.state().vms().size() <= MOST_VMS_SIMULATED;
        List<ResilienceTopic> remaining = simulates ? ResilienceTopic.SITUATIONS : List.of();
        while (!remaining.isEmpty()) {
            if (System.nanoTime() >= showFrom) {
                showPart.accept(new Result(status, snapshot.now(), remaining, true));
            }
            status = cluster.simulate(status, remaining.getFirst(), checkpoint);
            remaining = remaining.subList(1, remaining.size());
        }
        return new Result(status, snapshot.now(), remaining, simulates);
    }

    private void finish(CompletableFuture<Result> ended) {
        requested = false;
        if (outdated) {
            schedule(REPEAT_DELAY);
        }
        List<String> problems = PageTask.problemsOf(ended, Problem::message);
        if (problems.isEmpty()) {
            listener.assessed(ended.join());
        } else {
            listener.failed(problems.getFirst());
        }
    }
}
