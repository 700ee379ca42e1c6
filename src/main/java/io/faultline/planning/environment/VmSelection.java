package io.faultline.planning.environment;

import static io.faultline.advisor.ScenarioField.VM_MEMORY;
import static io.faultline.advisor.ScenarioField.VM_STORAGE;
import static io.faultline.advisor.ScenarioField.WRITES;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.advisor.Workload;
import io.faultline.advisor.writes.GroupSamples;
import io.faultline.advisor.writes.WriteSeries;
import io.faultline.planning.environment.ClusterMembers.NamedVm;
import io.faultline.planning.environment.Environment.OmittedVm;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVm.Status;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The VMs of a cluster that run, with their tiers, their scope and the figures that the inventory lacks filled in.
final class VmSelection {

    private static final long MB = 1L << 20;
    private static final long USUAL_MEMORY = 4L << 30;

    final List<NamedVm> included = new ArrayList<>();
    final List<OmittedVm> omitted = new ArrayList<>();
    final List<String> tierNames;
    final VmFigure memory;
    final VmFigure disks;

    private final Writes writesToday;
    private final Writes writesInScope;

    private record Writes(VmFigure rates, MeasuredWrites measured) {}

    private final List<NamedVm> stopped = new ArrayList<>();
    private final Set<String> outOfScope = new HashSet<>();
    private final InventorySource source;
    private final Scenario scenario;
    private final ProductLimits limits;
    private final Holdings have;
    private final ImportRemarks remarks;

    VmSelection(
            InventorySource source,
            List<NamedVm> vms,
            boolean includePoweredOff,
            Scenario scenario,
            ProductLimits limits,
            ImportRemarks remarks) {
        this.source = source;
        this.scenario = scenario;
        this.limits = limits;
        this.remarks = remarks;
        have = scenario.have();
        select(vms, includePoweredOff);
        tierNames = tiers(included);
        long usualMemory = limits.changed(ProductLimit.VM_MEMORY).orElse(USUAL_MEMORY);
        memory = figure(vm -> source(vm).memoryBytes(), Map.of(), VM_MEMORY, usualMemory, 2 * MB, remarks);
        disks = figure(
                vm -> diskBytes(source(vm)), Map.of(), VM_STORAGE, limits.get(ProductLimit.VM_DISK), MB, remarks);
        writesInScope = writes(false, remarks);
        boolean sampled = included.stream().anyMatch(vm -> vm.source().writeSamples() != null);
        writesToday = sampled ? writes(true, new ImportRemarks()) : writesInScope;
        remark();
    }

    private void select(List<NamedVm> vms, boolean poweredOff) {
        TierMatcher excluded = TierMatcher.ofPatterns(scenario.outOfScope());
        for (NamedVm vm : vms) {
            Status status = vm.source().status();
            boolean runs = status == Status.RUNNING || (poweredOff && status == Status.POWERED_OFF);
            if (runs || status == Status.POWERED_OFF) {
                (runs ? included : stopped).add(vm);
                if (excluded.tierOf(vm.name(), vm.source().name()) >= 0) {
                    outOfScope.add(vm.name());
                }
            }
            if (outOfScope.contains(vm.name())) {
                omitted.add(new OmittedVm(vm.name(), OmittedVm.OUT_OF_SCOPE, vm.source()));
            } else if (!runs) {
                omitted.add(new OmittedVm(
                        status == Status.POWERED_OFF ? vm.name() : vm.source().name(), status.title(), vm.source()));
            }
        }
    }

    private void remark() {
        List<String> renamed = included.stream()
                .filter(vm -> !vm.name().equals(vm.source().name()))
                .map(NamedVm::name)
                .toList();
        if (!renamed.isEmpty()) {
            remarks.assume("Names that are duplicated, longer than 64 characters or contain reserved characters were "
                    + "changed for " + ImportRemarks.some(renamed, "VM") + ".");
        }
        if (stoppedDiskBytes(false) > 0) {
            remarks.assume("VMs that are off need " + Units.storage(stoppedDiskBytes(false))
                    + " of disk space, and no memory or processors."
                    + " They are not replicated, unless their whole volume is.");
        }
        List<String> unsized = stopped.stream()
                .filter(vm -> diskBytes(vm.source()) == null && !outOfScope.contains(vm.name()))
                .map(NamedVm::name)
                .toList();
        if (!unsized.isEmpty()) {
            remarks.assume(
                    "The disk size of " + ImportRemarks.some(unsized, "stopped VM") + " is unknown and not counted.");
        }
        if (!included.isEmpty() && indexes(false).isEmpty()) {
            remarks.warn("Every running VM is out of scope, so proposed designs use assumed VMs.");
        }
    }

