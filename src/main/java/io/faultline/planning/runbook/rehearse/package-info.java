/// Records the automated run of a procedure, and compares a rehearsal with it.
///
/// Start at [io.faultline.planning.runbook.rehearse.RehearsalCheck].
@NullMarked
@NamedInterface("rehearse")
package io.faultline.planning.runbook.rehearse;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
