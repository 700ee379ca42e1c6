package io.faultline.planning.environment;

import io.faultline.advisor.Answer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/// One figure, such as memory, for each VM of an environment, with the gaps of the inventory filled.
final class VmFigure {

    private final long[] values;
    private final boolean[] read;
    private boolean known;
    private final long filler;
    private final long statedTotal;
    private final int[] scalable;

    /// Gaps get equal shares of what a stated total leaves, or else the median of the other VMs.
    ///
    /// @param stated values by the index of the VM, which outrank the listed ones and are never scaled
    /// @param usual  for the gaps if no VM has a value
    /// @param least  the smallest sensible value, to a multiple of which shares are rounded down; the
    ///               remainder is spread over the gaps, so that a stated total is kept exactly
    VmFigure(List<Optional<Long>> listed, Map<Integer, Long> stated, Optional<Long> total, long usual, long least) {
        values = new long[listed.size()];
        read = new boolean[listed.size()];
        statedTotal = stated.values().stream().mapToLong(Long::longValue).sum();
        scalable = IntStream.range(0, values.length)
                .filter(vm -> !stated.containsKey(vm))
                .toArray();
        long[] sorted = Arrays.stream(scalable)
                .mapToObj(listed::get)
                .flatMap(Optional::stream)
                .mapToLong(Long::longValue)
                .sorted()
                .toArray();
        int gaps = scalable.length - sorted.length;
        long rest = total.orElse(0L) - statedTotal - Arrays.stream(sorted).sum();
        known = gaps == 0 || (total.isPresent() && rest >= gaps * least);
        long median = sorted.length == 0 ? usual : sorted[sorted.length / 2];
        filler = gaps > 0 && known ? rest / gaps / least * least : median;
        long remainder = gaps > 0 && known ? rest - gaps * filler : 0;
        for (int vm = 0, open = gaps; vm < values.length; vm++) {
            read[vm] = stated.containsKey(vm) || listed.get(vm).isPresent();
            values[vm] = stated.getOrDefault(vm, listed.get(vm).orElse(filler));
            if (!read[vm]) {
                long extra = --open == 0 ? remainder : remainder >= least ? least : 0;
                values[vm] += extra;
                remainder -= extra;
            }
        }
    }

    /// Raises each gap to its minimum, and returns whether any was below it. A stated total is kept if it
    /// covers the minimums: the other gaps then get less.
    boolean raiseGapsTo(IntToLongFunction minimum, long step) {
        int[] gaps = IntStream.range(0, values.length)
                .filter(vm -> !read[vm])
                .boxed()
                .sorted(Comparator.<Integer>comparingLong(minimum::applyAsLong).reversed())
                .mapToInt(Integer::intValue)
                .toArray();
        if (Arrays.stream(gaps).allMatch(vm -> values[vm] >= minimum.applyAsLong(vm))) {
            return false;
        }
        long rest = Arrays.stream(gaps).mapToLong(vm -> values[vm]).sum();
        known &= rest >= Arrays.stream(gaps).mapToLong(minimum).sum();
        int open = gaps.length;
        for (int vm : gaps) {
            long share = open == 1 ? rest : rest / open / step * step;
            values[vm] = Math.max(minimum.applyAsLong(vm), known ? share : filler);
            rest -= values[vm];
            open--;
        }
        return true;
    }

    boolean canScaleTo(long total) {
        return scalable.length > 0 && total >= statedTotal;
    }

    /// Multiplies the values that are not stated by one factor, so that all add up to a total.
    void scaleTo(long total) {
        long before = total() - statedTotal;
        long after = total - statedTotal;
        int largest = scalable[0];
        for (int vm : scalable) {
            values[vm] = before == 0 ? after / scalable.length : (long) ((double) values[vm] * after / before);
            largest = values[vm] > values[largest] ? vm : largest;
        }
        values[largest] += total - total();
    }

    /// Marks the value of a VM as an estimate, which is simulated but on which no verdict may rest.
    void markEstimated(int vm, boolean totalStated) {
        read[vm] = false;
        known &= totalStated;
    }

    boolean isRead(int vm) {
        return read[vm];
    }

    /// Returns the total of some VMs, counting shares of a stated total.
    Answer<Long> totalWithShares(List<Integer> vms) {
        return known ? Answer.of(vms.stream().mapToLong(vm -> values[vm]).sum()) : totalOf(vms);
    }

    long of(int vm) {
        return values[vm];
    }

    int count() {
        return values.length;
    }

    int gaps() {
        return (int) IntStream.range(0, read.length).filter(vm -> !read[vm]).count();
    }

    /// Returns whether the total is read or stated, and not assumed.
    boolean isKnown() {
        return known;
    }

    long filler() {
        return filler;
    }

    long total() {
        return Arrays.stream(values).sum();
    }

    long largest() {
        return Arrays.stream(values).max().orElse(0);
    }

    /// Returns the total of some VMs, unless it rests on an assumption or on a share of a stated total.
    Answer<Long> totalOf(List<Integer> vms) {
        long ownGaps = vms.stream().filter(vm -> !read[vm]).count();
        return ownGaps == 0 || (known && ownGaps == gaps())
                ? Answer.of(vms.stream().mapToLong(vm -> values[vm]).sum())
                : Answer.unknown();
    }
}
