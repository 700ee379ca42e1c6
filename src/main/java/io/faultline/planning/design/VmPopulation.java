package io.faultline.planning.design;

import static io.faultline.advisor.ScenarioField.LARGEST_DISK;
import static io.faultline.advisor.ScenarioField.LARGEST_VM;
import static io.faultline.advisor.ScenarioField.VM_COUNT;
import static io.faultline.advisor.ScenarioField.VM_MEMORY;
import static io.faultline.advisor.ScenarioField.WRITES;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.VmSettings;
import io.faultline.advisor.Workload;
import io.faultline.planning.design.GroupFigure.Basis;
import io.faultline.planning.design.workload.GroupWorkload;
import io.faultline.planning.design.workload.TotalDivider;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Derives the workload in each group from what the scenario states.
///
/// Stated figures are kept exactly. What is missing is assumed small enough that it cannot by itself overload stated
/// hosts or links: the verdict then asks for the figure instead of failing on an invented one.
final class VmPopulation implements VmFigures {

    static final long MB = 1L << 20;

    private static final long USUAL_VM_MEMORY = 8L << 30;
    private static final long SMALLEST_VM_MEMORY = 32 * MB;
    private static final long USUAL_VM_WRITES = 100L << 10;

    /// What assumed figures must fit into.
    ///
    /// @param usualVms            how many VMs to assume when nothing indicates their number
    /// @param mostVms             how many to assume at most
    /// @param memoryBytes         memory that stated hosts offer after a failure
    /// @param writeBytesPerSecond what stated links carry
    record Bounds(int usualVms, int mostVms, long memoryBytes, long writeBytesPerSecond) {}

    private final List<GroupOutline> groups;
    private final Holdings have;
    private final Bounds bounds;
    private final TotalDivider totals;
    private final long[] counts;
    private final GroupFigure[] memory;
    private final GroupFigure[] vcpus;
    private final GroupFigure[] busyCores;
    private final GroupFigure[] disks;
    private final GroupFigure[] writes;
    private final GroupFigure[] averages;
    private final int groupOfLargestDisk;
    private Basis countOfOpenGroups = Basis.ASSUMED;
    private int groupOfLargestVm = -1;

    /// @param conflicts receives each stated total that contradicts other figures, with the reason
    VmPopulation(List<GroupOutline> groups, Holdings have, Bounds bounds, Map<ScenarioField<?>, String> conflicts) {
        this.groups = groups;
        this.have = have;
        this.bounds = bounds;
        totals = new TotalDivider(groups, have, conflicts);
        counts = provisionalCounts();
        memory = totals.divide(VM_MEMORY, Workload::memory, counts, MB);
        refineCounts();
        assumeMemory();
        vcpus = totals.vcpus(counts, Math.max(InputBounds.of(have, VM_COUNT).least(), statedVms()));
        busyCores = totals.busyCores(vcpus, counts);
        disks = totals.disks(counts);
        groupOfLargestDisk =
                groupWithLargest(disks, InputBounds.of(have, LARGEST_DISK).least());
        GroupFigure[] byCount = totals.averageWrites(new GroupFigure[] {GroupFigure.UNKNOWN}, counts);
        writes = totals.divide(WRITES, Workload::writes, TotalDivider.weights(byCount, counts), 0);
        averages = totals.averageWrites(writes, counts);
        assumeWrites();
    }

    @Override
    public GroupWorkload workload(int group) {
        var workload = new GroupWorkload(
                new GroupFigure(counts[group], stated(group).vms().isKnown() ? Basis.STATED : countOfOpenGroups),
                memory[group],
                vcpus[group],
                busyCores[group],
                disks[group],
                writes[group],
                averages[group]);
        return hasKnownShare(group) ? workload : workload.withSharesAs(Basis.UNSIZED_SHARE);
    }

