package io.faultline.authoring;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.stereotype.Component;

/// Checks drafts in one [LintProcess] per kind of check, so that a full check never delays a quick one. A process
/// is reused while checks keep coming, because its start takes longer than a quick check.
@Component
final class ProcessLinter implements DraftLinter, DisposableBean {
    private static final int IDLE_MINUTES = 5;

    private final Map<CheckKind, LintProcess> processes = new ConcurrentHashMap<>();
    private final ThreadPoolExecutor quickThread = newThread(CheckKind.QUICK);
    private final ThreadPoolExecutor fullThread = newThread(CheckKind.FULL);
    private volatile boolean stopping;

    /// One waiting task is enough, because each empties the queue in the database.
    private ThreadPoolExecutor newThread(CheckKind kind) {
        var executor = new ThreadPoolExecutor(
                1,
                1,
                IDLE_MINUTES,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(1),
                work -> Thread.ofPlatform().daemon().name("lab-check").unstarted(() -> {
                    try {
                        work.run();
                    } finally {
                        stopProcess(kind);
                    }
                }),
                new ThreadPoolExecutor.DiscardPolicy());
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    @Override
    public void execute(CheckKind kind, Runnable task) {
        (kind == CheckKind.QUICK ? quickThread : fullThread).execute(task);
    }

    @Override
    public LintReport check(CheckKind kind, Map<String, String> files, IntConsumer progress) {
        requireRunning();
        LintProcess process = processes.get(kind);
        if (process == null || !process.isAlive()) {
            process = new LintProcess(kind);
            processes.put(kind, process);
        }
        try {
            LintReport report = process.check(files, kind.timeLimit(), progress);
            requireRunning();
            return report;
        } catch (RuntimeException canceled) {
            stopProcess(kind);
            throw canceled;
        }
    }

    private void requireRunning() {
        if (stopping) {
            throw new CancellationException("The server is stopping.");
        }
    }

    private void stopProcess(CheckKind kind) {
        Optional.ofNullable(processes.remove(kind)).ifPresent(LintProcess::close);
    }

    @Override
    public void destroy() {
        stopping = true;
        quickThread.shutdown();
        fullThread.shutdown();
        List.of(CheckKind.values()).forEach(this::stopProcess);
    }
}
