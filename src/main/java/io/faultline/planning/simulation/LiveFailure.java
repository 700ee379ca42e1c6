package io.faultline.planning.simulation;

import io.faultline.advisor.ActualLayout;
/// A failure, or planned work, that can be tried on a running environment.
///
/// @param component the name of the host, storage system, drive, VM or site
/// @param command the console line that starts it

public record LiveFailure(Kind kind, String component, String command) {
    public enum Kind {
        /// A node is drained, updated and restarted.
        MAINTENANCE,
        HOST,
        /// An array, a file server or a local disk.
        STORAGE,
        /// One drive of a pool.
        DRIVE,
        STORAGE_MOVE,
        SITE;

        public boolean isPlanned() {
            return this == MAINTENANCE || this == STORAGE_MOVE;
        }
    }

    /// Returns it as a condition, such as `HV01 fails`.
    public String describe() {
        return switch (kind) {
            case MAINTENANCE -> component + " is drained and restarted";
            case HOST -> component + " fails";
            case STORAGE -> (component.contains(" ") ? "the storage “" + component + "”" : component) + " fails";
            case DRIVE -> "the drive " + component + " fails";
            case STORAGE_MOVE -> "the disks of " + component + " are moved";
            // An inventory of one site does not name it.
            case SITE ->
                component.equals(ActualLayout.NONE.primary().name())
                        ? "the primary site fails"
                        : "the site " + component + " fails";
        };
    }
}