    /// A share follows from the size of the group and that of all VMs. A group that states neither its number of VMs
    /// nor its memory counts as one VM, which says nothing about it, but leaves nearly all to the last group.
    private boolean hasKnownShare(int group) {
        IntPredicate sized =
                one -> stated(one).vms().isKnown() || stated(one).memory().isKnown();
        return (have.has(VM_COUNT) || have.has(VM_MEMORY))
                ? (sized.test(group) || stated(group).name().equals(GroupOutline.REMAINDER))
                : IntStream.range(0, counts.length).allMatch(sized);
    }

    private int count(int group) {
        return (int) counts[group];
    }

    @Override
    public List<SizedVm> vms(int group) {
        long[] sizes = vmMemory(group);
        long[] rates = Shares.equal(writes[group].amount(), count(group), 1);
        long[] diskSizes = group == groupOfLargestDisk
                ? Shares.withLargest(
                        disks[group].amount(),
                        count(group),
                        InputBounds.of(have, LARGEST_DISK).least(),
                        MB)
                : Shares.equal(disks[group].amount(), count(group), MB);
        return IntStream.range(0, sizes.length)
                .mapToObj(vm -> new SizedVm("", group, -1, sizes[vm], diskSizes[vm], rates[vm], VmSettings.NONE))
                .toList();
    }

    private long[] vmMemory(int group) {
        return group == groupOfLargestVm
                ? Shares.withLargest(
                        memory[group].amount(),
                        count(group),
                        InputBounds.of(have, LARGEST_VM).least(),
                        MB)
                : Shares.equal(memory[group].amount(), count(group), MB);
    }

    private Workload stated(int group) {
        return groups.get(group).workload();
    }

    private int[] groupsWhere(IntPredicate condition) {
        return IntStream.range(0, groups.size()).filter(condition).toArray();
    }

    /// Counts one VM for each workload that states none, and leaves the rest to the last group.
    private long[] provisionalCounts() {
        long[] provisional =
                groups.stream().mapToLong(group -> group.workload().vms().or(1)).toArray();
        int last = provisional.length - 1;
        if (!stated(last).vms().isKnown()) {
            long total = have.get(VM_COUNT).map(Integer::longValue).orElseGet(this::usualCount);
            provisional[last] = Math.max(1, total - (Arrays.stream(provisional).sum() - 1));
        }
        return provisional;
    }

    /// Returns the number of VMs to divide a total by. It follows the hosts of a design only if no memory is stated.
    private long usualCount() {
        long count = 0;
        long rest = InputBounds.of(have, VM_MEMORY).least();
        for (GroupOutline group : groups) {
            count +=
                    group.workload().memory().isKnown() ? group.workload().vms().or(1) : 0;
            rest -= group.workload().memory().or(0L);
        }
        return have.has(VM_MEMORY) ? count + Math.min(bounds.mostVms(), rest / USUAL_VM_MEMORY) : bounds.usualVms();
    }

    private long statedVms() {
        return groups.stream().mapToLong(group -> group.workload().vms().or(0)).sum();
    }

    private void refineCounts() {
        int[] open = groupsWhere(group -> !stated(group).vms().isKnown());
        long stated = statedVms();
        if (!have.has(VM_COUNT)) {
            countByMemory(open, stated);
            return;
        }
        long rest = InputBounds.of(have, VM_COUNT).least() - stated;
        if (rest < open.length || (open.length == 0 && rest > 0)) {
            totals.conflict(VM_COUNT, "the workloads, which have " + (stated + open.length) + " VMs");
            return;
        }
        long[] weights = Arrays.stream(open)
                .mapToLong(group -> isAssumed(memory[group]) ? counts[group] * USUAL_VM_MEMORY : memory[group].amount())
                .toArray();
        long[] shares = Shares.proportional(rest, weights, 1);
        for (int i = 0; i < open.length; i++) {
            counts[open[i]] = shares[i];
        }
        countOfOpenGroups = open.length == 1 ? Basis.STATED : Basis.SHARE;
    }

