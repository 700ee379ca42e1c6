package io.faultline.planning.design;

import static io.faultline.advisor.ScenarioField.AVERAGE_WRITES;
import static io.faultline.advisor.ScenarioField.VCPUS;
import static io.faultline.advisor.ScenarioField.VM_MEMORY;
import static io.faultline.advisor.ScenarioField.VM_STORAGE;
import static io.faultline.advisor.ScenarioField.WRITES;

import io.faultline.advisor.ActualEnvironment.ActualVm;
import io.faultline.advisor.Answer;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Workload;
import io.faultline.planning.design.GroupFigure.Basis;
import io.faultline.planning.design.workload.GroupWorkload;
import io.faultline.planning.design.workload.TotalDivider;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/// The VMs of an inventory in their groups. They keep their own figures, but their write rates are scaled to a stated
/// total. More memory than they have is no part of them: it is placed as new VMs, like growth.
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
    private final GroupFigure[] vcpus;
    private final GroupFigure[] busyCores;
    private final GroupFigure[] disks;
    private final GroupFigure[] averages;
    private final Holdings read;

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
        read = scenario.actual().layout().read();
        memory = divide(VM_MEMORY, Workload::memory, ActualVm::memoryBytes, MEMORY_UNIT);
        writes = divide(WRITES, Workload::writes, ActualVm::writeBytesPerSecond, 1);
        current = scenario.actual().layout().current();
        if (!current) {
            limitAssumedWrites(linkBytesPerSecond);
        }
        var totals = new TotalDivider(groups, have, conflicts);
        long[] counts = members.stream().mapToLong(List::size).toArray();
        List<ActualVm> all = scenario.actual().vms();
        vcpus = all.stream().allMatch(vm -> vm.settings().vcpus() > 0)
                ? listed(
                        vm -> vm.settings().vcpus(), InputBounds.of(have, VCPUS).least())
                : totals.vcpus(counts, all.size());
        busyCores = totals.busyCores(vcpus, counts);
        disks = have.has(VM_STORAGE) ? listed(ActualVm::diskBytes, 0) : totals.disks(counts);
        averages = averages(totals, counts);
    }

    /// Returns the sums of the VMs, raised in proportion if a total is higher.
    private GroupFigure[] listed(ToLongFunction<ActualVm> figure, long total) {
        long[] sums = IntStream.range(0, groups.size())
                .mapToLong(group -> Arrays.stream(figures(group, figure)).sum())
                .toArray();
        return Arrays.stream(
                        Shares.scaled(sums, Math.max(total, Arrays.stream(sums).sum()), 1))
                .mapToObj(sum -> new GroupFigure(sum, Basis.MEASURED))
                .toArray(GroupFigure[]::new);
    }

    /// A stated average outranks the measured ones, which then only weigh the shares of a total.
    private GroupFigure[] averages(TotalDivider totals, long[] counts) {
        GroupFigure[] measured = listed(vm -> vm.settings().averageWrites(), 0);
        if (read.has(AVERAGE_WRITES) && read.get(AVERAGE_WRITES).equals(have.get(AVERAGE_WRITES))) {
            groups.forEach(group -> group.workload()
                    .resources()
                    .averageWrites()
                    .optional()
                    .ifPresent(rate -> measured[group.index()] = new GroupFigure(rate, Basis.STATED)));
            return measured;
        }
        return totals.averageWrites(
                Arrays.stream(measured).allMatch(figure -> figure.amount() > 0) ? measured : writes, counts);
    }

    @Override
    public GroupWorkload workload(int group) {
        return new GroupWorkload(
                new GroupFigure(members.get(group).size(), Basis.MEASURED),
                withOrigin(memory[group], VM_MEMORY),
                vcpus[group],
                busyCores[group],
                disks[group],
                withOrigin(writes[group], WRITES),
                averages[group]);
    }

    private GroupFigure withOrigin(GroupFigure figure, ScenarioField<Long> total) {
        return figure.isExact() && read.has(total) ? new GroupFigure(figure.amount(), Basis.MEASURED) : figure;
    }

    @Override
    public List<SizedVm> vms(int group) {
        List<ActualVm> vms = members.get(group);
        long[] listed = figures(group, ActualVm::memoryBytes);
        long[] sizes =
                Shares.scaled(listed, Math.min(Arrays.stream(listed).sum(), memory[group].amount()), MEMORY_UNIT);
        // Today's volumes are sized for the disks that the inventory gives.
        long[] diskSizes = disks[group].isExact() && !current
                ? Shares.scaled(figures(group, ActualVm::diskBytes), disks[group].amount(), 1)
                : figures(group, ActualVm::diskBytes);
        long[] rates = Shares.scaled(figures(group, ActualVm::writeBytesPerSecond), writes[group].amount(), 1);
        return IntStream.range(0, vms.size())
                .mapToObj(index -> {
                    ActualVm vm = vms.get(index);
                    long disk = current ? diskSizes[index] : Math.max(SMALLEST_DISK, diskSizes[index]);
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
