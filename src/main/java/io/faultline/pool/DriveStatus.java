package io.faultline.pool;

import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.DriveUsage;
import io.faultline.fabric.storage.VirtualDisk;

/// OperationalStatus of a drive (`04_s2d/drive`, `12_s2d_depth/drive, Warning`).
public enum DriveStatus {
    OK("OK", HealthStatus.HEALTHY),
    IN_MAINTENANCE_MODE("In Maintenance Mode", HealthStatus.WARNING),
    LOST_COMMUNICATION("Lost Communication", HealthStatus.WARNING),
    ABNORMAL_LATENCY("Abnormal Latency", HealthStatus.WARNING),
    PREDICTIVE_FAILURE("Predictive Failure", HealthStatus.WARNING),
    /// Retired, and what it holds is on its way to others.
    REMOVING_FROM_POOL("Removing From Pool", HealthStatus.WARNING),
    FAILED_MEDIA("Failed Media", HealthStatus.UNHEALTHY);

    private final String label;
    private final HealthStatus health;

    DriveStatus(String label, HealthStatus health) {
        this.label = label;
        this.health = health;
    }

    public static DriveStatus of(FabricState state, Drive drive) {
        return switch (drive.condition()) {
            case DEAD -> FAILED_MEDIA;
            case PULLED -> LOST_COMMUNICATION;
            case WORKING, SLOW, FAILING ->
                drive.contact().maintenance() && state.isNode(drive.host())
                        ? IN_MAINTENANCE_MODE
                        : !drive.isReached() ? LOST_COMMUNICATION : answering(state, drive);
        };
    }

    private static DriveStatus answering(FabricState state, Drive drive) {
        return switch (drive.condition()) {
            case SLOW -> ABNORMAL_LATENCY;
            case FAILING -> PREDICTIVE_FAILURE;
            default ->
                drive.pool() != null && drive.usage() == DriveUsage.RETIRED && holds(state, drive)
                        ? REMOVING_FROM_POOL
                        : OK;
        };
    }

    private static boolean holds(FabricState state, Drive drive) {
        for (VirtualDisk disk : state.storage().disks()) {
            if (disk.layout().piecesOn(drive.id().index()) > 0) {
                return true;
            }
        }
        return false;
    }

    public HealthStatus health() {
        return health;
    }

    /// The word that people and files read.
    @Override
    public String toString() {
        return label;
    }
}
