package io.faultline.planning.search.sizing;

import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_STORAGE;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.assessment.check.OrderableSizes;
import io.faultline.planning.search.remedy.Bisection;
import io.faultline.spaces.MediaType;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The sizes in which one part can be ordered.
///
/// @param sizes ascending; not empty
/// @param usualLimit above this size, more hosts are preferred
record SizeOptions<T extends Comparable<T>>(ScenarioField<T> field, List<T> sizes, T usualLimit) {

    private static final long GIGA = 1_000_000_000L;

    static SizeOptions<Long> memory(ScenarioField<Long> field) {
        return new SizeOptions<>(field, OrderableSizes.HOST_MEMORY, 1536L << 30);
    }

    static SizeOptions<Integer> cores(ScenarioField<Integer> field, int sockets) {
        return new SizeOptions<>(
                field,
                Stream.of(8, 12, 16, 24, 32, 48, 56, 64, 96, 128)
                        .map(each -> each * sockets)
                        .toList(),
                64 * sockets);
    }

    /// Returns the cores of a host with a processor whose name states them.
    static SizeOptions<Integer> namedCores(ScenarioField<Integer> field, int each, int fewestSockets, int mostSockets) {
        return new SizeOptions<>(
                field,
                IntStream.rangeClosed(fewestSockets, mostSockets)
                        .mapToObj(sockets -> sockets * each)
                        .toList(),
                mostSockets * each);
    }

    /// A small standalone host has one socket.
    static SizeOptions<Integer> standaloneCores(ScenarioField<Integer> field) {
        SizeOptions<Integer> twoSockets = cores(field, 2);
        return new SizeOptions<>(
                field,
                Stream.concat(Stream.of(8, 12), twoSockets.sizes.stream()).toList(),
                twoSockets.usualLimit);
    }

    static SizeOptions<Long> driveSizes(MediaType media) {
        List<Long> sizes = media == MediaType.HDD
                ? giga(2_000, 4_000, 8_000, 12_000, 16_000)
                : giga(960, 1_920, 3_840, 7_680, 15_360);
        return new SizeOptions<>(CAPACITY_DRIVE_SIZE, sizes, sizes.getLast());
    }

    static SizeOptions<Integer> driveCounts(int least) {
        int most = Math.max(least, OrderableSizes.DRIVE_BAYS);
        return new SizeOptions<>(
                CAPACITY_DRIVES, IntStream.rangeClosed(least, most).boxed().toList(), most);
    }

    /// Microsoft recommends 25 Gbit/s for a pool of four or more servers.
    static SizeOptions<Long> network(int poolServers) {
        return new SizeOptions<>(
                STORAGE_NETWORK, poolServers < 4 ? giga(10, 25, 100, 200) : giga(25, 100, 200), 100 * GIGA);
    }

    /// Small sizes have steps of 256 GB, because the bill rounds them up again to decimal terabytes.
    static SizeOptions<Long> secondSiteStorage() {
        List<Long> sizes = LongStream.rangeClosed(1, 4 * 16_384)
                .filter(quarters -> quarters < 16 || quarters % 4 == 0)
                .mapToObj(quarters -> quarters << 38)
                .toList();
        return new SizeOptions<>(SECOND_SITE_STORAGE, sizes, sizes.getLast());
    }

    private static List<Long> giga(long... amounts) {
        return LongStream.of(amounts).mapToObj(amount -> amount * GIGA).toList();
    }

    /// Returns the size of an existing host and the larger ones.
    SizeOptions<T> from(Holdings present) {
        return present.get(field)
                .map(least -> new SizeOptions<>(
                        field,
                        Stream.concat(Stream.of(least), sizes.stream().filter(size -> size.compareTo(least) > 0))
                                .toList(),
                        Collections.max(List.of(least, usualLimit))))
                .orElse(this);
    }

    /// Sets the largest size, unless the hardware has one.
    Holdings fill(Holdings hardware, boolean usual) {
        return hardware.has(field) ? hardware : hardware.with(field, usual ? usualLimit : sizes.getLast());
    }

    /// Returns a holding of only the next larger or smaller size.
    Optional<Holdings> next(Holdings hardware, int step) {
        return hardware.get(field)
                .map(size -> sizes.indexOf(size) + step)
                .filter(index -> index >= 0 && index < sizes.size())
                .map(index -> Holdings.UNKNOWN.with(field, sizes.get(index)));
    }

    /// Bisects for the smallest size that suffices. The present size stays if no smaller one does.
    Holdings shrink(Holdings hardware, Predicate<Holdings> suffices) {
        return shrink(hardware, Holdings.UNKNOWN, suffices);
    }

    /// Does the same from a lower bound, which is tried first because it mostly suffices.
    Holdings shrink(Holdings hardware, Holdings lowerBound, Predicate<Holdings> suffices) {
        int present = countBelow(hardware);
        int least = lowerBound.has(field) ? countBelow(lowerBound) : 0;
        LongPredicate test = index -> suffices.test(hardware.with(field, sizes.get((int) index)));
        long found = least < present && test.test(least) ? least : Bisection.between(least, present, test);
        return found == present ? hardware : hardware.with(field, sizes.get((int) found));
    }

    private int countBelow(Holdings hardware) {
        int index = Collections.binarySearch(sizes, hardware.get(field).orElseThrow());
        return index < 0 ? -index - 1 : index;
    }
}
