package io.faultline.console.budget;

import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Runs code that can be suspended at any depth, on its own thread. Either the caller or the coroutine runs, never
/// both, so the result does not depend on scheduling and each side sees the other's writes.
public final class Coroutine {

    /// Several times what the deepest permitted recursion needs. A virtual thread has only the default of 1 MB.
    private static final long STACK_BYTES = 4 << 20;

    /// Starting a thread costs more than a short script, so an idle one is kept for two seconds.
    private static final Executor THREADS = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            2,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform()
                    .daemon()
                    .stackSize(STACK_BYTES)
                    .name("script")
                    .inheritInheritableThreadLocals(false)
                    .factory());

    private final Semaphore bodyTurn = new Semaphore(0);
    private final Semaphore callerTurn = new Semaphore(0);
    private final Runnable body;
    private boolean started;
    private boolean finished;
    private boolean cancelled;
    private @Nullable Throwable thrown;

    public Coroutine(Runnable body) {
        this.body = body;
    }

    /// Runs the body until it suspends or ends, and rethrows what it throws.
    public void resume() {
        if (finished) {
            return;
        }
        if (started) {
            bodyTurn.release();
        } else {
            started = true;
            THREADS.execute(this::run);
        }
        callerTurn.acquireUninterruptibly();
        if (thrown instanceof Error error) {
            throw error;
        }
        if (thrown instanceof RuntimeException exception && !cancelled) {
            throw exception;
        }
    }

    private void run() {
        try {
            body.run();
        } catch (RuntimeException | Error failure) {
            thrown = failure;
        } finally {
            finished = true;
            callerTurn.release();
        }
    }

    /// Returns control to the caller of [#resume]. Only the body may call this.
    ///
    /// @throws CancellationException if the coroutine is cancelled instead of resumed
    public void suspend() {
        if (!cancelled) {
            callerTurn.release();
            bodyTurn.acquireUninterruptibly();
        }
        if (cancelled) {
            throw new CancellationException();
        }
    }

    /// Unwinds a suspended body and so releases its thread.
    public void cancel() {
        cancelled = true;
        if (started) {
            resume();
        }
    }

    public boolean isFinished() {
        return finished;
    }
}
