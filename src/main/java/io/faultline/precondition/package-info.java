/// What stands against it: where a role may go ([PlacementRules]), whether a VM may move, with its disks or without
/// ([MigrationPreconditions], [HostMovePreconditions], [StorageMovePreconditions], [ExportPreconditions]), whether a
/// host may join ([JoinPreconditions]), and what a validation of the cluster finds ([Validation]). Each answer names
/// its reasons; nothing changes by asking. Start at [MigrationPreconditions].
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "units",
            "processor",
            "copying",
            "pool",
            "replica",
            "connectivity",
            "fabric",
            "fabric :: *",
            "spaces",
            "kernel"
        })
package io.faultline.precondition;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
