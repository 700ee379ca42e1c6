package io.faultline.coordination.gate;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.Objects;

/// The last part of the heap, which long work must leave to pages and attempts.
final class HeapReserve {

    private static final double USABLE_SHARE = 0.85;

    private HeapReserve() {}

    /// Asks for both figures, because the current one includes garbage and the collected one can be outdated.
    static boolean isUsedUp() {
        Runtime runtime = Runtime.getRuntime();
        double usable = USABLE_SHARE * runtime.maxMemory();
        return runtime.totalMemory() - runtime.freeMemory() > usable && bytesAfterCollection() > usable;
    }

    private static long bytesAfterCollection() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .map(MemoryPoolMXBean::getCollectionUsage)
                .filter(Objects::nonNull)
                .mapToLong(MemoryUsage::getUsed)
                .sum();
    }
}
