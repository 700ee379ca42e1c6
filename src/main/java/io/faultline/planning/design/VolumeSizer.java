package io.faultline.planning.design;

import static io.faultline.advisor.ScenarioField.RESILIENCY;
import static io.faultline.advisor.ScenarioField.USABLE_CAPACITY;
import static io.faultline.advisor.ScenarioField.WINDOWS;

import io.faultline.advisor.ActualLayout.ActualVolume;
import io.faultline.advisor.PoolSize;
import io.faultline.pool.VolumeLimits;
import io.faultline.spaces.Resiliency;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/// Sizes the shared volumes for growth and headroom, in round sizes, as far as the pool has room.
final class VolumeSizer {

    private static final long GB = 1L << 30;
    private static final long TB = 1L << 40;

    /// A full volume pauses its VMs, so even a policy without headroom leaves this much free.
    private static final int LEAST_FREE_PERCENT = 5;

    private final InfrastructureDesign design;
    private final StorageLayout layout;
    private final StorageDemand demand;
    private final long[] used;
    private final long[] logs;
    private final long[] replicated;
    private final long largestVolume;

    VolumeSizer(InfrastructureDesign design) {
        this.design = design;
        layout = design.storage();
        demand = new StorageDemand(design);
        used = new long[layout.volumeBytes().size()];
        logs = new long[used.length];
        replicated = new long[used.length];
        ToLongFunction<DesignVm> logSizes = demand.logSizes();
        for (DesignVm vm : design.vms()) {
            if (vm.volume() >= 0 && vm.volume() < used.length) {
                used[vm.volume()] += vm.diskBytes();
                logs[vm.volume()] += logSizes.applyAsLong(vm);
                replicated[vm.volume()] += design.group(vm).replicaTarget() == ReplicaTarget.NONE ? 0 : vm.diskBytes();
            }
        }
        largestVolume = isPooled() ? VolumeLimits.of(design.get(WINDOWS)).sizeBytes() : Long.MAX_VALUE;
    }

    List<DesignVolume> volumes() {
        List<ActualVolume> listed = layout.listed();
        long[] simulated = used.length == 0 ? used : equalized(sizes());
        long[] sizes = isShortOfSpace() ? extended() : simulated;
        boolean known = hasKnownSizes();
        // An assumed size must not fill up with the logs of an initial replication, which can be as large as the disks.
        boolean assumed = !known && !design.isCurrent() && !isPooled() && !demand.hasNewArray();
        return IntStream.range(0, sizes.length)
                .mapToObj(index -> new DesignVolume(
                        listed.isEmpty()
                                ? "Volume" + (index + 1)
                                : listed.get(index).name(),
                        sizes[index],
                        used[index],
                        demand.grown(used[index]),
                        resiliency(index),
                        known ? listed.get(index).listedBytes() : 0,
                        Math.max(sizes[index], simulated[index]) + (assumed ? replicated[index] : 0)))
                .toList();
    }

    private boolean hasKnownSizes() {
        return !layout.listed().isEmpty() && layout.listed().stream().allMatch(volume -> volume.listedBytes() > 0);
    }

    /// Returns whether a kept volume of an array has little free space or an unknown size, or must meet a policy.
    private boolean isShortOfSpace() {
        return !design.isCurrent()
                && !isPooled()
                && layout.listed().stream()
                        .anyMatch(volume -> volume.listedBytes() < volume.sizeBytes() || policyHeadroom() > 0);
    }

    private int policyHeadroom() {
        return design.scenario().policy().headroomPercent().orElse(0);
    }

    /// Keeps each listed size that holds its disks with growth and the policy's headroom, and sizes the others like new
    /// volumes. VMs that are off may be anywhere, so they count only if all volumes together have no room for them.
    private long[] extended() {
        List<ActualVolume> listed = layout.listed();
        long capacity = Math.max(
                design.layout().readings().sharedBytes(),
                listed.stream().mapToLong(ActualVolume::listedBytes).sum());
        LongUnaryOperator required = bytes -> policyHeadroom() == 0
                ? demand.grown(bytes)
                : StorageDemand.withHeadroom(demand.grown(bytes), policyHeadroom());
        boolean fitsAll = required.applyAsLong(layout.totalBytes()) <= capacity;
        return eachVolume(index -> {
            long size = listed.get(index).listedBytes();
            long wanted = wanted(index);
            return size > 0 && size >= required.applyAsLong(fitsAll ? used[index] : today(index))
                    ? size
                    : VendorUnits.roundUp(Math.max(GB, wanted), step(wanted));
        });
    }

