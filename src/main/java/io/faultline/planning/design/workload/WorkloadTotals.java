package io.faultline.planning.design.workload;

import static io.faultline.advisor.ScenarioField.VM_STORAGE;

import io.faultline.advisor.ScenarioField;
import io.faultline.planning.design.GroupFigure;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.VmGroup;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Adds up the memory, disks and write rates of the groups of a design.
@NullMarked
public record WorkloadTotals(InfrastructureDesign design) {

    /// Adds up one figure of some groups.
    public GroupFigure.Total total(Function<GroupWorkload, GroupFigure> figure, Predicate<VmGroup> selected) {
        return GroupFigure.total(design.groups(), selected, figure);
    }

    /// Returns the memory of some groups. If an inventory lacks some sizes, all VMs have at least the listed ones.
    public GroupFigure.Total memory(Predicate<VmGroup> selected) {
        GroupFigure.Total memory = total(GroupWorkload::memory, selected);
        return memory.complete() || !design.groups().stream().allMatch(selected)
                ? memory
                : new GroupFigure.Total(
                        Math.max(memory.amount(), design.layout().readings().listedMemoryBytes()), false);
    }

    /// Returns the average write rate of some groups; 0 if it is not known. That of all VMs bounds an unknown share.
    public long averageWrites(Predicate<VmGroup> selected) {
        GroupFigure.Total own = total(GroupWorkload::averageWrites, selected);
        return own.complete()
                ? own.amount()
                : design.values().bounds(ScenarioField.AVERAGE_WRITES).figure();
    }

    /// Returns the peak write rate of some groups. An unknown peak is at least the sum of the measured averages.
    public GroupFigure.Total writes(Predicate<VmGroup> selected) {
        GroupFigure.Total peak = total(GroupWorkload::peakWrites, selected);
        if (peak.complete() || !design.hasActualVms()) {
            return peak;
        }
        long averages = design.vms().stream()
                .filter(vm -> vm.settings().averageWrites() > 0 && selected.test(design.group(vm)))
                .mapToLong(vm -> vm.settings().averageWrites())
                .sum();
        return new GroupFigure.Total(Math.max(peak.amount(), averages), false);
    }

    /// Returns the lower bound of the peak write rate of some groups, which is their average if the peak is unknown.
    public long leastWrites(Predicate<VmGroup> selected) {
        GroupFigure.Total peak = writes(selected);
        return peak.complete()
                ? peak.amount()
                : Math.max(
                        peak.amount(),
                        total(GroupWorkload::averageWrites, selected).amount());
    }

    /// Returns the lower bound of the disk size of some groups. The largest disk bounds only all VMs together.
    public long leastDiskBytes(Predicate<VmGroup> selected) {
        return design.groups().stream().allMatch(selected)
                ? design.values().bounds(VM_STORAGE).least()
                : total(GroupWorkload::disks, selected).amount();
    }
}
