package io.faultline.workbench.load;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Measures the heap, the processor time and the scheduling delay of this process. For use by one thread.
public final class JvmLoad {
    /// A server that refuses work may not collect its garbage for hours, so an unchanged reading has to expire.
    private static final long HEAP_READING_NANOS = 30_000_000_000L;

    /// Only the pools of long-lived objects support a usage threshold.
    private final List<MemoryPoolMXBean> oldPools = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
            .toList();
    private double heapShare;
    private long heapChangedAt;
    private long cpuNanos;
    private long sampledAt = System.nanoTime();
    private long probeStartedAt;
    private CompletableFuture<Long> probeRanAt = CompletableFuture.completedFuture(0L);

    /// Completes the figures of the attempts to a sample of the time since the last call.
    public LoadSample sample(int pages, boolean exam, Duration attemptLag) {
        long now = System.nanoTime();
        Duration lag = Duration.ofNanos(Math.max(attemptLag.toNanos(), measureUpdateLag(now)));
        return new LoadSample(pages, exam, lag, measureHeap(now), measureCpu(now));
    }

    /// Pages are updated on virtual threads, which can fall behind while the attempts are still punctual.
    private long measureUpdateLag(long now) {
        long lag = probeRanAt.getNow(now) - probeStartedAt;
        if (probeRanAt.isDone()) {
            probeStartedAt = now;
            probeRanAt = CompletableFuture.supplyAsync(System::nanoTime, Thread::startVirtualThread);
        }
        return lag;
    }

    private double measureHeap(long now) {
        double share = 0;
        for (MemoryPoolMXBean pool : oldPools) {
            MemoryUsage collected = pool.getCollectionUsage();
            if (collected != null && collected.getMax() > 0) {
                share = Math.max(
                        share, Math.min(collected.getUsed(), pool.getUsage().getUsed()) / (double) collected.getMax());
            }
        }
        if (share != heapShare) {
            heapShare = share;
            heapChangedAt = now;
        }
        return now - heapChangedAt < HEAP_READING_NANOS ? share : 0;
    }

    private double measureCpu(long now) {
        long total = ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toNanos();
        double cores = (total - cpuNanos) / (double) Math.max(1, now - sampledAt);
        cpuNanos = total;
        sampledAt = now;
        return Math.min(1, cores / Runtime.getRuntime().availableProcessors());
    }
}
