package io.faultline.planning.design;

import static io.faultline.advisor.ScenarioField.AVERAGE_WRITES;
import static io.faultline.advisor.ScenarioField.LARGEST_VM;
import static io.faultline.advisor.ScenarioField.VM_COUNT;
import static io.faultline.advisor.ScenarioField.VM_MEMORY;
import static io.faultline.advisor.ScenarioField.WRITES;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.VmSettings;
import io.faultline.advisor.Workload;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Derives the number, memory and write rate of the VMs in each group from what the scenario states.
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
    private final Map<ScenarioField<?>, String> conflicts;
    private final long[] counts;
    private final GroupFigure[] memory;
    private final GroupFigure[] writes;
    private int groupOfLargestVm = -1;

    /// @param conflicts receives each stated total that contradicts other figures, with the reason
    VmPopulation(List<GroupOutline> groups, Holdings have, Bounds bounds, Map<ScenarioField<?>, String> conflicts) {
        this.groups = groups;
        this.have = have;
        this.bounds = bounds;
        this.conflicts = conflicts;
        counts = provisionalCounts();
        memory = divide(VM_MEMORY, Workload::memory, MB);
        refineCounts();
        assumeMemory();
        writes = divide(WRITES, Workload::writes, 0);
        assumeWrites();
    }

    @Override
    public int count(int group) {
        return (int) counts[group];
    }

    /// The scenario states the number directly, or as what its total leaves.
    @Override
    public boolean isCountStated(int group) {
        return workload(group).vms().isKnown() || (have.has(VM_COUNT) && groups.size() == 1);
    }

    @Override
    public GroupFigure memory(int group) {
        return memory[group];
    }

    @Override
    public GroupFigure writes(int group) {
        return writes[group];
    }

    @Override
    public List<SizedVm> vms(int group) {
        long[] sizes = vmMemory(group);
        long[] rates = Shares.equal(writes[group].amount(), count(group), 1);
        return IntStream.range(0, sizes.length)
                .mapToObj(vm -> new SizedVm("", group, -1, sizes[vm], 0, rates[vm], VmSettings.NONE))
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

    private Workload workload(int group) {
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
        if (!workload(last).vms().isKnown()) {
            long total = have.get(VM_COUNT).orElse(bounds.usualVms());
            provisional[last] = Math.max(1, total - (Arrays.stream(provisional).sum() - 1));
        }
        return provisional;
    }

    /// Gives each group its own figure, or a share of what the stated total leaves.
    private GroupFigure[] divide(ScenarioField<Long> total, Function<Workload, Answer<Long>> own, long least) {
        GroupFigure[] figures = new GroupFigure[groups.size()];
        long stated = 0;
        for (int i = 0; i < figures.length; i++) {
            Answer<Long> figure = own.apply(workload(i));
            figures[i] = new GroupFigure(
                    figure.or(0L), figure.isKnown() ? GroupFigure.Basis.STATED : GroupFigure.Basis.ASSUMED);
            stated += figure.or(0L);
        }
        if (!have.has(total)) {
            return figures;
        }
        int[] open = groupsWhere(group -> !own.apply(workload(group)).isKnown());
        long[] weights = Arrays.stream(open).mapToLong(group -> counts[group]).toArray();
        long rest = InputBounds.of(have, total).least() - stated;
        if (rest < least * Arrays.stream(weights).sum() || (open.length == 0 && rest > 0)) {
            conflict(
                    total,
                    "the workloads, which add up to " + total.type().formatter().apply(stated));
            return figures;
        }
        long[] shares = Shares.proportional(rest, weights, Math.max(1, least));
        for (int i = 0; i < open.length; i++) {
            figures[open[i]] =
                    new GroupFigure(shares[i], open.length == 1 ? GroupFigure.Basis.STATED : GroupFigure.Basis.SHARE);
        }
        return figures;
    }

    private void refineCounts() {
        int[] open = groupsWhere(group -> !workload(group).vms().isKnown());
        long stated =
                groups.stream().mapToLong(group -> group.workload().vms().or(0)).sum();
        if (!have.has(VM_COUNT)) {
            countByMemory(open, stated);
            return;
        }
        long rest = InputBounds.of(have, VM_COUNT).least() - stated;
        if (rest < open.length || (open.length == 0 && rest > 0)) {
            conflict(VM_COUNT, "the workloads, which have " + (stated + open.length) + " VMs");
            return;
        }
        long[] weights = Arrays.stream(open)
                .mapToLong(group -> isAssumed(memory[group]) ? counts[group] * USUAL_VM_MEMORY : memory[group].amount())
                .toArray();
        long[] shares = Shares.proportional(rest, weights, 1);
        for (int i = 0; i < open.length; i++) {
            counts[open[i]] = shares[i];
        }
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
            memory[group] = new GroupFigure(counts[group] * size, GroupFigure.Basis.ASSUMED);
        }
        if (largest > 0) {
            placeLargestVm(largest, open, size);
        }
    }

    private void placeLargestVm(long largest, int[] open, long assumedSize) {
        groupOfLargestVm = IntStream.range(0, groups.size())
                .filter(group -> Shares.admitsLargest(memory[group].amount(), count(group), largest, MB))
                .boxed()
                .max(Comparator.comparingLong(group -> memory[group].amount()))
                .orElse(-1);
        if (groupOfLargestVm < 0 && open.length > 0) {
            groupOfLargestVm = open[open.length - 1];
            long amount = largest + (counts[groupOfLargestVm] - 1) * assumedSize;
            memory[groupOfLargestVm] = new GroupFigure(amount, GroupFigure.Basis.ASSUMED);
        }
        boolean exceeded = groupsWhere(group -> memory[group].amount() / counts[group] > largest).length > 0;
        if (groupOfLargestVm < 0 || exceeded) {
            conflict(LARGEST_VM, "the number of VMs and their memory");
        }
    }

    private void assumeWrites() {
        int[] open = groupsWhere(group -> isAssumed(writes[group]));
        long vms = Arrays.stream(open).mapToLong(group -> counts[group]).sum();
        long belowAverage = InputBounds.of(have, AVERAGE_WRITES).least()
                - Arrays.stream(writes).mapToLong(GroupFigure::amount).sum();
        long least = Math.max(1, Math.ceilDiv(belowAverage, Math.max(1, vms)));
        long rate = Math.max(least, assumedAmountPerVm(writes, open, bounds.writeBytesPerSecond(), USUAL_VM_WRITES));
        for (int group : open) {
            writes[group] = new GroupFigure(counts[group] * rate, GroupFigure.Basis.ASSUMED);
        }
    }

    /// Returns the usual amount, or less if it would take more than half of what the stated figures leave.
    private long assumedAmountPerVm(GroupFigure[] figures, int[] open, long capacity, long usual) {
        long stated = Arrays.stream(figures).mapToLong(GroupFigure::amount).sum();
        long vms = Arrays.stream(open).mapToLong(group -> counts[group]).sum();
        return Math.min(usual, (capacity - stated) / 2 / Math.max(1, vms));
    }

    private static boolean isAssumed(GroupFigure figure) {
        return figure.basis() == GroupFigure.Basis.ASSUMED;
    }

    private void conflict(ScenarioField<?> field, String others) {
        conflicts.put(
                field, field.label() + " (" + have.display(field).orElse("") + ") does not match " + others + ".");
    }
}
