package io.faultline.planning.design;

import static io.faultline.advisor.ScenarioField.VM_MEMORY;
import static io.faultline.advisor.ScenarioField.WRITES;

import io.faultline.advisor.ActualEnvironment.ActualVm;
import io.faultline.advisor.Answer;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Workload;
import io.faultline.planning.design.GroupFigure.Basis;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/// The VMs of an inventory in their groups. They keep their own figures, unless the scenario states another total for
/// a group or a higher one for all: then they are scaled in proportion.
final class ActualVms implements VmFigures {

    /// Hyper-V assigns memory in these steps.
    private static final long MEMORY_UNIT = 2L << 20;

    /// Keeps a VM without disks from looking as if its replication log overflowed.
    private static final long SMALLEST_DISK = 1L << 30;

    private final List<GroupOutline> groups;
    private final Holdings have;
    private final boolean current;
    private final Map<ScenarioField<?>, String> conflicts;
    private final List<List<ActualVm>> members = new ArrayList<>();
    private final GroupFigure[] memory;
    private final GroupFigure[] writes;

    /// @param linkBytesPerSecond what the stated links carry
    /// @param conflicts          receives each stated total that the groups exceed, with the reason
    ActualVms(
            List<GroupOutline> groups,
            Scenario scenario,
            long linkBytesPerSecond,
            Map<ScenarioField<?>, String> conflicts) {
        this.groups = groups;
        this.conflicts = conflicts;
        have = scenario.have();
        groups.forEach(_ -> members.add(new ArrayList<>()));
        scenario.actual().vms().forEach(vm -> members.get(vm.workload()).add(vm));
        memory = divide(VM_MEMORY, Workload::memory, ActualVm::memoryBytes, MEMORY_UNIT);
        writes = divide(WRITES, Workload::writes, ActualVm::writeBytesPerSecond, 1);
        current = scenario.actual().layout().current();
        if (!current) {
            limitAssumedWrites(linkBytesPerSecond);
        }
    }

    @Override
    public int count(int group) {
        return members.get(group).size();
    }

    @Override
    public boolean isCountStated(int group) {
        return true;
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
        List<ActualVm> vms = members.get(group);
        long[] sizes = Shares.scaled(figures(group, ActualVm::memoryBytes), memory[group].amount(), MEMORY_UNIT);
        long[] rates = Shares.scaled(figures(group, ActualVm::writeBytesPerSecond), writes[group].amount(), 1);
        return IntStream.range(0, vms.size())
                .mapToObj(index -> {
                    ActualVm vm = vms.get(index);
                    long disk = current ? vm.diskBytes() : Math.max(SMALLEST_DISK, vm.diskBytes());
                    return new SizedVm(vm.name(), group, vm.host(), sizes[index], disk, rates[index], vm.settings());
                })
                .toList();
    }

    private long[] figures(int group, ToLongFunction<ActualVm> figure) {
        return members.get(group).stream().mapToLong(figure).toArray();
    }

    /// What a stated total leaves goes to the groups without a figure of their own, or to all if there is none.
    private GroupFigure[] divide(
            ScenarioField<Long> total,
            Function<Workload, Answer<Long>> own,
            ToLongFunction<ActualVm> listed,
            long unit) {
        GroupFigure[] figures = new GroupFigure[groups.size()];
        for (GroupOutline group : groups) {
            Answer<Long> stated = own.apply(group.workload());
            long sum = Arrays.stream(figures(group.index(), listed)).sum();
            figures[group.index()] = new GroupFigure(stated.or(sum), stated.isKnown() ? Basis.STATED : Basis.ASSUMED);
        }
        if (!have.has(total)) {
            return figures;
        }
        long amount = InputBounds.of(have, total).least();
        long stated = sum(figures, groupsWith(figures, Basis.STATED));
        int[] open = groupsWith(figures, Basis.ASSUMED);
        if (amount < stated) {
            conflicts.put(
                    total,
                    total.label() + " (" + have.display(total).orElse("") + ") is less than the sum of the workloads ("
                            + total.type().formatter().apply(stated) + ").");
        } else if (open.length == 0) {
            scale(figures, groupsWith(figures, Basis.STATED), amount, unit, Basis.STATED);
        } else {
            scale(figures, open, amount - stated, unit, open.length == 1 ? Basis.STATED : Basis.SHARE);
        }
        return figures;
    }

    /// Assumed rates take at most half of what the links leave, so that no simulated run fails on an invented figure.
    private void limitAssumedWrites(long linkBytesPerSecond) {
        int[] open = groupsWith(writes, Basis.ASSUMED);
        long available = Math.max(0, linkBytesPerSecond - sum(writes, groupsWith(writes, Basis.STATED))) / 2;
        if (sum(writes, open) > available) {
            scale(writes, open, available, 1, Basis.ASSUMED);
        }
    }

    private static void scale(GroupFigure[] figures, int[] selected, long total, long unit, Basis basis) {
        long[] present = Arrays.stream(selected)
                .mapToLong(group -> figures[group].amount())
                .toArray();
        long[] amounts = Shares.scaled(present, total, unit);
        for (int i = 0; i < selected.length; i++) {
            figures[selected[i]] = new GroupFigure(amounts[i], basis);
        }
    }

    private static int[] groupsWith(GroupFigure[] figures, Basis basis) {
        return IntStream.range(0, figures.length)
                .filter(group -> figures[group].basis() == basis)
                .toArray();
    }

    private static long sum(GroupFigure[] figures, int[] selected) {
        return Arrays.stream(selected)
                .mapToLong(group -> figures[group].amount())
                .sum();
    }
}