    /// Divides the same total equally if the VMs are assumed and still fit with growth and the stated headroom.
    private long[] equalized(long[] sizes) {
        if (design.hasActualVms() || !layout.listed().isEmpty()) {
            return sizes;
        }
        long each = sum(sizes) / sizes.length / GB * GB;
        int free = Math.max(LEAST_FREE_PERCENT, policyHeadroom());
        boolean fits = IntStream.range(0, sizes.length)
                .allMatch(index -> StorageDemand.withHeadroom(demand.grown(used[index] + logs[index]), free) <= each);
        return fits && each * sizes.length >= layout.totalBytes() ? eachVolume(_ -> each) : sizes;
    }

    private boolean isPooled() {
        return layout.kind() == StorageLayout.Kind.POOL;
    }

    private Optional<Resiliency> resiliency(int index) {
        Optional<Resiliency> listed =
                design.isCurrent() ? layout.listed().get(index).resiliency() : Optional.empty();
        return listed.or(() -> design.values().find(RESILIENCY)).filter(_ -> isPooled());
    }

    private long[] sizes() {
        List<ActualVolume> listed = layout.listed();
        if (design.isCurrent()) {
            return listed.stream().mapToLong(ActualVolume::sizeBytes).toArray();
        }
        // The assumed size of a listed volume must not decide what a pool or its replica needs.
        if (!listed.isEmpty() && (!isPooled() || hasKnownSizes())) {
            long[] kept = eachVolume(index -> Math.max(listed.get(index).sizeBytes(), used[index]));
            if (sum(kept) <= layout.pool().map(PoolSize::usableBytes).orElse(Long.MAX_VALUE)
                    && Arrays.stream(kept).allMatch(size -> size <= largestVolume)) {
                return kept;
            }
        }
        long capacity = layout.pool().map(PoolSize::usableBytes).orElse(Long.MAX_VALUE);
        long[] wanted = eachVolume(this::wanted);
        for (long largestStep : new long[] {TB, 10 * GB, GB}) {
            long[] round = eachVolume(index ->
                    limited(index, VendorUnits.roundUp(wanted[index], Math.min(largestStep, step(wanted[index])))));
            if (sum(round) <= capacity) {
                return round;
            }
        }
        double share = Math.clamp(
                (double) (capacity - layout.totalBytes()) / (double) Math.max(1, sum(wanted) - layout.totalBytes()),
                0,
                1);
        return eachVolume(index ->
                limited(index, (today(index) + (long) (share * (double) (wanted[index] - today(index)))) / GB * GB));
    }

    /// A stated usable capacity already includes the free space of owned storage.
    private long wanted(int index) {
        int percent = Math.max(LEAST_FREE_PERCENT, design.scenario().policy().newHardwareHeadroomPercent());
        long content = design.values().isStated(USABLE_CAPACITY) && !demand.hasNewArray() ? used[index] : today(index);
        long bytes = Math.max(
                StorageDemand.withHeadroom(demand.grown(content), percent),
                demand.grown(Math.max(today(index), used[index] + logs[index])));
        // The megabytes that remain from dividing a total among the VMs must not cost another step.
        return Math.max(used[index], Math.round((double) bytes / GB) * GB);
    }

    private static long step(long bytes) {
        if (bytes > 1_000 * GB) {
            return TB / 4;
        }
        return bytes > 100 * GB ? 50 * GB : 10 * GB;
    }

    private long limited(int index, long bytes) {
        return Math.max(Math.max(GB, used[index]), Math.min(bytes, largestVolume));
    }

    private long today(int index) {
        return layout.volumeBytes().get(index);
    }

    private long[] eachVolume(IntToLongFunction size) {
        return IntStream.range(0, used.length).mapToLong(size).toArray();
    }

    private static long sum(long[] sizes) {
        return Arrays.stream(sizes).sum();
    }
}
