package io.faultline.ui.lab;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.UIDetachedException;
import com.vaadin.flow.server.Command;
import com.vaadin.flow.server.communication.PushConnection;
import io.faultline.lab.Mode;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Purpose;
import io.faultline.workbench.model.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The one subscription of a screen. Views come on a thread of the workbench; they are merged until the session is
/// free, so that a slow browser gets fewer views and never old ones. A page that nobody sees is sent nothing.
final class Feed implements AutoCloseable {
    private static final long MAX_DISCONNECTED_NANOS = 15_000_000_000L;

    /// Virtual threads run in the order of their arrival, so the views of an exam would wait for those of all labs.
    private static final Executor EXAM_THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("exam-view").factory());

    private final Executor threads;
    private final UI ui;
    private final Consumer<BenchView> screen;
    private final Subscription subscription;
    private @Nullable BenchView waiting;
    private boolean asked;
    private boolean hidden;
    private long connectedAt = System.nanoTime();
    private boolean wasConnected;
    private boolean disconnected;

    private Feed(UI ui, Attempt attempt, Consumer<BenchView> screen) {
        boolean exam = attempt.mode() == Mode.EXAM && attempt.purpose() != Purpose.PRACTICE;
        this.threads = exam ? EXAM_THREADS : Thread.ofVirtual().name("bench-view")::start;
        this.ui = ui;
        this.screen = screen;
        this.subscription =
                attempt.subscribe(this::take, () -> access(() -> ui.getPage().reload()));
    }

    static Feed of(UI ui, Attempt attempt, Consumer<BenchView> screen) {
        return new Feed(ui, attempt, screen);
    }

    /// The page is seen again, or no longer.
    synchronized void hide(boolean isHidden) {
        hidden = isHidden;
        ask();
    }

    private synchronized void take(BenchView view) {
        waiting = waiting == null ? view : merged(waiting, view);
        ask();
    }

    private void ask() {
        if (waiting == null || asked || hidden) {
            return;
        }
        asked = true;
        access(this::show);
    }

    private void access(Command work) {
        // A thread of our own: with the session free, the work would else be done on the workbench's.
        threads.execute(() -> {
            if (!tryAccess(ui, work)) {
                close();
            }
        });
    }

    /// Returns false if the page has been closed, or if the server is stopping and no longer sends updates.
    static boolean tryAccess(UI ui, Command work) {
        try {
            ui.access(work);
            return true;
        } catch (RuntimeException failure) {
            if (failure instanceof UIDetachedException || failure.getCause() instanceof RejectedExecutionException) {
                return false;
            }
            throw failure;
        }
    }

    private void show() {
        BenchView next;
        synchronized (this) {
            next = waiting;
            waiting = null;
            asked = false;
        }
        if (next != null) {
            screen.accept(next);
        }
        leaveIfDisconnected();
    }

    /// A browser that crashes or loses its network cannot say so, and its page would keep the clock running until
    /// Vaadin has missed three heartbeats.
    private void leaveIfDisconnected() {
        PushConnection push = ui.getInternals().getPushConnection();
        if (!disconnected) {
            connectedAt = System.nanoTime();
        }
        boolean connected = push != null && push.isConnected();
        wasConnected |= connected;
        disconnected = wasConnected && !connected;
        if (disconnected && System.nanoTime() - connectedAt > MAX_DISCONNECTED_NANOS) {
            close();
            ui.getPage().reload();
        }
    }

    /// What a screen that has not seen the first has to be told in place of both.
    static BenchView merged(BenchView first, BenchView then) {
        if (then.full()) {
            return then;
        }
        return new BenchView(
                then.attempt(),
                then.seq(),
                first.full(),
                then.now(),
                then.pace(),
                then.state(),
                joined(first.newEvents(), then.newEvents()),
                then.pending(),
                then.nextFault(),
                then.flows(),
                then.speeds(),
                then.sheet(),
                then.notices(),
                joined(first.newCommands(), then.newCommands()),
                joined(first.newConsole(), then.newConsole()),
                then.hiddenSetup(),
                then.outages());
    }

    private static <T> List<T> joined(List<T> first, List<T> then) {
        List<T> all = new ArrayList<>(first);
        all.addAll(then);
        return List.copyOf(all.subList(Math.max(0, all.size() - Glance.KEPT), all.size()));
    }

    @Override
    public void close() {
        subscription.close();
    }
}
