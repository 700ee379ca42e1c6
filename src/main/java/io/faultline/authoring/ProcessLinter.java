package io.faultline.authoring;

import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkOwner;
import io.faultline.coordination.gate.WorkRequest;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.stereotype.Component;

/// Checks drafts in one [LintProcess] per kind of check, so that a full check never delays a quick one. A process
/// is reused while checks keep coming, because its start takes longer than a quick check.
@Component
final class ProcessLinter implements DraftLinter, DisposableBean {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessLinter.class);
    private static final int IDLE_MINUTES = 5;

    private final Map<CheckKind, LintProcess> processes = new ConcurrentHashMap<>();
    private final Map<CheckKind, Long> startedTasks = new EnumMap<>(CheckKind.class);
    private final WorkGate gate;
    private volatile boolean stopping;

    ProcessLinter(WorkGate gate) {
        this.gate = gate;
    }

    /// A refusal loses nothing: the checks stay in the database, and [DraftCheckQueue] asks again periodically.
    @Override
    public void execute(CheckKind kind, Runnable task) {
        WorkKind work = kind == CheckKind.QUICK ? WorkKind.QUICK_LAB_CHECK : WorkKind.FULL_LAB_CHECK;
        var _ = gate.submit(WorkRequest.of(work, WorkOwner.SERVER), _ -> {
            requireRunning();
            long number = countTask(kind);
            try {
                task.run();
            } catch (RuntimeException | Error failure) {
                LOG.error("A lab check failed", failure);
            }
            CompletableFuture.delayedExecutor(IDLE_MINUTES, TimeUnit.MINUTES).execute(() -> stopIfIdle(kind, number));
            return number;
        });
    }

    private synchronized long countTask(CheckKind kind) {
        return startedTasks.merge(kind, 1L, Long::sum);
    }

    private synchronized void stopIfIdle(CheckKind kind, long lastTask) {
        if (startedTasks.getOrDefault(kind, 0L) == lastTask) {
            stopProcess(kind);
        }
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

        List.of(CheckKind.values()).forEach(this::stopProcess);
    }
}