    private void countByMemory(int[] open, long statedVms) {
        long largest = InputBounds.of(have, LARGEST_VM).least();
        long allMemory =
                Arrays.stream(open).mapToLong(group -> memory[group].amount()).sum();
        long available = Math.max(1, bounds.mostVms() - statedVms - 2L * open.length);
        long size = Math.max(USUAL_VM_MEMORY, Math.ceilDiv(allMemory, available));
        size = largest == 0 ? size : Math.max(Math.min(size, largest), Math.ceilDiv(allMemory, 8L * bounds.mostVms()));
        int fullest = Arrays.stream(open)
                .boxed()
                .max(Comparator.comparingLong(group -> memory[group].amount()))
                .orElse(-1);
        for (int group : open) {
            long amount = memory[group].amount();
            if (!isAssumed(memory[group])) {
                boolean hasLargest = group == fullest && largest > 0 && amount >= largest;
                counts[group] = hasLargest ? 1 + Math.ceilDiv(amount - largest, size) : Math.ceilDiv(amount, size);
            }
        }
    }

    private void assumeMemory() {
        long largest = InputBounds.of(have, LARGEST_VM).least();
        int[] open = groupsWhere(group -> isAssumed(memory[group]));
        long size = assumedAmountPerVm(memory, open, bounds.memoryBytes() - largest, USUAL_VM_MEMORY);
        size = Math.max(SMALLEST_VM_MEMORY, size / SMALLEST_VM_MEMORY * SMALLEST_VM_MEMORY);
        size = largest == 0 ? size : Math.min(size, largest);
        for (int group : open) {
            memory[group] = new GroupFigure(counts[group] * size, Basis.ASSUMED);
        }
        if (largest > 0) {
            placeLargestVm(largest, open, size);
        }
    }

    private void placeLargestVm(long largest, int[] open, long assumedSize) {
        groupOfLargestVm = groupWithLargest(memory, largest);
        if (groupOfLargestVm < 0 && open.length > 0) {
            groupOfLargestVm = open[open.length - 1];
            long amount = largest + (counts[groupOfLargestVm] - 1) * assumedSize;
            memory[groupOfLargestVm] = new GroupFigure(amount, Basis.ASSUMED);
        }
        // A share is rounded.
        boolean exceeded = groupsWhere(group ->
                                memory[group].amount() / counts[group] > largest + (memory[group].isShare() ? MB : 0))
                        .length
                > 0;
        if (groupOfLargestVm < 0 || exceeded) {
            totals.conflict(LARGEST_VM, "the number of VMs and their memory");
        }
    }

    /// Returns the largest group whose total admits a largest VM or disk of this size; -1 if there is none.
    private int groupWithLargest(GroupFigure[] figures, long largest) {
        return IntStream.range(0, groups.size())
                .filter(group ->
                        largest > 0 && Shares.admitsLargest(figures[group].amount(), count(group), largest, MB))
                .boxed()
                .max(Comparator.comparingLong(group -> figures[group].amount()))
                .orElse(-1);
    }

    /// An assumed peak is at least the group's average.
    private void assumeWrites() {
        int[] open = groupsWhere(group -> isAssumed(writes[group]));
        long rate = Math.max(1, assumedAmountPerVm(writes, open, bounds.writeBytesPerSecond(), USUAL_VM_WRITES));
        for (int group : open) {
            long least = Math.ceilDiv(averages[group].amount(), counts[group]);
            writes[group] = new GroupFigure(counts[group] * Math.max(least, rate), Basis.ASSUMED);
        }
    }

    /// Returns the usual amount, or less if it would take more than half of what the stated figures leave.
    private long assumedAmountPerVm(GroupFigure[] figures, int[] open, long capacity, long usual) {
        long stated = Arrays.stream(figures).mapToLong(GroupFigure::amount).sum();
        long vms = Arrays.stream(open).mapToLong(group -> counts[group]).sum();
        return Math.min(usual, (capacity - stated) / 2 / Math.max(1, vms));
    }

    private static boolean isAssumed(GroupFigure figure) {
        return figure.basis() == Basis.ASSUMED;
    }
}
