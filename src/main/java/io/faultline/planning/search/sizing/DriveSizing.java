package io.faultline.planning.search.sizing;

import static io.faultline.advisor.ScenarioField.CACHE_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.CAPACITY_MEDIA;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.LOCAL_DRIVES;
import static io.faultline.advisor.ScenarioField.RESILIENCY;
import static io.faultline.advisor.ScenarioField.STRETCHED;
import static io.faultline.advisor.ScenarioField.WINDOWS;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Piece;
import io.faultline.advisor.PoolSize;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.fabric.WindowsVersion;
import io.faultline.planning.assessment.architecture.HostReplacement;
import io.faultline.planning.assessment.check.OrderableSizes;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.result.hardware.HardwareText;
import io.faultline.planning.result.verdict.Change;
import io.faultline.spaces.Resiliency;
import java.util.Optional;

/// Calculates the drives of a new pool.
///
/// @param requiredBytes the usable capacity, with growth and headroom
public record DriveSizing(int servers, double requiredBytes, ProductLimits limits) {
    /// Returns the smallest drives that leave half of the bays free if any size does, and the fewest of them.
    ///
    /// @param drives the media and the resiliency, and upper limits for the number and the size
    /// @param fixed the values that must stay
    public Holdings smallest(Holdings drives, Holdings fixed) {
        SizeOptions<Long> sizes =
                SizeOptions.driveSizes(drives.get(CAPACITY_MEDIA).orElseThrow());
        SizeOptions<Integer> counts = SizeOptions.driveCounts(limits.get(ProductLimit.S2D_MINIMUM_CAPACITY_DRIVES));
        Holdings sized = counts.fill(sizes.fill(drives, true), true);
        int most = sized.get(CAPACITY_DRIVES).orElseThrow();
        int bays = fixed.has(CAPACITY_DRIVES) ? most : Math.min(most, OrderableSizes.DRIVE_BAYS / 2);
        if (!fixed.has(CAPACITY_DRIVE_SIZE)) {
            sized = sizes.shrink(sized, smaller -> holds(smaller.with(CAPACITY_DRIVES, bays)));
        }
        return fixed.has(CAPACITY_DRIVES) ? sized : counts.shrink(sized, this::holds);
    }

    /// Returns whether the pool is large enough. One that cannot be built is left to the rules.
    boolean holds(Holdings drives) {
        return PoolSize.of(drives.with(HOSTS, servers).with(STRETCHED, false), limits).stream()
                .filter(PoolSize::planned)
                .allMatch(pool -> (double) pool.usableBytes() >= requiredBytes);
    }

    /// Returns the change that equips owned hosts without drives for a pool; empty if it is not needed or lacks
    /// figures.
    public static Optional<Change> forEmptyHosts(InfrastructureDesign design, ProductLimits limits) {
        DesignValues values = design.values();
        if (design.topology().storage() != StorageLayout.Kind.POOL
                || !values.isProposed(LOCAL_DRIVES)
                || values.isStated(CAPACITY_DRIVES)
                || values.isStated(CAPACITY_DRIVE_SIZE)
                || values.isStated(CACHE_DRIVE_SIZE)
                || !values.isStated(HOSTS)
                || !HostReplacement.hasStorageDemand(values.stated())) {
            return Optional.empty();
        }
        int servers = design.topology().poolServers();
        boolean nested = servers == 2
                && !values.isStated(RESILIENCY)
                && design.scenario().policy().resiliencyTypes().isEmpty()
                && design.get(WINDOWS).isAtLeast(WindowsVersion.WS2019);
        Resiliency resiliency = nested ? Resiliency.NESTED_TWO_WAY_MIRROR : design.get(RESILIENCY);
        double required = (double) values.stated().grown(design.storage().totalBytes())
                * 100
                / (100 - design.scenario().policy().newHardwareHeadroomPercent());
        Holdings drives = new DriveSizing(servers, required, limits)
                .smallest(
                        Holdings.NEW
                                .with(CAPACITY_MEDIA, design.get(CAPACITY_MEDIA))
                                .with(RESILIENCY, resiliency),
                        Holdings.UNKNOWN);
        return Optional.of(Change.ofValues(
                Piece.DRIVES,
                "Equip each host with " + HardwareText.drives(drives) + " for " + resiliency + " volumes",
                LOCAL_DRIVES,
                (nested ? drives : drives.without(RESILIENCY)).with(LOCAL_DRIVES, true)));
    }
}
