/// Generates the setup procedures of a runbook from the required changes and the placed design.
///
/// Start at [io.faultline.planning.runbook.setup.SetupProcedures].
@NullMarked
package io.faultline.planning.runbook.setup;

import org.jspecify.annotations.NullMarked;
