package io.faultline.planning.search.sizing;

import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.PEAK_CPU_CORES;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_CORES;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_STORAGE;
import static io.faultline.advisor.ScenarioField.VCPUS;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Piece;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.CapacityCase;
import io.faultline.advisor.facts.CpuCapacity;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.DesignPolicy;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.advisor.facts.SecondSiteStorage;
import io.faultline.planning.assessment.architecture.HostReplacement;
import io.faultline.planning.assessment.check.CheckContext;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Calculates lower bounds for the hardware at one site from the totals of its VMs. The rules may ask for more.
final class SiteDemand {
    /// Without any CPU figure, cores are chosen for one vCPU per this much VM memory.
    static final long MEMORY_PER_VCPU = 4L << 30;

    private final HardwareTrial trial;
    private final CheckContext context;
    final boolean primary;
    private final boolean withHeadroom;
    private final double usableShare;
    private final double memoryBytes;
    private final double diskBytes;
    private final double requiredCores;
    private final double plannedCores;

    SiteDemand(HardwareTrial trial, boolean primary, boolean withHeadroom) {
        this.trial = trial;
        this.primary = primary;
        this.withHeadroom = withHeadroom;
        context = trial.context;
        List<DesignFact> facts = trial.facts();
        DesignPolicy policy = select(facts, DesignPolicy.class).findFirst().orElseThrow();
        usableShare = (100 - (withHeadroom ? context.policy().newHardwareHeadroomPercent() : policy.headroomPercent()))
                / 100.0;
        Predicate<CapacityCase> here = situation -> primary
                ? situation == CapacityCase.ALL_HOSTS_UP || situation == CapacityCase.SPARE_HOSTS_DOWN
                : situation == CapacityCase.PRIMARY_SITE_DOWN;
        memoryBytes = largest(select(facts, MemoryCapacity.class)
                .filter(fact -> here.test(fact.situation()))
                .map(MemoryCapacity::requiredBytes));
        diskBytes = primary
                ? (double) context.grown(trial.outline.storage().totalBytes())
                : largest(select(facts, SecondSiteStorage.class).map(SecondSiteStorage::requiredBytes));
        List<CpuCapacity> cpu = select(facts, CpuCapacity.class)
                .filter(fact -> here.test(fact.situation()))
                .toList();
        double vcpus = largest(cpu.stream().map(CpuCapacity::vcpus));
        requiredCores = Math.max(
                vcpus / policy.maximumVcpusPerCore(), largest(cpu.stream().map(CpuCapacity::busyCores)) / usableShare);
        if (trial.replaces() && !context.values.isStated(VCPUS) && !context.values.isStated(PEAK_CPU_CORES)) {
            vcpus = Math.max(vcpus, memoryBytes / MEMORY_PER_VCPU);
        }
        // A ratio that the policy states is used up to its limit.
        plannedCores = Math.max(
                requiredCores,
                vcpus
                        / policy.maximumVcpusPerCore()
                        / (withHeadroom && context.policy().vcpusPerCore().isEmpty() ? usableShare : 1));
    }

    /// Returns what the rules ask more of.
    Set<Piece> shortages(Holdings hardware) {
        return trial.shortages(hardware, primary, withHeadroom);
    }

    /// Returns false if this hardware is certain to be too small.
    boolean mayFit(Holdings hardware) {
        // Owned hosts can be larger than the added ones.
        return (primary && !trial.replaces())
                || (holdsMemory(hardware)
                        && hasCores(hardware, requiredCores)
                        && (!sizesDrives()
                                || drives(hardware).holds(trial.order(hardware).hardware())));
    }

    /// Returns the hardware with one part reduced to its lower bound.
    Holdings lowerBound(Holdings hardware, SizeOptions<?> part) {
        ScenarioField<?> field = part.field();
        if (field.equals(CAPACITY_DRIVE_SIZE) || field.equals(CAPACITY_DRIVES)) {
            Holdings fixed = field.equals(CAPACITY_DRIVES)
                    ? hardware.only(CAPACITY_DRIVE_SIZE::equals)
                    : trial.baseline.target().values();
            return hardware.overriddenBy(drives(hardware)
                    .smallest(trial.order(hardware).hardware(), fixed)
                    .only(field::equals));
        }
        return part.shrink(hardware, smaller -> {
            if (field.equals(memoryField())) {
                return holdsMemory(smaller);
            }
            if (field.equals(coresField())) {
                return hasCores(smaller, plannedCores);
            }
            return !field.equals(SECOND_SITE_STORAGE)
                    || smaller.get(SECOND_SITE_STORAGE).orElseThrow().doubleValue() * usableShare >= diskBytes;
        });
    }

    private boolean sizesDrives() {
        return primary && trial.ordersDrives() && HostReplacement.hasStorageDemand(context.values.stated());
    }

    private DriveSizing drives(Holdings hardware) {
        return new DriveSizing(trial.poolServers(hardware), diskBytes / usableShare, context.limits);
    }

    private boolean holdsMemory(Holdings hardware) {
        long reserve = context.values.stated().hostReserveBytes(context.limits);
        return hardware.answer(memoryField())
                        .holds(each -> (double) (each - reserve) * running(hardware) * usableShare + 1 >= memoryBytes)
                != Told.NO;
    }

    private boolean hasCores(Holdings hardware, double cores) {
        return hardware.answer(coresField()).holds(each -> each * running(hardware) + 1e-6 >= cores) != Told.NO;
    }

    /// Returns the hosts that remain for the VMs after the worst failure.
    private int running(Holdings hardware) {
        int hosts = hardware.get(primary ? HOSTS : SECOND_SITE_HOSTS).orElseThrow();
        return primary && !context.topology.stretched() ? Math.max(1, hosts - context.spareHosts()) : hosts;
    }

    private ScenarioField<Long> memoryField() {
        return primary ? HOST_MEMORY : SECOND_SITE_HOST_MEMORY;
    }

    private ScenarioField<Integer> coresField() {
        return primary ? HOST_CORES : SECOND_SITE_HOST_CORES;
    }

    private static double largest(Stream<? extends Number> figures) {
        return figures.mapToDouble(Number::doubleValue).reduce(0, Math::max);
    }

    private static <T> Stream<T> select(List<DesignFact> facts, Class<T> type) {
        return facts.stream().filter(type::isInstance).map(type::cast);
    }
}