    /// Returns the indexes of the VMs in the current state, or of those in scope.
    List<Integer> indexes(boolean current) {
        return IntStream.range(0, included.size())
                .filter(vm -> current || !outOfScope.contains(included.get(vm).name()))
                .boxed()
                .toList();
    }

    boolean hasApplicationReplication() {
        return scenario.workloads().stream().anyMatch(tier -> tier.applicationReplication() == Told.YES)
                && scenario.together().wanted().contains(Need.SITE_DISASTER);
    }

    InventoryVm source(int vm) {
        return included.get(vm).source();
    }

    long stoppedDiskBytes(boolean current) {
        return stopped.stream()
                .filter(vm -> current || !outOfScope.contains(vm.name()))
                .mapToLong(vm -> Objects.requireNonNullElse(diskBytes(vm.source()), 0L))
                .sum();
    }

    /// Returns the peak write rates. Measured ones depend on the VMs that are replicated, today or in a design.
    VmFigure writeRates(boolean current) {
        return (current ? writesToday : writesInScope).rates();
    }

    /// Returns the samples of each tier, unless the scenario describes the peak itself. Today, only the VMs that have a
    /// replica count, if the tier has any.
    GroupSamples samples(List<String> tiers, boolean current) {
        if (have.has(WRITES) || have.has(ScenarioField.PEAK_DURATION)) {
            return GroupSamples.NONE;
        }
        Map<Integer, WriteSeries> byTier = new HashMap<>();
        indexes(current).stream()
                .filter(vm -> scenario.workloads().stream()
                        .noneMatch(tier -> tier.name().equals(tierNames.get(vm))
                                && tier.writes().isKnown()))
                .collect(Collectors.groupingBy(vm -> Math.max(0, tiers.indexOf(tierNames.get(vm)))))
                .forEach((tier, vms) -> {
                    List<Integer> sent =
                            vms.stream().filter(vm -> isReplicated(vm, current)).toList();
                    (current ? writesToday : writesInScope)
                            .measured()
                            .seriesOf(current && !sent.isEmpty() ? sent : vms)
                            .ifPresent(series -> byTier.put(tier, series));
                });
        return byTier.isEmpty() ? GroupSamples.NONE : new GroupSamples(byTier);
    }

    private boolean isReplicated(int vm, boolean current) {
        Optional<Workload> tier = scenario.workloads().stream()
                .filter(one -> one.name().equals(tierNames.get(vm)))
                .findFirst();
        return !source(vm).settings().replicaServer().isEmpty()
                || (!current
                        && Stream.of(Need.SITE_DISASTER, Need.PLANNED_SITE_MOVE)
                                .filter(need -> tier.filter(one -> one.isExemptFrom(need))
                                        .isEmpty())
                                .flatMap(need -> Stream.concat(
                                        Stream.of(scenario.demand(need)),
                                        tier.map(one -> one.demands().get(need)).stream()))
                                .anyMatch(demand -> demand.wanted() == Told.YES));
    }

    /// Earlier releases stored the collector's average in the place of the peak.
    Optional<Long> averageWrites(InventoryVm vm) {
        return Optional.ofNullable(vm.averageWriteBytesPerSecond())
                .or(() -> Optional.ofNullable(source.isComplete() ? vm.writeBytesPerSecond() : null));
    }

    private static @Nullable Long simulatedWrites(InventoryVm vm) {
        return vm.writeBytesPerSecond() != null ? vm.writeBytesPerSecond() : vm.averageWriteBytesPerSecond();
    }

    private static @Nullable Long diskBytes(InventoryVm vm) {
        Long provisioned = vm.disks().provisionedBytes();
        return provisioned != null ? provisioned : vm.disks().usedBytes();
    }

