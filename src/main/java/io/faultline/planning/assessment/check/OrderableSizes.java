package io.faultline.planning.assessment.check;

import static io.faultline.advisor.ScenarioField.HOST_MEMORY;

import java.util.List;
import java.util.stream.Stream;

/// The sizes in which a two-socket server is commonly ordered. They are chosen, not taken from one vendor.
public final class OrderableSizes {

    /// Bytes of memory in one host, ascending.
    public static final List<Long> HOST_MEMORY = Stream.of(
                    64, 96, 128, 192, 256, 384, 512, 768, 1024, 1536, 2048, 3072, 4096)
            .map(gigabytes -> (long) gigabytes << 30)
            .toList();

    public static final int DRIVE_BAYS = 24;
    public static final long LARGEST_DRIVE = 32L << 40;

    private OrderableSizes() {}

    /// Returns the smallest memory size of at least this many bytes; whole terabytes beyond the list.
    public static long hostMemoryFor(long bytes) {
        return HOST_MEMORY.stream()
                .filter(size -> size >= bytes)
                .findFirst()
                .orElse(Math.ceilDiv(bytes, 1L << 40) << 40);
    }
}
