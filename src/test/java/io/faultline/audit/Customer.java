package io.faultline.audit;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/// A customer's real VMs, and what the customer tells the advisor about them and about the hardware.
///
/// @param totals     the keys under `have` whose values follow from the VMs and are stated
/// @param peakFactor how many times its average each VM writes in the peak
/// @param profile    the writes in each five-minute sample as a percentage of a VM's rate; empty without samples
/// @param values     every other value, by its path in the scenario file, such as `have.hosts`
public record Customer(
        long seed,
        Source source,
        List<Vm> vms,
        List<Group> groups,
        Set<String> totals,
        int peakFactor,
        List<Integer> profile,
        Map<String, String> values) {

    static final int SAMPLE_SECONDS = 300;

    /// How the VMs reach the advisor.
    public enum Source {
        TOTALS,
        /// A table of VMs. The scenario describes the hosts.
        TABLE,
        /// The same with the name of each VM's volume.
        TABLE_WITH_VOLUMES,
        RVTOOLS,
        COLLECTOR;

        boolean listsHosts() {
            return this == RVTOOLS || this == COLLECTOR;
        }
    }

    /// One VM.
    ///
    /// @param group empty if it belongs to none
    /// @param host  -1 if it is not known
    public record Vm(String name, String group, int host, long memoryMb, int vcpus, long diskGb, long averageKb) {
        Vm in(String other) {
            return new Vm(name, other, host, memoryMb, vcpus, diskGb, averageKb);
        }

        double memory() {
            return (double) memoryMb * Quantities.MB;
        }

        double disk() {
            return (double) diskGb * Quantities.GB;
        }

        double average() {
            return (double) averageKb * Quantities.KB;
        }
    }

    /// A group of VMs.
    ///
    /// @param stated the keys whose values follow from its VMs and are stated
    /// @param values its other keys, such as `kind` and `needs.siteDisaster`
    public record Group(String name, Set<String> stated, Map<String, String> values) {}

    /// Returns the text of the scenario file.
    public String scenario() {
        return new ScenarioFile(this).text();
    }

    /// Returns the text of each inventory file by its name; none for [Source#TOTALS].
    public Map<String, String> inventory() {
        return new InventoryExport(this).files();
    }

    Optional<String> value(String path) {
        return Optional.ofNullable(values.get(path));
    }

    double number(String path, double fallback) {
        return value(path).map(Quantities::parse).orElse(fallback);
    }

    boolean has(String path) {
        return values.containsKey(path);
    }

    /// Returns whether the advisor is told a total, in the scenario or by the inventory.
    boolean knows(String total) {
        return totals.contains(total)
                || (source != Source.TOTALS
                        && Set.of("vmCount", "vmMemory", "vcpus", "vmStorage").contains(total))
                || (isSampled() && Set.of("writes", "averageWrites").contains(total));
    }

    boolean isSampled() {
        return !profile.isEmpty();
    }

    double growth() {
        return Math.pow(1 + number("have.growthPercent", 0) / 100, number("have.growthYears", 1));
    }

    double sum(Predicate<Vm> selected, ToDoubleFunction<Vm> figure) {
        return vms.stream().filter(selected).mapToDouble(figure).sum();
    }

    /// Returns the physical cores that all VMs keep busy at peak.
    long busyCores() {
        return (long) Math.ceil(sum(_ -> true, Vm::vcpus) / 7);
    }

    /// Returns the kilobytes per second of a VM in one sample. The groups are busy at different times.
    long sample(Vm vm, int index) {
        int group = groups.stream().map(Group::name).toList().indexOf(vm.group()) + 1;
        return vm.averageKb() * profile.get((index + 41 * group) % profile.size()) / 100;
    }

    /// Returns the bytes per second of some VMs in each sample.
    double[] samples(Predicate<Vm> selected) {
        return IntStream.range(0, profile.size())
                .mapToDouble(index -> sum(selected, vm -> (double) sample(vm, index) * Quantities.KB))
                .toArray();
    }

    public Customer with(String path, String value) {
        Map<String, String> changed = new LinkedHashMap<>(values);
        changed.put(path, value);
        return new Customer(seed, source, vms, groups, totals, peakFactor, profile, changed);
    }

    /// Returns the customer without a value, or without all values of a section.
    public Customer without(String path) {
        Map<String, String> changed = new LinkedHashMap<>(values);
        changed.keySet().removeIf(key -> key.equals(path) || key.startsWith(path + "."));
        return new Customer(seed, source, vms, groups, totals, peakFactor, profile, changed);
    }

    Customer with(List<Vm> otherVms, List<Group> otherGroups) {
        return new Customer(seed, source, otherVms, otherGroups, totals, peakFactor, profile, values);
    }

    public Customer from(Source other) {
        return new Customer(seed, other, vms, groups, totals, peakFactor, profile, values);
    }
}