    /// A stated total fills the gaps. If there are none, or it is too small for that, it scales the rates of the
    /// VMs. The VMs of a tier with its own rate keep that.
    private Writes writes(boolean current, ImportRemarks remarks) {
        List<NamedVm> vms = included;
        var measured = new MeasuredWrites(
                vms.stream().map(NamedVm::source).toList(), indexes(current), vm -> isReplicated(vm, current));
        measured.remark(remarks);
        Map<Integer, Long> ofTiers = tierWrites(vms, tierNames);
        VmFigure writes = figure(
                vm -> measured.shareOf(vm).orElse(simulatedWrites(source(vm))),
                ofTiers,
                WRITES,
                limits.get(ProductLimit.VM_AVERAGE_WRITES),
                1,
                remarks);
        remarks.ask(WRITES);
        long listed = writes.total();
        have.get(WRITES)
                .filter(stated -> stated != listed && (writes.gaps() == 0 || !writes.isKnown()))
                .filter(writes::canScaleTo)
                .ifPresent(stated -> {
                    writes.scaleTo(stated);
                    // Less than 1% is rounding.
                    if (Math.abs(stated - listed) * 100 >= listed) {
                        remarks.warn("The VMs of the inventory write " + Units.byteRate(listed)
                                + " together. Their rates " + "are scaled to the stated peak of "
                                + Units.byteRate(stated.longValue()) + ".");
                    }
                });
        for (int vm = 0; vm < vms.size(); vm++) {
            boolean peak = source(vm).writeSamples() != null
                    || (!source.isComplete() && source(vm).writeBytesPerSecond() != null);
            if (!peak && !ofTiers.containsKey(vm) && averageWrites(source(vm)).isPresent()) {
                writes.markEstimated(vm, have.has(WRITES));
                remarks.assume("The inventory has average write rates. They are simulated, and count only as a lower "
                        + "bound for the peak.");
            }
        }
        return new Writes(writes, measured);
    }

    /// Divides the stated rate of each tier among its VMs, and returns the shares by the index of the VM.
    private Map<Integer, Long> tierWrites(List<NamedVm> vms, List<String> tiers) {
        Map<Integer, Long> rates = new TreeMap<>();
        for (Workload tier : scenario.workloads()) {
            List<Integer> own = IntStream.range(0, vms.size())
                    .filter(vm -> tiers.get(vm).equals(tier.name()))
                    .boxed()
                    .toList();
            if (tier.writes().isKnown() && !own.isEmpty()) {
                List<Optional<Long>> listed = own.stream()
                        .map(vm -> Optional.ofNullable(simulatedWrites(source(vm))))
                        .toList();
                var shares = new VmFigure(
                        listed, Map.of(), tier.writes().optional(), limits.get(ProductLimit.VM_AVERAGE_WRITES), 1);
                shares.scaleTo(tier.writes().or(0L));
                IntStream.range(0, own.size()).forEach(vm -> rates.put(own.get(vm), shares.of(vm)));
                remarks.assume("The stated write rate of the tier " + tier.name() + " is divided among its VMs.");
            }
        }
        return rates;
    }

    private VmFigure figure(
            IntFunction<@Nullable Long> value,
            Map<Integer, Long> stated,
            ScenarioField<Long> total,
            long usual,
            long least,
            ImportRemarks remarks) {
        var figure = new VmFigure(
                IntStream.range(0, included.size())
                        .mapToObj(vm -> Optional.ofNullable(value.apply(vm)))
                        .toList(),
                stated,
                have.get(total).map(bytes -> total == VM_STORAGE ? bytes - stoppedDiskBytes(true) : bytes),
                usual,
                least);
        if (total == VM_MEMORY && figure.raiseGapsTo(vm -> leastMemory(source(vm), least), least)) {
            remarks.ask(total);
            remarks.assume("The memory of " + Plural.grouped(figure.gaps(), "VM")
                    + (figure.isKnown()
                            ? " is a share of what the stated total leaves, and at least what each is reported to use."
                            : " is unknown. Each is simulated with what it is reported to use, and at least "
                                    + Units.size(figure.filler()) + "."));
            if (have.has(total) && !figure.isKnown()) {
                remarks.warn(
                        "The stated VM memory is less than the inventory reports in use, so the total is unknown.");
            }
        } else if (figure.gaps() > 0) {
            remarks.ask(total);
            String subject = total == WRITES ? "write rate" : total == VM_MEMORY ? "memory" : "disk size";
            String each = total.type().formatter().apply(figure.filler());
            remarks.assume("The " + subject + " of " + Plural.grouped(figure.gaps(), "VM")
                    + (figure.isKnown()
                            ? " is an equal share of what the stated total leaves: " + each + " each."
                            : " is unknown. " + each + " each is simulated."));
        }
        return figure;
    }

    /// Returns the memory in use, rounded up to a size that a VM can have.
    private static long leastMemory(InventoryVm vm, long step) {
        return Math.ceilDiv(Objects.requireNonNullElse(vm.usedMemoryBytes(), step), step) * step;
    }

    private List<String> tiers(List<NamedVm> vms) {
        List<Workload> tiers = scenario.workloads();
        var matcher = new TierMatcher(tiers);
        return vms.stream()
                .map(vm -> matcher.tierOf(vm.name(), vm.source().name()))
                .map(tier -> tier >= 0 ? tiers.get(tier).name() : tiers.isEmpty() ? "" : TierMatcher.OTHER_VMS)
                .toList();
    }
}
