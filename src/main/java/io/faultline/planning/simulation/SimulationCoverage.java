package io.faultline.planning.simulation;

import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.COPIED_DISKS;
import static io.faultline.advisor.ScenarioField.WINDOWS;

import io.faultline.advisor.Piece;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.Topology;
import io.faultline.planning.result.verdict.RequirementVerdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Says which requirements and parts of a design the simulation does not cover, and why.
public final class SimulationCoverage {

    private static final int MOST_NODES = 64;
    private static final int MOST_VMS = 8_000;
    private static final int MOST_DRIVES = 128;

    private SimulationCoverage() {}

    /// Returns the assumed values as sentences.
    static List<String> assumed(InfrastructureDesign design) {
        return ScenarioField.all().stream()
                .flatMap(field ->
                        design
                                .values()
                                .assumed()
                                .display(field)
                                .map(value -> field.label() + ": " + value + ".")
                                .stream())
                .toList();
    }

    /// Returns why a requirement is calculated and not simulated; empty if it is simulated.
    static Optional<String> whyNotSimulated(RequirementVerdict verdict, InfrastructureDesign design) {
        if (verdict.technology().isEmpty()) {
            return Optional.of("The design has nothing to simulate for this requirement.");
        }
        if (design.hasActualVms()
                && !design.totals().memory(_ -> true).complete()
                && verdict.questions().stream().anyMatch(question -> question.piece() == Piece.MEMORY)) {
            return Optional.of("The result would depend on the memory of VMs, which the inventory lacks.");
        }
        if (design.vms().stream()
                .allMatch(vm -> vm.group() != verdict.group() || design.excludes(vm, verdict.need()))) {
            return Optional.of("The technology supports no VM of this group.");
        }
        return switch (verdict.technology().get()) {
            case STORAGE_REPLICA -> Optional.of("Storage Replica is calculated, not simulated.");
            case BACKUP -> Optional.of("Backup is calculated, not simulated.");
            case APPLICATION_AVAILABILITY -> Optional.of("Application-level replication is calculated, not simulated.");
            case STORAGE_SPACES_DIRECT -> whyNoPool(design);
            case LIVE_MIGRATION,
                    FAILOVER_CLUSTERING,
                    HYPER_V_REPLICA,
                    AZURE_SITE_RECOVERY,
                    STORAGE_LIVE_MIGRATION,
                    SHARED_NOTHING_LIVE_MIGRATION,
                    QUICK_MIGRATION,
                    COLD_MOVE,
                    STRETCHED_CLUSTER,
                    CAMPUS_CLUSTER -> Optional.empty();
        };
    }

    static Optional<String> whyTooLarge(InfrastructureDesign design) {
        Topology topology = design.topology();
        int hosts = Math.max(topology.nodes(), Math.max(topology.primaryHosts(), topology.secondaryHosts()));
        return Optional.of("The simulator supports up to " + MOST_NODES + " hosts per cluster or site and " + MOST_VMS
                        + " VMs.")
                .filter(_ -> !design.isCurrent()
                        && (hosts > MOST_NODES || design.vms().size() > MOST_VMS));
    }

    /// Returns why shared storage stands in for the design's pool; empty if the pool itself is simulated.
    public static Optional<String> whyNoPool(InfrastructureDesign design) {
        String instead = " is calculated, not simulated; the simulation uses shared storage instead of the pool.";
        if (design.storage().kind() != StorageLayout.Kind.POOL) {
            return Optional.of("The design does not use Storage Spaces Direct.");
        }
        if (design.isCurrent()) {
            return StorageBlueprint.whyRefused(design);
        }
        if (design.topology().stretched()) {
            return Optional.of("Storage Spaces Direct across two sites" + instead);
        }
        if (!design.get(WINDOWS).isAtLeast(WindowsVersion.WS2016)) {
            return Optional.of(
                    "Storage Spaces Direct needs Windows Server 2016 or later; the simulation uses shared storage instead of the pool.");
        }
        return Optional.of("A pool with more than " + MOST_DRIVES
                        + " capacity drives per host, or with more servers than one pool supports," + instead)
                .filter(_ -> design.get(CAPACITY_DRIVES) > MOST_DRIVES
                        || design.storage().pool().isEmpty());
    }

    /// Returns the warning that the existing pool of a current state is not in its blueprint.
    public static Optional<String> poolWarning(InfrastructureDesign design) {
        return design.isCurrent() && design.storage().kind() == StorageLayout.Kind.POOL
                ? whyNoPool(design)
                        .map(reason -> "The Storage Spaces Direct pool cannot be simulated. " + reason
                                + " One array stands in for it, so the results for storage failures do not apply.")
                : Optional.empty();
    }

    static boolean isSimulatedLatency(Duration roundTrip) {
        return roundTrip.toMillis() <= io.faultline.fabric.network.Line.MOST_LATENCY
                && roundTrip.equals(Duration.ofMillis(roundTrip.toMillis()));
    }

    static boolean isSimulatedWitness(Witness.Kind kind, InfrastructureDesign design) {
        return kind != Witness.Kind.CLOUD || design.get(WINDOWS).isAtLeast(WindowsVersion.WS2016);
    }

    static boolean isSimulatedFileSystem(InfrastructureDesign design) {
        return design.topology().clustered() && design.get(WINDOWS) != WindowsVersion.WS2012 && !usesStandIn(design);
    }

    /// Returns the name of the array that takes the place of storage which a design's blueprint cannot express.
    public static Optional<String> standInStorage(InfrastructureDesign design) {
        return Optional.of(StorageBlueprint.STAND_IN).filter(_ -> usesStandIn(design));
    }

    /// Returns whether a volume exists only as the destination of a simulated storage migration.
    public static boolean isMigrationDestination(VolumeId volume) {
        return volume.name().equals(StorageBlueprint.DESTINATION);
    }

    /// Returns whether one redundant array takes the place of replicated storage or of a pool.
    static boolean usesStandIn(InfrastructureDesign design) {
        // A design that only keeps a stretch cluster adds no replication to its array.
        boolean keepsArray = design.storage().kind().isArray()
                && !design.technologies().contains(Technology.STRETCHED_CLUSTER)
                && !design.technologies().contains(Technology.CAMPUS_CLUSTER);
        boolean replicated = design.values().isYes(COPIED_DISKS) || !(design.isCurrent() || keepsArray);
        return (design.topology().stretched() && replicated)
                || (design.storage().kind() == StorageLayout.Kind.POOL
                        && whyNoPool(design).isPresent());
    }
}
