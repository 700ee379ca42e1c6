package io.faultline.environment.analysis;

import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.CAPACITY_MEDIA;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.RESILIENCY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.STRETCHED;
import static io.faultline.advisor.ScenarioField.VM_STORAGE;
import static io.faultline.environment.analysis.SizingFigures.missing;
import static io.faultline.environment.analysis.SizingFigures.unknown;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.PoolSize;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.environment.Environment;
import io.faultline.spaces.MediaType;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Calculates the Storage Spaces Direct pool that the VMs of an environment would need on its hosts.
final class PoolFigures {

    private static final String RAW = "S2D raw capacity needed";
    private static final String DRIVES = "S2D drives needed";
    private static final String USABLE = "S2D usable capacity";
    private static final int MOST_DRIVES = 400;
    private static final long ANY_DRIVE_SIZE = 1L << 40;

    private final Environment environment;
    private final Holdings have;
    private final ProductLimits limits;
    private final boolean stretched;
    private final int hosts;
    private final int servers;
    private final int fewestDrives;
    private final long vmBytes;

    PoolFigures(Environment environment, ProductLimits limits) {
        this.environment = environment;
        this.limits = limits;
        have = environment.scenario().have();
        stretched = have.told(STRETCHED) == Told.YES;
        int primary = have.get(HOSTS).orElse(0);
        hosts = stretched ? Math.min(primary, have.get(SECOND_SITE_HOSTS).orElse(primary)) : primary;
        servers = Math.min(hosts, limits.get(ProductLimit.S2D_MAXIMUM_NODES));
        fewestDrives = limits.get(ProductLimit.S2D_MINIMUM_CAPACITY_DRIVES);
        vmBytes = have.get(VM_STORAGE).orElse(0L);
    }

    List<SizingFigure> calculate() {
        if (!have.has(HOSTS)) {
            return List.of(unknown(RAW, missing(have, HOSTS, VM_STORAGE), ""));
        }
        int drives = have.get(CAPACITY_DRIVES).orElse(fewestDrives);
        Optional<PoolSize> pool = pool(have, drives);
        if (pool.isEmpty()) {
            int fewestServers = limits.get(ProductLimit.S2D_MINIMUM_NODES);
            String reason = servers < fewestServers
                    ? "A pool needs at least " + Plural.grouped(fewestServers, "server") + " at one site."
                    : "The volume resiliency is not possible on " + Plural.grouped(servers, "server") + ".";
            return List.of(new SizingFigure(RAW, Optional.of("Not possible"), reason, false));
        }
        // The efficiency of parity depends on the drives; that of a mirror does not.
        List<ScenarioField<?>> shape = new ArrayList<>();
        if (!have.has(CAPACITY_MEDIA) && differs(pool.get(), pool(have.with(CAPACITY_MEDIA, MediaType.HDD), drives))) {
            shape.add(CAPACITY_MEDIA);
        }
        if (!have.has(CAPACITY_DRIVES) && differs(pool.get(), pool(have, MOST_DRIVES))) {
            shape.add(CAPACITY_DRIVES);
        }
        List<SizingFigure> figures = new ArrayList<>();
        figures.add(figure(RAW, shape, () -> raw(pool.get()), VM_STORAGE));
        figures.add(figure(DRIVES, shape, this::drives, VM_STORAGE, CAPACITY_DRIVE_SIZE));
        if (have.has(CAPACITY_DRIVES) && have.has(CAPACITY_DRIVE_SIZE)) {
            figures.add(figure(USABLE, shape, () -> usable(pool.get())));
        }
        return figures;
    }

    private SizingFigure figure(
            String topic, List<ScenarioField<?>> shape, Supplier<SizingFigure> known, ScenarioField<?>... needed) {
        List<ScenarioField<?>> missing = missing(have, needed);
        missing.addAll(shape);
        return missing.isEmpty() ? known.get() : unknown(topic, missing, "");
    }

    private static boolean differs(PoolSize pool, Optional<PoolSize> other) {
        return other.filter(one -> one.efficiency() != pool.efficiency()).isPresent();
    }

    private Optional<PoolSize> pool(Holdings values, int drives) {
        Holdings plan = Holdings.UNKNOWN
                .with(HOSTS, servers)
                .with(RESILIENCY, values.answer(RESILIENCY))
                .with(ScenarioField.MIRROR_PERCENT, values.answer(ScenarioField.MIRROR_PERCENT))
                .with(CAPACITY_MEDIA, values.answer(CAPACITY_MEDIA))
                .with(CAPACITY_DRIVES, drives)
                .with(CAPACITY_DRIVE_SIZE, values.get(CAPACITY_DRIVE_SIZE).orElse(ANY_DRIVE_SIZE));
        return PoolSize.of(plan, limits).stream().filter(PoolSize::planned).findFirst();
    }

    private SizingFigure raw(PoolSize pool) {
        ActualEnvironment actual = environment.scenario().actual();
        List<Long> used = actual.vms().stream()
                .map(vm -> vm.settings().usedDiskBytes())
                .filter(bytes -> bytes > 0)
                .toList();
        long usedBytes =
                used.stream().mapToLong(Long::longValue).sum() + actual.layout().stoppedDiskBytes();
        return new SizingFigure(
                RAW,
                Optional.of(Units.size(pool.footprint(vmBytes))),
                Units.size(vmBytes) + " of virtual disks with " + pool.resiliency() + " resiliency on "
                        + Plural.grouped(servers, "server") + ", without the reserve for repairs."
                        + (used.size() == actual.vms().size() && usedBytes < vmBytes
                                ? " The " + Units.size(usedBytes) + " in use would take "
                                        + Units.size(pool.footprint(usedBytes)) + "."
                                : "")
                        + (stretched ? " Each site needs such a pool." : "")
                        + (hosts > servers
                                ? " A pool has at most " + Plural.grouped(servers, "server") + ", so "
                                        + Plural.grouped(hosts, "host") + " need more than one cluster."
                                : ""),
                false);
    }

    private SizingFigure drives() {
        String size = have.display(CAPACITY_DRIVE_SIZE).orElse("");
        OptionalInt needed = IntStream.rangeClosed(fewestDrives, MOST_DRIVES)
                .filter(drives -> pool(have, drives)
                        .filter(pool -> pool.usableBytes() >= vmBytes)
                        .isPresent())
                .findFirst();
        if (needed.isEmpty()) {
            return new SizingFigure(
                    DRIVES,
                    Optional.of("Over " + MOST_DRIVES + " per server"),
                    "Use drives larger than " + size + ".",
                    true);
        }
        int each = needed.getAsInt();
        return new SizingFigure(
                DRIVES,
                Optional.of(each + " × " + size + " per server"),
                Plural.grouped((long) each * servers, "capacity drive") + " in " + Plural.grouped(servers, "server")
                        + ", including the reserve for repairs and at least " + fewestDrives + " per server.",
                have.get(CAPACITY_DRIVES).filter(present -> present < each).isPresent());
    }

    private SizingFigure usable(PoolSize pool) {
        return new SizingFigure(
                USABLE,
                Optional.of(Units.size(pool.usableBytes())),
                Units.size(pool.rawBytes()) + " raw, less " + Units.size(pool.reserveBytes()) + " of reserve, with "
                        + pool.resiliency() + " resiliency."
                        + (have.has(VM_STORAGE) ? " The VMs have " + Units.size(vmBytes) + " of virtual disks." : ""),
                pool.usableBytes() < vmBytes);
    }
}
