/// Which VMs of an environment are in scope, and the work of moving them from VMware to Hyper-V. Start at
/// [VmScope] and [MigrationPlan]. Nothing here changes the verdict on a requirement.
@NullMarked
@NamedInterface("migration")
package io.faultline.planning.environment.migration;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
